package dlsms.server;

import dlsms.engine.raft.Member;
import dlsms.engine.raft.Membership;
import dlsms.net.tls.FrontCertificate;
import dlsms.net.tls.KeyAndCertificates;
import dlsms.net.tls.SecurePorts;
import dlsms.net.tls.SelfRenewal;
import dlsms.net.tls.TlsFolder;
import dlsms.server.config.HostPort;
import dlsms.server.config.NodeOption;
import dlsms.server.config.ServerConfig;
import dlsms.server.exit.FatalCondition;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A node's TLS keys and certificates, and the ports that use them. Certificates can be renewed while the node runs. */
final class NodeTls implements AutoCloseable {

    private final SelfRenewal renewal;
    private final TlsFolder folder;
    private final SecurePorts ports;
    private volatile Supplier<Optional<Membership>> membershipSource = Optional::empty;
    private KeyAndCertificates presentedKeys;

    private NodeTls(ServerConfig config, ServerConfig.Tls settings) {
        this.renewal = new SelfRenewal(settings.folder());
        renewal.renewIfDue(Instant.now()); // the certificate may have expired while the server was off
        this.folder = readFolder(config, settings);
        this.presentedKeys = folder.currentMaterial().callers();
        this.ports = new SecurePorts(folder, settings.allowsPlainText(), () -> allowedPeerHosts(config));
    }

    /** @throws FatalCondition if the keys are invalid */
    static Optional<NodeTls> open(ServerConfig config) {
        try {
            return config.tls().map(settings -> new NodeTls(config, settings));
        } catch (IllegalArgumentException e) {
            throw FatalCondition.usage(NodeOption.TLS.flag() + ": " + e.getMessage());
        }
    }

    /** @throws IllegalArgumentException if a file is invalid */
    static TlsFolder readFolder(ServerConfig config, ServerConfig.Tls settings) {
        // The certificate must also be valid for client authentication if this node has peers and may not connect to
        // them in plain text.
        return new TlsFolder(settings.folder(), config.peers().size() > 1 && !settings.allowsPlainText());
    }

    private Set<String> allowedPeerHosts(ServerConfig config) {
        Stream<String> configuredHosts = config.peers().values().stream().map(HostPort::host);
        Stream<String> memberHosts = membershipSource.get().stream()
                .flatMap(known -> known.members().stream())
                .map(Member::address)
                .filter(address -> !address.isEmpty())
                .map(address -> HostPort.parse("a member's address", address).host());
        return Stream.concat(configuredHosts, memberHosts).collect(Collectors.toSet());
    }

    SecurePorts ports() {
        return ports;
    }

    /** Returns the key and certificate that the node presents to clients. */
    KeyAndCertificates clientFacingKeys() {
        return folder.currentMaterial().callers();
    }

    /** Sets the source of the current members, whose hosts are accepted as peers. */
    void setMembershipSource(Supplier<Membership> known) {
        membershipSource = () -> Optional.of(known.get());
    }

    /**
     * Renews the certificate if it is due, and reloads changed files. Called periodically.
     *
     * @param onRenewal receives a renewed key and certificate for clients
     */
    void reloadIfChanged(Consumer<KeyAndCertificates> onRenewal) {
        renewal.renewIfDue(Instant.now());
        folder.reloadIfChanged(Instant.now());
        if (clientFacingKeys() != presentedKeys) {
            presentedKeys = clientFacingKeys();
            onRenewal.accept(presentedKeys);
        }
    }

    /** Reports the expiry times of the node's and the reverse proxy's certificates. */
    static void monitorCertificates(
            ServerConfig config, Optional<NodeTls> tls, MeterRegistry registry, CloseableStack closeables) {
        Optional<FrontCertificate> frontCertificate =
                config.externalServices().frontCertificate().map(FrontCertificate::new);
        frontCertificate.ifPresent(each -> closeables
                .register(new PeriodicChecks(List.of(() -> each.reloadIfChanged(Instant.now()))))
                .start());
        registerExpiryGauge(
                registry,
                "dlsms.tls.certificate.end.seconds",
                () -> tls.map(each -> each.folder.currentMaterial().expiry()));
        registerExpiryGauge(
                registry, "dlsms.tls.front.end.seconds", () -> frontCertificate.flatMap(FrontCertificate::expiry));
        FunctionCounter.builder(
                        "dlsms.tls.refused",
                        tls,
                        known -> known.map(each -> each.ports.failedHandshakeCount())
                                .orElse(0L))
                .register(registry);
    }

    private static void registerExpiryGauge(MeterRegistry registry, String name, Supplier<Optional<Instant>> expiry) {
        Gauge.builder(
                        name,
                        () -> expiry.get()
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
