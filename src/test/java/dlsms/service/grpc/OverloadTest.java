package dlsms.service.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.client.ClientSettings;
import dlsms.client.LibraryClient;
import dlsms.client.NodeAddress;
import dlsms.engine.node.SlowLog;
import dlsms.tier.Tier;
import dlsms.wire.library.GetBranchesRequest;
import dlsms.wire.library.GetStatusRequest;
import dlsms.wire.library.OperationRequest;
import dlsms.wire.library.OperationResponse;
import dlsms.wire.library.OperationServiceGrpc;
import io.grpc.Metadata;
import io.grpc.Status.Code;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sends more than twice the writes that a node can handle. Its disk takes 2 ms per entry, or at most 500 a second. */
@Tier.Release
class OverloadTest {

    private static final Duration EACH_ENTRY = Duration.ofMillis(2);
    private static final int PER_SECOND = 1_250;
    private static final int CALLS = 5 * PER_SECOND;
    /** A timeout long enough for a busy machine to answer every call, so that no call times out. */
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private static final Metadata.Key<String> PUSHBACK =
            Metadata.Key.of("grpc-retry-pushback-ms", Metadata.ASCII_STRING_MARSHALLER);

    @TempDir
    private Path folder;

    private final SlowLog.WriteDelay pace = new SlowLog.WriteDelay();
    private final ConcurrentLinkedQueue<CallResult> results = new ConcurrentLinkedQueue<>();
    private GrpcTestNode loopback;
    private Caller staff;
    private volatile int mostWaiting;

    /**
     * The result of a call.
     *
     * @param number the call's sequence number
     * @param pushback the retry delay in milliseconds, or empty if there is none or the call succeeded
     */
    private record CallResult(int number, Code code, Optional<String> pushback) {}

    @BeforeEach
    void start() {
        loopback = GrpcTestNode.onSlowDisk(folder, pace);
        staff = loopback.staff();
        pace.perEntry = EACH_ENTRY;
    }

    @AfterEach
    void stop() {
        pace.perEntry = Duration.ZERO;
        loopback.close();
    }

    @Test
    void excessCallsAreRefusedAndAllOthersSucceed() {
        offer(CALLS);
        await().atMost(TIMEOUT).until(() -> results.size() == CALLS);

        List<CallResult> done =
                results.stream().filter(each -> each.code() == Code.OK).toList();
        List<CallResult> refused = results.stream()
                .filter(each -> each.code() == Code.RESOURCE_EXHAUSTED)
                .toList();
        assertThat(done.size() + refused.size())
                .as("nobody hears anything else")
                .isEqualTo(CALLS);
        assertThat(refused)
                .hasSizeGreaterThan(CALLS / 10)
                .allSatisfy(each -> assertThat(each.pushback())
                        .hasValueSatisfying(
                                millis -> assertThat(Long.parseLong(millis)).isBetween(100L, 2_000L)));
        // The number served depends on the machine. AdmissionControlTest checks the exact rule with a simulated clock.
        assertThat(done).isNotEmpty();
        assertThat(mostWaiting).as("a queue that stands is cut").isLessThan(CALLS / 2);
    }

    @Test
    void clientsThatRetryAfterTheSuggestedDelayAllSucceed() throws InterruptedException {
        var stopping = new AtomicBoolean();
        var others = Thread.ofPlatform().start(() -> {
            while (!stopping.get()) {
                offer(PER_SECOND / 10);
            }
        });
        try {
            await().until(this::refuses);
            var settings = ClientSettings.of(List.of(new NodeAddress("127.0.0.1", loopback.port())))
                    .withToken(() -> loopback.tokens.issue(GrpcTestNode.STAFF, ""))
                    .withTimeout(TIMEOUT);
            try (var client = new LibraryClient(settings)) {
                var calls = new ArrayList<CompletableFuture<Boolean>>();
                for (int i = 0; i < 4; i++) {
                    calls.add(CompletableFuture.supplyAsync(
                            () -> client.submit("again").getSuccess(),
                            task -> Thread.ofVirtual().start(task)));
                }
                assertThat(calls).allSatisfy(call -> assertThat(call.get()).isTrue());
            }
            assertThat(staff.operator()
                            .withDeadlineAfter(TIMEOUT)
                            .getStatus(GetStatusRequest.getDefaultInstance())
                            .getNodeId())
                    .as("an operator is answered")
                    .isEqualTo("n1");
        } finally {
            stopping.set(true);
            others.join();
        }
    }

    @Test
    void readsAreServedWhileWritesAreRefused() {
        offer(PER_SECOND);
        assertThat(staff.with("x-dlsms-consistency", "stale")
                        .seats()
                        .withDeadlineAfter(TIMEOUT)
                        .getBranches(GetBranchesRequest.getDefaultInstance())
                        .getBranchesCount())
                .isEqualTo(3);
    }

    private boolean refuses() {
        return results.stream().anyMatch(each -> each.code() == Code.RESOURCE_EXHAUSTED);
    }

    /** Sends the given number of calls at a rate of {@link #PER_SECOND}, without waiting for responses. */
    private void offer(int calls) {
        var stub = OperationServiceGrpc.newStub(staff.channel());
        long start = System.nanoTime();
        for (int number = 0; number < calls; number++) {
            long due = start + number * (TimeUnit.SECONDS.toNanos(1) / PER_SECOND);
            for (long early = due - System.nanoTime(); early > 0; early = due - System.nanoTime()) {
                LockSupport.parkNanos(early);
            }
            mostWaiting =
                    Math.max(mostWaiting, loopback.testNode.node().counters().proposalsWaiting());
            stub.withDeadlineAfter(TIMEOUT)
                    .submitOperation(OperationRequest.getDefaultInstance(), new Listener(number));
        }
    }

    private final class Listener implements StreamObserver<OperationResponse> {

        private final int number;

        private Listener(int number) {
            this.number = number;
        }

        @Override
        public void onNext(OperationResponse answer) {
            tell(Code.OK, Optional.empty());
        }

        @Override
        public void onError(Throwable error) {
            var failed = (StatusRuntimeException) error;
            tell(
                    failed.getStatus().getCode(),
                    Optional.ofNullable(failed.getTrailers()).map(trailers -> trailers.get(PUSHBACK)));
        }

        @Override
        public void onCompleted() {}

        private void tell(Code code, Optional<String> pushback) {
            results.add(new CallResult(number, code, pushback));
        }
    }
}
