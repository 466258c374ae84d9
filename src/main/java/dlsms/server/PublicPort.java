package dlsms.server;

import dlsms.engine.transport.IoLoop;
import dlsms.server.config.HostPort;
import dlsms.server.config.NodeOption;
import dlsms.server.metrics.CallMetrics;
import dlsms.service.grpc.GrpcApi;
import dlsms.service.grpc.GrpcLimits;
import dlsms.service.grpc.Gzip;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** The gRPC port for clients. */
final class PublicPort implements AutoCloseable {

    /** The grace period for in-flight calls when the node stops. */
    static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(5);

    private static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration KEEP_ALIVE_INTERVAL_MIN = Duration.ofSeconds(10);
    private static final Duration KEEP_ALIVE_INTERVAL = Duration.ofMinutes(1);
    private static final Duration KEEP_ALIVE_TIMEOUT = Duration.ofSeconds(10);

    private final Server server;

    /**
     * Opens the port.
     *
     * @throws dlsms.server.exit.FatalCondition if it is in use
     */
    PublicPort(HostPort address, GrpcApi api, CallMetrics metrics, IoLoop io) {
        var builder = io.serve(
                        NettyServerBuilder.forAddress(address.resolve(NodeOption.GRPC_PORT.flag())),
                        api.gate()::install)
                // API handlers never block, so they can run on the I/O thread.
                .directExecutor()
                .addServices(api.publicServices())
                .compressorRegistry(Gzip.registry())
                .addStreamTracerFactory(api.streamTracerFactory())
                .intercept(metrics)
                // With a fixed flow-control window, gRPC sends no pings to measure each connection's bandwidth.
                .flowControlWindow(NettyServerBuilder.DEFAULT_FLOW_CONTROL_WINDOW)
                // gRPC has one size limit for all methods. The stream tracer enforces the lower limit that most methods
                // have.
                .maxInboundMessageSize(GrpcLimits.UPLOAD_BYTES_MAX)
                .maxInboundMetadataSize(GrpcLimits.METADATA_BYTES_MAX)
                .maxConcurrentCallsPerConnection(GrpcLimits.CALLS_PER_CONNECTION_MAX)
                .handshakeTimeout(HANDSHAKE_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .permitKeepAliveTime(KEEP_ALIVE_INTERVAL_MIN.toSeconds(), TimeUnit.SECONDS)
                .permitKeepAliveWithoutCalls(true)
                .keepAliveTime(KEEP_ALIVE_INTERVAL.toSeconds(), TimeUnit.SECONDS)
                .keepAliveTimeout(KEEP_ALIVE_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        server = Ports.start(NodeOption.GRPC_PORT.flag(), address, builder.build());
    }

    int port() {
        return server.getPort();
    }

    /** Refuses new calls. In-flight calls continue. */
    void refuseNewCalls() {
        server.shutdown();
    }

    /** Waits up to {@link #DRAIN_TIMEOUT} for in-flight calls to finish. */
    @Override
    public void close() {
        server.shutdown();
        try {
            if (!server.awaitTermination(DRAIN_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                server.shutdownNow();
            }
        } catch (InterruptedException e) {
            server.shutdownNow();
            Thread.currentThread().interrupt();
        }
    }
}
