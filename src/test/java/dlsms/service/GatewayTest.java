package dlsms.service;

import static dlsms.service.UseCaseCalls.failure;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dlsms.core.model.Policy;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.statemachine.LibraryMachine;
import dlsms.core.storage.MemoryLibraryRecords;
import dlsms.core.storage.MemoryLogStore;
import dlsms.core.storage.NewestLevel;
import dlsms.engine.node.ManualIoThread;
import dlsms.engine.node.NoOpDisk;
import dlsms.engine.node.Node;
import dlsms.engine.node.NodeSettings;
import dlsms.engine.port.NodePorts;
import dlsms.engine.raft.NodeId;
import dlsms.engine.raft.RaftSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GatewayTest {

    private final ManualIoThread io = new ManualIoThread();
    private final LibraryMachine machine =
            new LibraryMachine(NewestLevel.in(new MemoryLibraryRecords()), Policy.DEFAULT);
    private final NodeId self = new NodeId("n1");
    private final Node node = Node.simulated(
            NodeSettings.of(new RaftSettings(self, new TreeSet<>(List.of(self)), 4, 1, RaftSettings.Limits.DEFAULT)),
            new NodePorts(
                    new MemoryLogStore(),
                    new NoOpDisk(),
                    machine,
                    new TestNode.SilentPeers(),
                    new AdjustableClock(),
                    io),
            new SplittableRandom(1));
    private final Gateway gateway = new Gateway(node, machine);

    @AfterEach
    void close() {
        node.close();
        gateway.close();
    }

    @Test
    void ioThreadCannotWaitForTheNode() {
        io.bindToCurrentThread();

        assertThatIllegalStateException()
                .isThrownBy(() -> gateway.read(Call.bySystem("", Duration.ofSeconds(5)), state -> state));
    }

    @Test
    void ordinaryReadOvertakesCostlyOnesThatWait(@TempDir Path folder) throws Exception {
        try (var real = TestNode.empty(folder);
                var callers = Executors.newVirtualThreadPerTaskExecutor()) {
            Supplier<Call> call = () -> Call.bySystem("", Duration.ofMinutes(1)).withLocalRead(0);
            var costlyCount = new AtomicInteger();
            var countSeen = new CompletableFuture<Integer>();
            Function<LibraryState, Boolean> costly = _ -> {
                if (costlyCount.incrementAndGet() == 2) {
                    real.gateway.readAsync(call.get(), _ -> countSeen.complete(costlyCount.get()));
                }
                Blocking.sleep(20); // the other callers arrive meanwhile
                return true;
            };

            IntStream.range(0, 12).forEach(_ -> callers.execute(() -> real.gateway.readCostly(call.get(), costly)));

            assertThat(countSeen.get(1, TimeUnit.MINUTES)).isLessThanOrEqualTo(3);
        }
    }

    @Test
    void costlyReadWaitsOutsideItsTurnOnlyIfTheStateMayBeTooOld(@TempDir Path folder) {
        try (var real = TestNode.withSampleData(folder)) {
            Supplier<Call> call = () -> Call.bySystem("", Duration.ofMinutes(1));
            Function<Call, Long> indexReadBefore =
                    each -> real.gateway.readCostly(each, _ -> each.basis().index());
            long applied = real.gateway.appliedIndex();

            assertThat(indexReadBefore.apply(call.get())).isGreaterThanOrEqualTo(applied);
            assertThat(indexReadBefore.apply(call.get().withLocalRead(applied))).isZero();
            Call ahead = call.get().withTimeout(Duration.ofMillis(50)).withLocalRead(applied + 1_000_000);
            assertThat(failure(() -> indexReadBefore.apply(ahead))).isInstanceOf(Failure.Unavailable.class);
        }
    }

    /** The command could precede the one that sets a new cluster's level, and would then stop every node. */
    @Test
    void emptyNodeProposesNoOrdinaryCommand() {
        try (var empty = new Gateway(node, new LibraryMachine(new MemoryLibraryRecords(), Policy.DEFAULT))) {
            var call = Call.bySystem("", Duration.ofSeconds(5));

            assertThat(failure(() -> empty.propose(call, new LibraryCommand.Tick())))
                    .isEqualTo(new Failure.Unavailable(Failure.Reason.NOT_READY, "this node has no data yet"));
        }
    }

    /** A node that has forwarded a write may not have applied it yet. */
    @Test
    void writeThatCannotBeReadBackHasAnUnknownOutcome(@TempDir Path folder) {
        try (var one = TestNode.empty(folder)) {
            var call = Call.bySystem("", Duration.ofMillis(50));
            call.basis().recordWrite(1_000_000, true, false);

            Failure failure = failure(() -> one.gateway.read(call.withLocalRead(), _ -> "a reservation"));

            assertThat(Problem.of(failure).reason()).isEqualTo("OUTCOME_UNKNOWN");
        }
    }

    @Test
    void exceptionOfAQueryReachesTheCaller(@TempDir Path folder) {
        try (var one = TestNode.empty(folder)) {
            var bug = new IllegalStateException("a bug");

            assertThatThrownBy(() -> one.gateway.read(Call.bySystem("", Duration.ofSeconds(20)), _ -> {
                        throw bug;
                    }))
                    .isSameAs(bug);
        }
    }
}
