package dlsms.net.tls;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Renews a node's certificate that was issued by {@code dlsms certs}. This works only if the certificate authority's
 * key is in the node's TLS folder.
 */
public final class SelfRenewal {

    private static final Duration RENEWAL_WINDOW = Duration.ofDays(90);
    private static final Duration CHECK_INTERVAL = Duration.ofMinutes(1);
    private static final Duration RETRY_INTERVAL = Duration.ofHours(1);

    private static final Logger LOG = LoggerFactory.getLogger(SelfRenewal.class);

    private final Path folder;
    private Instant lastAttemptAt = Instant.EPOCH;
    private Duration nextAttemptDelay = Duration.ZERO;

    public SelfRenewal(Path folder) {
        this.folder = folder;
    }

    /** Returns whether {@code dlsms certs} has issued the certificate. */
    public static boolean isSelfIssued(KeyAndCertificates node) {
        return CertificateNames.readNodeId(node.chain().getFirst()).isPresent();
    }

    public boolean hasAuthorityKey() {
        return Files.exists(folder.resolve(CertificateAuthority.KEY_FILE));
    }

    /** Returns why the node can't renew its certificate with the files in its TLS folder, or empty if it can. */
    public Optional<String> findRenewalProblem() {
        Path authorityFile = folder.resolve(TlsFolder.AUTHORITY_FILE);
        Path certificate = folder.resolve(TlsFolder.CERTIFICATE_FILE);
        try {
            var signer = KeyAndCertificates.read(authorityFile, folder.resolve(CertificateAuthority.KEY_FILE));
            Pem.readCertificates(certificate)
                    .getFirst()
                    .verify(signer.chain().getFirst().getPublicKey());
        } catch (IllegalArgumentException e) {
            return Optional.of(e.getMessage());
        } catch (GeneralSecurityException e) {
            return Optional.of(authorityFile + " has not signed " + certificate);
        }
        return Files.isWritable(folder) ? Optional.empty() : Optional.of("the node may not write in " + folder);
    }

    /** Renews the certificate if it expires soon. Called periodically by one thread. */
    public void renewIfDue(Instant now) {
        if (Duration.between(lastAttemptAt, now).abs().compareTo(nextAttemptDelay) < 0 || !hasAuthorityKey()) {
            return;
        }
        Optional<String> failure;
        try {
            failure = renew(now);
        } catch (IOException | IllegalArgumentException e) {
            failure = Optional.of(e.toString());
        }
        failure.ifPresent(reason -> LOG.error("event=certificate-not-extended folder={} why=\"{}\"", folder, reason));
        lastAttemptAt = now;
        nextAttemptDelay = failure.isPresent() ? RETRY_INTERVAL : CHECK_INTERVAL;
    }

    private Optional<String> renew(Instant now) throws IOException {
        Path file = folder.resolve(TlsFolder.CERTIFICATE_FILE);
        X509Certificate certificate = Pem.readCertificates(file).getFirst();
        if (CertificateNames.readNodeId(certificate).isEmpty() || !isDue(certificate, now)) {
            return Optional.empty();
        }
        Optional<String> problem = findRenewalProblem();
        if (problem.isEmpty()) {
            CertificateAuthority.open(folder, now).renewCertificate(file, now);
            LOG.info("event=certificate-extended folder={}", folder);
        }
        return problem;
    }

    /** Returns whether the certificate expires soon, or isn't valid yet because it was renewed with a wrong clock. */
    private static boolean isDue(X509Certificate certificate, Instant now) {
        return certificate.getNotAfter().toInstant().isBefore(now.plus(RENEWAL_WINDOW))
                || certificate.getNotBefore().toInstant().isAfter(now);
    }
}
