package dlsms.server;

import dlsms.feature.cluster.Projections;
import dlsms.feature.doctor.CheckTopic;
import dlsms.feature.doctor.Doctor;
import dlsms.feature.doctor.Finding;
import dlsms.feature.doctor.HealthCheck;
import dlsms.feature.doctor.NodeFindings;
import dlsms.feature.doctor.Remedy;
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
        ServerConfig.ExternalServices external = config.externalServices();
        var checks = new ArrayList<HealthCheck>();
        checks.add(HealthCheck.local(CheckTopic.NODES, () -> checkTokenSecrets(tokenKeys.mismatchedNodes())));
        ChartCheck.find(System.getenv())
                .ifPresent(chart -> checks.add(HealthCheck.local(
                        CheckTopic.NODES,
                        () -> chart.run(gateway.node().view().members().members()))));
        checks.add(HealthCheck.local(CheckTopic.DISK, () -> checkDisk(gateway, config.dataDir())));
        checks.add(HealthCheck.local(
                CheckTopic.MEMORY,
                () -> List.of(NodeFindings.heap(gateway.heapGuard().localUsage()))));
        checks.add(HealthCheck.local(CheckTopic.CLOCKS, () -> checkClock(gateway)));
        checks.add(HealthCheck.local(
                CheckTopic.CERTIFICATES,
                () -> CertificateChecks.run(
                        config, gateway.node().view().members().members().size() == 1, Instant.now())));
        external.backupFolder()
                .ifPresent(folder -> checks.add(HealthCheck.local(CheckTopic.BACKUPS, () -> checkBackup(folder))));
        checks.addAll(checkSignIn(config.access().signInChecks()));
        checks.add(HealthCheck.local(CheckTopic.SECURITY, () -> checkAccess(config.access())));
        checks.add(external.mail()
                .map(mail -> mailServerCheck(mail, queues))
                .orElse(HealthCheck.fixed(CheckTopic.EMAIL.off("--mail-server is not set."))));
        if (external.mail().filter(mail -> mail.operatorAddress().isEmpty()).isPresent()) {
            checks.add(HealthCheck.fixed(CheckTopic.EMAIL.warning(
                    "Nobody is emailed about problems. Set --operator-email.", Remedy.SET_OPERATOR_EMAIL)));
        }
        external.mail().flatMap(DoctorSetup::bounceMailboxCheck).ifPresent(checks::add);
        checks.add(HealthCheck.local(
                CheckTopic.PROXIES,
                () -> checkReverseProxies(config.access().trustedProxies().untrusted())));
        external.outgoingProxy().map(DoctorSetup::outgoingProxyCheck).ifPresent(checks::add);
        checks.add(HealthCheck.local(CheckTopic.POSTGRESQL, () -> checkProjection(projections)));
        return new Doctor(gateway, checks, peers);
    }

    private static List<Finding> checkAccess(ServerConfig.Access access) {
        Finding signIn = switch (access.strictness()) {
            case TRIAL ->
                CheckTopic.SECURITY.warning(
                        "This is a trial (--sample-data), which accepts weak passwords. Keep real data out.");
            case DEFAULT -> CheckTopic.SECURITY.ok("Staff need strong passwords.");
            case STRICT -> CheckTopic.SECURITY.ok("The installation is strict.");
        };
        Finding tokenless = CheckTopic.SECURITY.warning("With --allow-unauthenticated, anybody who reaches the node can"
                + " read and change all reservations through the original system's methods.");
        return access.allowUnauthenticated() ? List.of(signIn, tokenless) : List.of(signIn);
    }

    private static List<Finding> checkTokenSecrets(Set<String> mismatchedNodes) {
        return mismatchedNodes.isEmpty()
                ? List.of()
                : List.of(CheckTopic.NODES.problem(
                        "The token secret differs from that of " + String.join(", ", mismatchedNodes)
                                + ", so users are signed out. Give all nodes the same --jwt-secret-file.",
                        Remedy.ALIGN_TOKEN_SECRETS));
    }

    private static List<Finding> checkDisk(Gateway gateway, Path dataDir) throws IOException {
        String health = gateway.node().view().disk().health();
        return List.of(NodeFindings.disk(health, DiskSpace.Disk.of(dataDir).usableBytes()));
    }

    private static List<Finding> checkClock(Gateway gateway) {
        return List.of(NodeFindings.clock(gateway.node().view().clock(), gateway.aheadMillis()));
    }

    private static List<Finding> checkBackup(Path folder) {
        return NodeFindings.backup(
                        BackupMetrics.lastSuccessTime(folder), BackupMetrics.hasFailed(folder), Instant.now())
                .stream()
                .toList();
    }

    private static List<HealthCheck> checkSignIn(List<SignInCheck> services) {
        return services.isEmpty()
                ? List.of(HealthCheck.fixed(CheckTopic.SIGN_IN.off("University sign-in is not configured.")))
                : services.stream()
                        .map(each ->
                                HealthCheck.remote(CheckTopic.SIGN_IN, each.description(), () -> checkSignIn(each)))
                        .toList();
    }

    private static List<Finding> checkSignIn(SignInCheck service) {
        SignInCheck.Findings findings = service.run();
        String prefix = service.description() + ": ";
        String notes = findings.notes().isEmpty() ? "no problem found" : String.join("; ", findings.notes());
        return findings.problems().isEmpty()
                ? List.of(CheckTopic.SIGN_IN.ok(prefix + notes))
                : findings.problems().stream()
                        .map(each -> CheckTopic.SIGN_IN.problem(prefix + each))
                        .toList();
    }

    private static HealthCheck mailServerCheck(MailSettings mail, MessageQueues queues) {
        return connectionCheck(CheckTopic.EMAIL, "the mail server " + mail.server(), queues::mailProblem);
    }

    private static Optional<HealthCheck> bounceMailboxCheck(MailSettings mail) {
        return mail.bounceMailbox()
                .map(any -> connectionCheck(
                        CheckTopic.EMAIL, "the mailbox for bounces", () -> MailCheck.checkBounceMailbox(mail)));
    }

    private static HealthCheck outgoingProxyCheck(OutgoingProxy proxy) {
        return connectionCheck(CheckTopic.PROXIES, "the outgoing proxy " + proxy, proxy::connectionProblem);
    }

    private static HealthCheck connectionCheck(CheckTopic topic, String server, Supplier<Optional<String>> problem) {
        Finding success = topic.ok("The node can connect to " + server + ".");
        return HealthCheck.remote(
                topic, server, () -> List.of(problem.get().map(topic::problem).orElse(success)));
    }

    private static List<Finding> checkReverseProxies(List<String> untrustedAddresses) {
        return untrustedAddresses.isEmpty()
                ? List.of(CheckTopic.PROXIES.ok("No untrusted reverse proxy has been detected."))
                : untrustedAddresses.stream()
                        .map(address -> CheckTopic.PROXIES.warning(
                                "All callers behind " + address + " share the limits of one address."
                                        + " If it is your proxy, add it to --trusted-proxies.",
                                Remedy.TRUST_PROXY))
                        .toList();
    }

    private static List<Finding> checkProjection(Projections projections) {
        return List.of(projections
                .status()
                .map(NodeFindings::projection)
                .orElse(CheckTopic.POSTGRESQL.off("--postgres is not set.")));
    }
}
