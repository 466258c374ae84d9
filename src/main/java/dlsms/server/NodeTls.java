package dlsms.server;

import dlsms.engine.raft.Member;
import dlsms.engine.raft.Membership;
import dlsms.net.tls.FrontCertificate;
import dlsms.net.tls.KeyAndCertificates;
import dlsms.net.tls.SecurePorts;
import dlsms.net.tls.TlsFolder;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The optional TLS of a node: keys and certificates, which may be renewed while it runs, and the ports that use them.
 */
final class NodeTls implements AutoCloseable {

    private final TlsFolder folder;
    private final SecurePorts ports;
    private volatile Supplier<Optional<Membership>> members = Optional::empty;
    private KeyAndCertificates shown;

    private NodeTls(ServerConfig config, ServerConfig.Tls wanted) {
        // While plain text is allowed, nodes reach each other even if a certificate is for servers only.
        this.folder = new TlsFolder(wanted.folder(), config.peers().size() > 1 && !wanted.allowsPlain());
        this.shown = folder.now().callers();
        this.ports = new SecurePorts(folder, wanted.allowsPlain(), () -> hosts(config));
    }

    /** @throws FatalCondition if the keys are invalid */
    static Optional<NodeTls> open(ServerConfig config) {
        try {
            return config.tls().map(wanted -> new NodeTls(config, wanted));
        } catch (IllegalArgumentException e) {
            throw FatalCondition.usage(NodeOption.TLS.flag() + ": " + e.getMessage());
        }
    }

    private Set<String> hosts(ServerConfig config) {
        Stream<String> told = config.peers().values().stream().map(HostPort::host);
        Stream<String> agreed = members.get().stream()
                .flatMap(known -> known.members().stream())
                .map(Member::address)
                .filter(address -> !address.isEmpty())
                .map(address -> HostPort.parse("a member's address", address).host());
        return Stream.concat(told, agreed).collect(Collectors.toSet());
    }

    SecurePorts ports() {
        return ports;
    }

    /** The key and certificate for clients. */
    KeyAndCertificates keys() {
        return folder.now().callers();
    }

    /** Provides the members from the log, whose hosts are accepted from now on. */
    void members(Supplier<Membership> known) {
        members = () -> Optional.of(known.get());
    }

    /**
     * Called periodically.
     *
     * @param renewed receives a renewed key and certificate for clients
     */
    void look(Consumer<KeyAndCertificates> renewed) {
        folder.look(Instant.now());
        if (keys() != shown) {
            shown = keys();
            renewed.accept(shown);
        }
    }

    static void watch(MeterRegistry registry, Optional<NodeTls> secured, Optional<FrontCertificate> front) {
        end(
                registry,
                "dlsms.tls.certificate.end.seconds",
                () -> secured.map(each -> each.folder.now().end()));
        end(registry, "dlsms.tls.front.end.seconds", () -> front.flatMap(FrontCertificate::end));
        FunctionCounter.builder(
                        "dlsms.tls.refused",
                        secured,
                        known -> known.map(each -> each.ports.refused()).orElse(0L))
                .register(registry);
    }

    private static void end(MeterRegistry registry, String name, Supplier<Optional<Instant>> end) {
        Gauge.builder(
                        name,
                        () -> end.get()
                                .map(Instant::getEpochSecond)
                                .map(Long::doubleValue)
                                .orElse(Double.NaN))
                .register(registry);
    }

    @Override
    public void close() {
        ports.close();
    }
}
