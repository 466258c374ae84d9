package dlsms.net.tls;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Monitors the expiry of the certificate that nginx or Apache presents to users. The node itself doesn't need it, so a
 * missing or unreadable file is not fatal.
 */
public final class FrontCertificate {

    /** The default file name, in the node's TLS folder. */
    public static final String DEFAULT_FILE_NAME = "front.crt";

    private static final Logger LOG = LoggerFactory.getLogger(FrontCertificate.class);

    private final Path file;
    private String lastFingerprint = "";
    private Instant nextWarningAt = Instant.MIN;
    private volatile Optional<Instant> expiry = Optional.empty();

    public FrontCertificate(Path file) {
        this.file = file;
    }

    /** Returns when the certificate expires, as of the last {@link #reloadIfChanged}. Thread-safe. */
    public Optional<Instant> expiry() {
        return expiry;
    }

    /** Reads the file again if it has changed. Called periodically by one thread. */
    public void reloadIfChanged(Instant now) {
        String fingerprint = TlsFolder.fingerprint(file);
        if (!fingerprint.equals(lastFingerprint)) {
            lastFingerprint = fingerprint;
            expiry = tryReadExpiry();
            nextWarningAt = Instant.MIN;
        }
        if (expiry.isPresent()
                && now.isAfter(expiry.get().minus(TlsFolder.EXPIRY_WARNING_PERIOD))
                && now.isAfter(nextWarningAt)) {
            nextWarningAt = now.plus(TlsFolder.WARNING_INTERVAL);
            LOG.warn(
                    "event=certificate-ends folder={} file={} at={}",
                    file.getParent(),
                    file.getFileName(),
                    expiry.get());
        }
    }

    private Optional<Instant> tryReadExpiry() {
        try {
            return readExpiry(file);
        } catch (IllegalArgumentException e) {
            LOG.error("event=front-certificate-unreadable nobody watches when it ends: {}", e.getMessage());
            return Optional.empty();
        }
    }

    /**
     * Returns when the certificate in a file expires, or empty if there is no such file.
     *
     * @throws IllegalArgumentException if the file is invalid
     */
    public static Optional<Instant> readExpiry(Path file) {
        return Files.exists(file)
                ? Optional.of(KeyAndCertificates.expiry(Pem.readCertificates(file)))
                : Optional.empty();
    }
}
