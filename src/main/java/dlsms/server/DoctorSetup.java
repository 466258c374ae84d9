package dlsms.server;

import dlsms.feature.cluster.Projections;
import dlsms.feature.doctor.CheckTopic;
import dlsms.feature.doctor.Doctor;
import dlsms.feature.doctor.Finding;
import dlsms.feature.doctor.HealthCheck;
import dlsms.feature.doctor.NodeFindings;
import dlsms.feature.messages.MessageQueues;
import dlsms.feature.messages.mail.MailSettings;
import dlsms.integration.auth.SignInCheck;
import dlsms.integration.auth.TokenKeyFingerprints;
import dlsms.net.proxy.OutgoingProxy;
import dlsms.server.config.ServerConfig;
import dlsms.server.folder.DiskSpace;
import dlsms.server.metrics.BackupMetrics;
import dlsms.server.tools.MailCheck;
import dlsms.service.Gateway;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Connects the health checks to the files and servers in a node's configuration. */
public final class DoctorSetup {

    private DoctorSetup() {}

    public static Doctor create(
            ServerConfig config,
            Gateway gateway,
            Projections projections,
            MessageQueues queues,
            TokenKeyFingerprints tokenKeys,
            Doctor.Peers peers) {
        ServerConfig.ExternalServices external = config.external();
        var checks = new ArrayList<HealthCheck>();
        checks.add(HealthCheck.local(CheckTopic.NODES, () -> tokenSecrets(tokenKeys.mismatchedNodes())));
        checks.add(HealthCheck.local(CheckTopic.DISK, () -> disk(gateway, config.data())));
        checks.add(HealthCheck.local(CheckTopic.CLOCKS, () -> clock(gateway)));
        checks.add(HealthCheck.local(
                CheckTopic.CERTIFICATES,
                () -> CertificateChecks.run(
                        config, gateway.node().view().members().members().size() == 1, Instant.now())));
        external.backups().ifPresent(folder -> checks.add(HealthCheck.local(CheckTopic.BACKUPS, () -> backup(folder))));
        checks.addAll(signIn(config.access().signInChecks()));
        checks.add(HealthCheck.fixed(
                config.access().isStrict()
                        ? CheckTopic.SECURITY.ok("The installation is strict.")
                        : CheckTopic.SECURITY.warning(
                                "Without --strict, passwords may be weak and staff need no second factor.")));
        checks.add(external.mail()
                .map(mail -> mailServer(mail, queues))
                .orElse(HealthCheck.fixed(CheckTopic.EMAIL.off("--mail-server is not set."))));
        if (external.mail().filter(mail -> mail.operator().isEmpty()).isPresent()) {
            checks.add(HealthCheck.fixed(
                    CheckTopic.EMAIL.warning("Nobody is emailed about problems. Set --operator-email.")));
        }
        external.mail().flatMap(DoctorSetup::bounceMailbox).ifPresent(checks::add);
        checks.add(HealthCheck.local(
                CheckTopic.PROXIES,
                () -> reverseProxies(config.access().trustedProxies().untrusted())));
        external.outgoingProxy().map(DoctorSetup::outgoingProxy).ifPresent(checks::add);
        checks.add(HealthCheck.local(CheckTopic.POSTGRESQL, () -> projection(projections)));
        return new Doctor(gateway, checks, peers);
    }

    private static List<Finding> tokenSecrets(Set<String> differing) {
        return differing.isEmpty()
                ? List.of()
                : List.of(
                        CheckTopic.NODES.problem("The token secret differs from that of " + String.join(", ", differing)
                                + ", so users are signed out. Give all nodes the same --jwt-secret-file."));
    }

    private static List<Finding> disk(Gateway gateway, Path data) throws IOException {
        String health = gateway.node().view().disk().health();
        return List.of(NodeFindings.disk(health, DiskSpace.Disk.of(data).usableBytes()));
    }

    private static List<Finding> clock(Gateway gateway) {
        return List.of(NodeFindings.clock(gateway.node().view().clock(), gateway.aheadMillis()));
    }

    private static List<Finding> backup(Path folder) {
        return NodeFindings.backup(
                        BackupMetrics.lastSuccessTime(folder), BackupMetrics.hasFailed(folder), Instant.now())
                .stream()
                .toList();
    }

    private static List<HealthCheck> signIn(List<SignInCheck> services) {
        return services.isEmpty()
                ? List.of(HealthCheck.fixed(CheckTopic.SIGN_IN.off("University sign-in is not configured.")))
                : services.stream()
                        .map(each -> HealthCheck.remote(CheckTopic.SIGN_IN, each.description(), () -> signIn(each)))
                        .toList();
    }

    private static List<Finding> signIn(SignInCheck service) {
        SignInCheck.Findings found = service.run();
        String prefix = service.description() + ": ";
        String notes = found.notes().isEmpty() ? "no problem found" : String.join("; ", found.notes());
        return found.problems().isEmpty()
                ? List.of(CheckTopic.SIGN_IN.ok(prefix + notes))
                : found.problems().stream()
                        .map(each -> CheckTopic.SIGN_IN.problem(prefix + each))
                        .toList();
    }

    private static HealthCheck mailServer(MailSettings mail, MessageQueues queues) {
        return connection(
                CheckTopic.EMAIL,
                "the mail server " + mail.server(),
                () -> queues.mailProblem().join());
    }

    private static Optional<HealthCheck> bounceMailbox(MailSettings mail) {
        return mail.bounces()
                .map(any ->
                        connection(CheckTopic.EMAIL, "the mailbox for bounces", () -> MailCheck.mailboxProblem(mail)));
    }

    private static HealthCheck outgoingProxy(OutgoingProxy proxy) {
        return connection(CheckTopic.PROXIES, "the outgoing proxy " + proxy, proxy::connectionProblem);
    }

    private static HealthCheck connection(CheckTopic topic, String server, Supplier<Optional<String>> problem) {
        Finding success = topic.ok("The node can connect to " + server + ".");
        return HealthCheck.remote(
                topic, server, () -> List.of(problem.get().map(topic::problem).orElse(success)));
    }

    private static List<Finding> reverseProxies(List<String> untrusted) {
        return untrusted.isEmpty()
                ? List.of(CheckTopic.PROXIES.ok("No untrusted reverse proxy has been detected."))
                : untrusted.stream()
                        .map(address -> CheckTopic.PROXIES.warning(
                                "All callers behind " + address + " share the limits of one address."
                                        + " If it is your proxy, add it to --trusted-proxies."))
                        .toList();
    }

    private static List<Finding> projection(Projections projections) {
        return List.of(projections
                .status()
                .map(NodeFindings::projection)
                .orElse(CheckTopic.POSTGRESQL.off("--postgres is not set.")));
    }
}
