package dlsms.server;

import dlsms.feature.account.Access;
import dlsms.http.HttpPort;
import dlsms.http.OldClients;
import dlsms.http.SignInPages;
import dlsms.net.gate.Gate;
import dlsms.original.OriginalRoutes;
import dlsms.service.Gateway;
import dlsms.service.WallClocks;
import dlsms.service.grpc.DirectCalls;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The HTTP and HTTPS ports. They open in the background and serve only the status pages until the API exists. */
final class WebPort {

    private final ServerConfig config;
    private final Optional<NodeTls> tls;
    private final CloseableStack parts;
    private final BackgroundOpening<HttpPort> opening;

    WebPort(
            ServerConfig config,
            Gate gate,
            Optional<NodeTls> tls,
            Map<String, Supplier<HttpPort.Page>> statusPages,
            CloseableStack parts) {
        this.config = config;
        this.tls = tls;
        this.parts = parts;
        Supplier<HttpPort> open = () -> {
            HttpPort port = Ports.http(config.httpAddress(), statusPages, gate);
            tls.ifPresent(each -> Ports.https(config, port, each.keys()));
            return port;
        };
        this.opening = parts.own(new BackgroundOpening<>("http", open, HttpPort::close));
    }

    /** Starts serving the API and the pages. Fails if a port is in use, so call it before joining the cluster. */
    HttpPort serve(DirectCalls calls, Gateway gateway, Access access, MeterRegistry registry) {
        var oldClients = OldClients.of(config.access().oldClientsRelease());
        FunctionCounter.builder("dlsms.old.client.calls", oldClients, OldClients::calls)
                .register(registry);
        HttpPort port = opening.opened();
        port.open(
                calls,
                OriginalRoutes::all,
                new WallClocks(gateway),
                config.access().corsOrigins(),
                SignInPages.routes(access, calls),
                gateway::translations,
                oldClients);
        tls.ifPresent(each -> parts.own(
                        new PeriodicChecks(List.of(() -> each.reloadIfChanged(keys -> port.renew(keys.managers())))))
                .start());
        AutoCloseable refuseNewCalls = port::refuseNewCalls;
        parts.own(refuseNewCalls); // closed before the components that handle calls
        return port;
    }
}
