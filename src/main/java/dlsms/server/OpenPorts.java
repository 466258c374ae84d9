package dlsms.server;

import dlsms.http.HttpPort;
import dlsms.server.config.HostPort;
import dlsms.server.config.ServerConfig;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The addresses on which a running node listens, including system-assigned port numbers. */
record OpenPorts(ServerConfig config, HostPort grpc, Optional<HostPort> peer, HostPort http, Optional<HostPort> https) {

    // Uses Server's logger, so that all startup events appear under source=Server.
    private static final Logger LOG = LoggerFactory.getLogger(Server.class);

    static OpenPorts of(ServerConfig config, int grpcPort, Optional<HostPort> peer, HttpPort http) {
        return new OpenPorts(
                config,
                new HostPort(config.grpcAddress().host(), grpcPort),
                peer,
                new HostPort(config.httpAddress().host(), http.port()),
                http.securePort().map(port -> new HostPort(config.httpsAddress().host(), port)));
    }

    String formatPeerAddress() {
        return peer.map(HostPort::toString).orElse("none");
    }

    /** Returns all addresses as key=value pairs. */
    String describe() {
        return "node=" + config.id() + " grpc=" + grpc + " peer=" + formatPeerAddress() + " http=" + http
                + https.map(address -> " https=" + address).orElse("");
    }

    /**
     * Logs the addresses. Warns if the peer port is exposed without {@code --peer-bind}, or if calls without a token
     * are allowed.
     */
    void log() {
        LOG.info("event=open {}", describe());
        if (peer.map(HostPort::host)
                .filter(config.listenAddresses()::exposesPeerPortImplicitly)
                .isPresent()) {
            LOG.warn(
                    "event=peer-port-open who reaches {} can speak as a node: name the address that the other nodes"
                            + " call with --peer-bind",
                    formatPeerAddress());
        }
        if (config.access().allowUnauthenticated()) {
            LOG.warn(
                    "event=unauthenticated-allowed callers without a token act as staff in the original API on {}",
                    grpc);
        }
    }
}
