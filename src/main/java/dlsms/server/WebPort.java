package dlsms.server;

import dlsms.feature.account.Access;
import dlsms.http.HttpPort;
import dlsms.http.signin.SignInRoutes;
import dlsms.net.gate.Gate;
import dlsms.net.tls.KeyAndCertificates;
import dlsms.original.OriginalRoutes;
import dlsms.server.config.ServerConfig;
import dlsms.service.Gateway;
import dlsms.service.LocalTimeResolver;
import dlsms.service.grpc.DirectCalls;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The HTTP and HTTPS ports. They open in the background and serve only the status pages until the API exists. */
final class WebPort {

    private final ServerConfig config;
    private final CloseableStack closeables;
    private final BackgroundOpening<HttpPort> pendingPort;

    WebPort(
            ServerConfig config,
            Gate gate,
            Optional<NodeTls> tls,
            Map<String, Supplier<HttpPort.Page>> statusPages,
            CloseableStack closeables) {
        this.config = config;
        this.closeables = closeables;
        Supplier<HttpPort> opener = () -> {
            HttpPort port = Ports.openHttp(config.httpAddress(), statusPages, gate);
            tls.ifPresent(each -> Ports.openHttps(config, port, each.clientFacingKeys()));
            return port;
        };
        this.pendingPort = closeables.register(new BackgroundOpening<>("http", opener, HttpPort::close));
        // Starts now, because a new node may be waiting for the others precisely because its certificate is wrong.
        tls.ifPresent(each -> closeables
                .register(new PeriodicChecks(List.of(() -> each.reloadIfChanged(this::presentKeys))))
                .start());
    }

    private void presentKeys(KeyAndCertificates keys) {
        pendingPort.await().updateKeys(keys.createKeyManagerFactory());
    }

    /** Starts serving the API and the pages. Fails if a port is in use, so call it before joining the cluster. */
    HttpPort serve(DirectCalls calls, Gateway gateway, Access access) {
        HttpPort port = pendingPort.await();
        port.open(
                calls,
                OriginalRoutes::all,
                new LocalTimeResolver(gateway),
                config.access().corsOrigins(),
                SignInRoutes.routes(access, calls),
                gateway::translations);
        AutoCloseable refuseNewCalls = port::refuseNewCalls;
        closeables.register(refuseNewCalls); // closed before the components that handle calls
        return port;
    }
}
