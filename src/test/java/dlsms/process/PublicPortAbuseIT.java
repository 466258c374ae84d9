package dlsms.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.net.gate.Limit;
import dlsms.tier.Tier;
import dlsms.wire.library.GetSeatRequest;
import dlsms.wire.library.SeatServiceGrpc;
import io.grpc.Attributes;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks that a node keeps serving other clients while one address sends 20,000 malformed calls and 20,000 watches. */
@Tier.Release
class PublicPortAbuseIT {

    private static final int REQUESTS_PER_KIND = 20_000;
    private static final int PER_SECOND = 2_000;
    private static final Duration PAUSE_BETWEEN_CALLS = Duration.ofMillis(5);
    private static final int CONNECTIONS = 20;
    private static final int WATCHES_MAX = Limit.WATCHES_PER_ADDRESS.max();
    private static final Duration CONNECTED_WITHIN = Duration.ofSeconds(60);
    private static final long MORE_NATIVE_BYTES_MAX = 64 << 20;
    private static final long MORE_LIVE_BYTES_MAX = 16 << 20;
    private static final Metadata.Key<String> TIMEOUT =
            Metadata.Key.of("grpc-timeout", Metadata.ASCII_STRING_MARSHALLER);

    private final AtomicInteger ended = new AtomicInteger();
    private RealCluster cluster;
    private RealNode node;
    private NodeClient other;

    /** The well-behaved client's latencies and the node's memory use during one phase. */
    private record Phase(String name, List<Long> micros, long residentBytes, double oldGenerationBytes) {

        /** Leaves out the old generation, which a burst of calls fills with garbage until the node collects it. */
        double residentBytesBesidesOldGeneration() {
            return residentBytes - oldGenerationBytes;
        }

        long at(double part) {
            return micros.stream().sorted().toList().get((int) (part * (micros.size() - 1)));
        }

        @Override
        public String toString() {
            return "phase=%s calls=%d p50_us=%d p99_us=%d resident_mib=%d old_generation_mib=%.0f"
                    .formatted(
                            name,
                            micros.size(),
                            at(0.5),
                            at(0.99),
                            residentBytes >> 20,
                            oldGenerationBytes / (1 << 20));
        }
    }

    @BeforeEach
    void start() {
        cluster = RealCluster.start("strangers", 1, List.of("--sample-data"));
        node = cluster.node(0);
        other = cluster.operator(node);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void floodFromOneAddressDoesNotAffectOtherClients() throws Exception {
        var strangers =
                IntStream.range(0, CONNECTIONS).mapToObj(i -> stranger()).toList();
        try {
            strangers.forEach(this::malformed); // open the connections before measuring
            await().atMost(CONNECTED_WITHIN).until(() -> ended.get() == CONNECTIONS);
            phase("warm-up", () -> ask(3_000));
            var before = phase("before", () -> ask(3_000));
            long liveBytesMax = node.liveHeapBytes() + MORE_LIVE_BYTES_MAX;
            var malformed = phase("malformed", () -> send(i -> malformed(strangers.get(i % CONNECTIONS))));
            await().until(() -> ended.get() == CONNECTIONS + REQUESTS_PER_KIND);
            assertThat(node.liveHeapBytes()).isLessThan(liveBytesMax);
            var watches = phase("watches", () -> send(i -> watch(strangers.get(i % CONNECTIONS))));
            assertThat(metric("dlsms_grpc_watches_open")).isBetween(1.0, (double) WATCHES_MAX);
            assertThat(metric("dlsms_grpc_takes_calls")).isEqualTo(1);
            assertThat(List.of(malformed, watches))
                    .allSatisfy(phase -> assertThat(phase.residentBytesBesidesOldGeneration())
                            .isLessThan(before.residentBytesBesidesOldGeneration() + MORE_NATIVE_BYTES_MAX));
            await().until(() -> ended.get() >= CONNECTIONS + 2 * REQUESTS_PER_KIND - WATCHES_MAX);
            assertThat(node.liveHeapBytes()).isLessThan(liveBytesMax);
        } finally {
            strangers.forEach(ManagedChannel::shutdownNow);
        }
        await().until(() -> metric("dlsms_grpc_watches_open") + metric("dlsms_grpc_calls_open") == 0);
        phase("after", () -> ask(3_000));
    }

    private interface Work {
        List<Long> run();
    }

    private Phase phase(String name, Work work) throws IOException, InterruptedException {
        var phase = new Phase(name, work.run(), resident(), committedOldGeneration());
        System.out.println(phase);
        return phase;
    }

    /** Makes the well-behaved client's calls in sequence, and returns their latencies. Each call must succeed. */
    private List<Long> ask(int calls) {
        var micros = new ArrayList<Long>();
        for (int i = 0; i < calls; i++) {
            askOnce(micros);
        }
        return micros;
    }

    private void askOnce(List<Long> micros) {
        long start = System.nanoTime();
        other.seats().getSeat(GetSeatRequest.newBuilder().setSeatId(1).build());
        micros.add((System.nanoTime() - start) / 1_000);
    }

    private interface Sending {
        void send(int number);
    }

    /** Sends the flood at a fixed rate while the well-behaved client keeps calling. */
    private List<Long> send(Sending sending) {
        var sender = Thread.ofPlatform().start(() -> {
            long start = System.nanoTime();
            for (int i = 0; i < REQUESTS_PER_KIND; i++) {
                LockSupport.parkNanos(start + i * (1_000_000_000L / PER_SECOND) - System.nanoTime());
                sending.send(i);
            }
        });
        var micros = new ArrayList<Long>();
        while (sender.isAlive()) {
            askOnce(micros);
            LockSupport.parkNanos(PAUSE_BETWEEN_CALLS.toNanos());
        }
        return micros;
    }

    private ManagedChannel stranger() {
        return NettyChannelBuilder.forAddress(node.host(), node.grpcPort())
                .usePlaintext()
                .directExecutor()
                .localSocketPicker(new NettyChannelBuilder.LocalSocketPicker() {
                    @Override
                    public SocketAddress createSocketAddress(SocketAddress remote, Attributes attributes) {
                        return new InetSocketAddress("127.0.0.2", 0);
                    }
                })
                .build();
    }

    private void malformed(ManagedChannel on) {
        var headers = new Metadata();
        headers.put(TIMEOUT, "5x");
        call(on, SeatServiceGrpc.getGetSeatMethod(), GetSeatRequest.getDefaultInstance(), headers);
    }

    private void watch(ManagedChannel on) {
        call(on, HealthGrpc.getWatchMethod(), HealthCheckRequest.getDefaultInstance(), new Metadata());
    }

    private <Q, A> void call(ManagedChannel on, MethodDescriptor<Q, A> method, Q request, Metadata headers) {
        ClientCall<Q, A> call = on.newCall(method, CallOptions.DEFAULT);
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        ended.incrementAndGet();
                    }
                },
                headers);
        call.request(100);
        call.sendMessage(request);
        call.halfClose();
    }

    private double committedOldGeneration() throws IOException, InterruptedException {
        return metric("jvm_memory_committed_bytes\\{area=\"heap\",id=\"Tenured");
    }

    private long resident() throws IOException {
        return Files.readAllLines(Path.of("/proc/" + node.pid() + "/status")).stream()
                .filter(line -> line.startsWith("VmRSS:"))
                .map(line -> Long.parseLong(line.replaceAll("[^0-9]", "")) << 10)
                .findFirst()
                .orElseThrow();
    }

    private String httpAddress() {
        return node.outLines().stream()
                .flatMap(line -> Stream.of(line.split(" ")))
                .filter(word -> word.startsWith("http="))
                .map(word -> word.substring("http=".length()))
                .findFirst()
                .orElseThrow();
    }

    private double metric(String name) throws IOException, InterruptedException {
        var page = URI.create("http://" + httpAddress() + "/metrics");
        try (var web = HttpClient.newHttpClient()) {
            var request =
                    HttpRequest.newBuilder(page).timeout(Duration.ofSeconds(10)).build();
            var text = web.send(request, HttpResponse.BodyHandlers.ofString()).body();
            return Optional.of(Pattern.compile("(?m)^" + name + "[^ ]*(?: [^ ]*\\})? ([0-9.E]+)$")
                            .matcher(text))
                    .filter(found -> found.find())
                    .map(found -> Double.parseDouble(found.group(1)))
                    .orElseThrow(() -> new AssertionError("no " + name));
        }
    }
}
