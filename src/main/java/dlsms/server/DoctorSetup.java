package dlsms.server;

import dlsms.feature.cluster.Projections;
import dlsms.feature.doctor.Check;
import dlsms.feature.doctor.Doctor;
import dlsms.feature.doctor.Finding;
import dlsms.feature.doctor.NodeFindings;
import dlsms.feature.doctor.Topic;
import dlsms.feature.messages.MailSettings;
import dlsms.feature.messages.MessageQueues;
import dlsms.integration.auth.SignInCheck;
import dlsms.integration.auth.TokenKeyFingerprints;
import dlsms.net.proxy.OutgoingProxy;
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
        ServerConfig.ExternalServices outside = config.outside();
        var checks = new ArrayList<Check>();
        checks.add(Check.local(Topic.NODES, () -> tokenSecrets(tokenKeys.differing())));
        checks.add(Check.local(Topic.DISK, () -> disk(gateway, config.data())));
        checks.add(Check.local(Topic.CLOCKS, () -> clock(gateway)));
        checks.add(Check.local(
                Topic.CERTIFICATES,
                () -> CertificateChecks.run(
                        config, gateway.node().view().members().members().size() == 1, Instant.now())));
        outside.backups().ifPresent(folder -> checks.add(Check.local(Topic.BACKUPS, () -> backup(folder))));
        checks.addAll(signIn(config.access().signInChecks()));
        checks.add(Check.fixed(
                config.access().isStrict()
                        ? Topic.SECURITY.ok("The installation is strict.")
                        : Topic.SECURITY.warning(
                                "Without --strict, passwords may be weak and staff need no second factor.")));
        checks.add(outside.mail()
                .map(mail -> mailServer(mail, queues))
                .orElse(Check.fixed(Topic.EMAIL.off("--mail-server is not set."))));
        if (outside.mail().filter(mail -> mail.operator().isEmpty()).isPresent()) {
            checks.add(Check.fixed(Topic.EMAIL.warning("Nobody is emailed about problems. Set --operator-email.")));
        }
        outside.mail().flatMap(DoctorSetup::bounceMailbox).ifPresent(checks::add);
        checks.add(Check.local(
                Topic.PROXIES,
                () -> reverseProxies(config.access().trustedProxies().untrusted())));
        outside.outgoingProxy().map(DoctorSetup::outgoingProxy).ifPresent(checks::add);
        checks.add(Check.local(Topic.POSTGRESQL, () -> projection(projections)));
        return new Doctor(gateway, checks, peers);
    }

    private static List<Finding> tokenSecrets(Set<String> differing) {
        return differing.isEmpty()
                ? List.of()
                : List.of(Topic.NODES.problem("The token secret differs from that of " + String.join(", ", differing)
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
        return NodeFindings.backup(BackupMetrics.completed(folder), BackupMetrics.hasFailed(folder), Instant.now())
                .stream()
                .toList();
    }

    private static List<Check> signIn(List<SignInCheck> services) {
        return services.isEmpty()
                ? List.of(Check.fixed(Topic.SIGN_IN.off("University sign-in is not configured.")))
                : services.stream()
                        .map(each -> Check.remote(Topic.SIGN_IN, each.subject(), () -> signIn(each)))
                        .toList();
    }

    private static List<Finding> signIn(SignInCheck service) {
        SignInCheck.Findings found = service.run();
        String prefix = service.subject() + ": ";
        String notes = found.notes().isEmpty() ? "no problem found" : String.join("; ", found.notes());
        return found.problems().isEmpty()
                ? List.of(Topic.SIGN_IN.ok(prefix + notes))
                : found.problems().stream()
                        .map(each -> Topic.SIGN_IN.problem(prefix + each))
                        .toList();
    }

    private static Check mailServer(MailSettings mail, MessageQueues queues) {
        return connection(
                Topic.EMAIL,
                "the mail server " + mail.server(),
                () -> queues.mailProblem().join());
    }

    private static Optional<Check> bounceMailbox(MailSettings mail) {
        return mail.bounces()
                .map(any -> connection(Topic.EMAIL, "the mailbox for bounces", () -> MailTrial.mailboxProblem(mail)));
    }

    private static Check outgoingProxy(OutgoingProxy proxy) {
        return connection(Topic.PROXIES, "the outgoing proxy " + proxy, proxy::connectionProblem);
    }

    private static Check connection(Topic topic, String server, Supplier<Optional<String>> problem) {
        Finding works = topic.ok("The node can connect to " + server + ".");
        return Check.remote(
                topic, server, () -> List.of(problem.get().map(topic::problem).orElse(works)));
    }

    private static List<Finding> reverseProxies(List<String> untrusted) {
        return untrusted.isEmpty()
                ? List.of(Topic.PROXIES.ok("No untrusted reverse proxy has been detected."))
                : untrusted.stream()
                        .map(address -> Topic.PROXIES.warning(
                                "All callers behind " + address + " share the limits of one address."
                                        + " If it is your proxy, add it to --trusted-proxies."))
                        .toList();
    }

    private static List<Finding> projection(Projections projections) {
        return List.of(projections
                .status()
                .map(NodeFindings::projection)
                .orElse(Topic.POSTGRESQL.off("--postgres is not set.")));
    }
}
