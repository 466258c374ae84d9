package dlsms.server;

import dlsms.feature.doctor.Finding;
import dlsms.feature.doctor.NodeFindings;
import dlsms.feature.doctor.Topic;
import dlsms.net.tls.Authority;
import dlsms.net.tls.FrontCertificate;
import dlsms.net.tls.SelfRenewal;
import dlsms.net.tls.TlsFolder;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** The health checks of a node's certificates, each with the way to renew it. */
final class CertificateChecks {

    private static final String RENEW_BY_ISSUER = "Renew it with its issuer; no restart is needed.";
    private static final String RENEW_FRONT = "Renew it with 'certbot renew', or replace the file and its key with"
            + " new ones from its issuer. With compose, then copy both to compose/private/front as front.crt and"
            + " front.key, and run 'docker compose -f"
            + " compose/compose.yaml exec nginx nginx -e stderr -p /tmp -s reload'; Apache needs a reload too.";
    private static final String RENEW_AUTHORITY = "Replace it with the authority's new certificate.";
    private static final String RENEW_CLUSTER = "On the machine where 'dlsms certs' made the folder tls, run"
            + " '/usr/lib/dlsms/bin/renew-certificates tls'. It renews the certificates of all servers.";
    private static final String PROVIDE_KEY = "Where 'dlsms certs' made the folder tls, run"
            + " 'install -o dlsms -g dlsms -m 600 tls/ca.key %s/ && systemctl try-restart dlsms-front'."
            + " The node then renews the certificate itself.";

    private CertificateChecks() {}

    /**
     * Reads the files again, because a running node keeps its old certificates if the renewed ones are invalid.
     *
     * @param isAlone whether the node is the cluster's only member
     */
    static List<Finding> run(ServerConfig config, boolean isAlone, Instant now) {
        var found = new ArrayList<Finding>();
        try {
            config.tls()
                    .ifPresent(tls -> found.addAll(
                            folder(tls.folder(), NodeTls.readFolder(config, tls).now(), isAlone, now)));
            config.outside()
                    .frontCertificate()
                    .ifPresent(file -> FrontCertificate.readEnd(file)
                            .ifPresent(end -> found.add(NodeFindings.certificate(file, end, now, RENEW_FRONT))));
        } catch (IllegalArgumentException e) {
            found.add(Topic.CERTIFICATES.problem("Fix this before the next restart: " + e.getMessage()));
        }
        return found;
    }

    private static List<Finding> folder(Path folder, TlsFolder.Material keys, boolean isAlone, Instant now) {
        var found = new ArrayList<Finding>();
        Path file = folder.resolve(TlsFolder.CERTIFICATE);
        if (SelfRenewal.isOwn(keys.node())) {
            found.addAll(own(folder, keys.node().end(), isAlone, now));
        } else {
            found.add(NodeFindings.certificate(file, keys.node().end(), now, RENEW_BY_ISSUER));
        }
        if (!keys.callers().equals(keys.node())) {
            found.add(NodeFindings.certificate(
                    folder.resolve(TlsFolder.PUBLIC_CERTIFICATE), keys.callers().end(), now, RENEW_BY_ISSUER));
        }
        keys.authorityEnd()
                .ifPresent(end -> found.add(NodeFindings.longLivedCertificate(
                        folder.resolve(TlsFolder.AUTHORITY), end, now, RENEW_AUTHORITY)));
        Authority.warningAboutCopies(keys.authorities(), now)
                .ifPresent(text -> found.add(Topic.CERTIFICATES.warning(text)));
        return found;
    }

    private static List<Finding> own(Path folder, Instant end, boolean isAlone, Instant now) {
        Path file = folder.resolve(TlsFolder.CERTIFICATE);
        String advice = isAlone ? PROVIDE_KEY.formatted(folder) : RENEW_CLUSTER;
        var found = new ArrayList<>(List.of(NodeFindings.longLivedCertificate(file, end, now, advice)));
        var renewal = new SelfRenewal(folder);
        if (isAlone || renewal.hasKey()) {
            renewal.obstacle()
                    .ifPresent(why -> found.add(Topic.CERTIFICATES.warning(
                            file + " can't renew itself: " + why + "." + (renewal.hasKey() ? "" : " " + advice))));
        }
        return found;
    }
}
