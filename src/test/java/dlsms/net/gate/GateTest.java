package dlsms.net.gate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.engine.transport.IoLoop;
import io.grpc.Attributes;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Checks that permits are released however a stream ends, even if gRPC reports nothing, and that one address cannot
 * take them all.
 */
class GateTest {

    private static final Metadata.Key<String> TIMEOUT =
            Metadata.Key.of("grpc-timeout", Metadata.ASCII_STRING_MARSHALLER);

    // Netty's logger, silenced because it prints a stack trace for each request with rejected headers.
    private final Logger netty = Logger.getLogger("io.grpc.netty.NettyServerHandler");

    private final Gate gate = new Gate(TrustedProxies.parse("127.0.0.9"), Long.MAX_VALUE);
    private final AtomicInteger arrived = new AtomicInteger();
    private final AtomicInteger closed = new AtomicInteger();
    private final IoLoop io = new IoLoop();
    private Server server;

    /** Counts opened and closed streams. gRPC reports a stream's end only if it accepted the stream's headers. */
    private final class Tracers extends ServerStreamTracer.Factory {

        @Override
        public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
            arrived.incrementAndGet();
            gate.admit(Permits.Kind.CALL, Optional.empty());
            return new ServerStreamTracer() {
                @Override
                public void streamClosed(Status status) {
                    closed.incrementAndGet();
                }
            };
        }
    }

    @BeforeEach
    void start() throws IOException {
        netty.setLevel(Level.OFF);
        server = io.serve(
                        NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)),
                        gate::install)
                .directExecutor()
                .addStreamTracerFactory(new Tracers())
                .addService(new HealthStatusManager().getHealthService())
                .build()
                .start();
    }

    @AfterEach
    void stop() {
        server.shutdownNow();
        io.close();
    }

    private ManagedChannel connect(String from) {
        return NettyChannelBuilder.forAddress("127.0.0.1", server.getPort())
                .usePlaintext()
                .localSocketPicker(new NettyChannelBuilder.LocalSocketPicker() {
                    @Override
                    public SocketAddress createSocketAddress(SocketAddress remote, Attributes attributes) {
                        return new InetSocketAddress(from, 0);
                    }
                })
                .build();
    }

    private static void check(ManagedChannel on, Optional<String> timeout) {
        var headers = new Metadata();
        timeout.ifPresent(text -> headers.put(TIMEOUT, text));
        var call = on.newCall(HealthGrpc.getCheckMethod(), CallOptions.DEFAULT);
        call.start(new ClientCall.Listener<>() {}, headers);
        call.request(1);
        call.sendMessage(HealthCheckRequest.getDefaultInstance());
        call.halfClose();
    }

    @Test
    void permitIsReleasedWhenGrpcSilentlyRejectsHeaders() {
        var channel = connect("127.0.0.2");
        for (int number = 0; number < 200; number++) {
            check(channel, Optional.of("abc"));
        }
        await().until(() -> arrived.get() == 200);
        await().until(() -> gate.permits().calls() == 0);
        assertThat(closed).as("gRPC tells nobody").hasValue(0);
        check(channel, Optional.empty());
        await().until(() -> closed.get() == 1);
        channel.shutdownNow();
        await().until(() -> gate.permits().addresses() == 0);
    }

    @Test
    void brokenConnectionReleasesAllItsPermits() {
        var channel = connect("127.0.0.2");
        for (int number = 0; number < 50; number++) {
            // A Watch call never finishes.
            var call = channel.newCall(HealthGrpc.getWatchMethod(), CallOptions.DEFAULT);
            call.start(new ClientCall.Listener<>() {}, new Metadata());
            call.request(1);
            call.sendMessage(HealthCheckRequest.getDefaultInstance());
        }
        await().until(() -> gate.permits().calls() == 50);
        channel.shutdownNow();
        await().until(() -> gate.permits().calls() == 0);
        await().until(() -> gate.permits().addresses() == 0);
    }

    @Test
    void connectionLimitAppliesPerAddress() throws IOException {
        var open = new ArrayList<Socket>();
        try {
            int more = 20;
            for (int number = 0; number < Limit.CONNECTIONS_PER_ADDRESS.max() + more; number++) {
                open.add(socket("127.0.0.2"));
                if (number < Limit.CONNECTIONS_PER_ADDRESS.max()) {
                    // Begin the HTTP/2 preface. A silent connection could time out before the last one is accepted.
                    open.getLast().getOutputStream().write('P');
                }
            }
            await().until(() -> gate.permits().refusals(Limit.CONNECTIONS_PER_ADDRESS) == more);
            assertThat(gate.permits().connections()).isEqualTo(Limit.CONNECTIONS_PER_ADDRESS.max());
            assertThat(open.getLast().getInputStream().read()).as("closed").isEqualTo(-1);
            var other = connect("127.0.0.1");
            check(other, Optional.empty());
            await().until(() -> closed.get() == 1);
            other.shutdownNow();
        } finally {
            for (Socket socket : open) {
                socket.close();
            }
        }
    }

    @Test
    void connectionThatSendsNothingIsClosed() throws IOException {
        try (Socket silent = socket("127.0.0.2")) {
            silent.setSoTimeout((int) Duration.ofSeconds(90).toMillis());
            silent.getInputStream().readAllBytes();

            await().until(() -> gate.permits().connections() == 0);
        }
    }

    private Socket socket(String from) throws IOException {
        var socket = new Socket();
        socket.bind(new InetSocketAddress(from, 0));
        socket.connect(new InetSocketAddress("127.0.0.1", server.getPort()));
        return socket;
    }
}
