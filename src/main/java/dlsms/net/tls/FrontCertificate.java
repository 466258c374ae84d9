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
    public static final String USUAL_NAME = "front.crt";

    private static final Logger LOG = LoggerFactory.getLogger(FrontCertificate.class);

    private final Path file;
    private String seen = "";
    private Instant nextWarning = Instant.MIN;
    private volatile Optional<Instant> end = Optional.empty();

    public FrontCertificate(Path file) {
        this.file = file;
    }

    /** Returns when the certificate expires, as of the last {@link #reloadIfChanged}. Thread-safe. */
    public Optional<Instant> end() {
        return end;
    }

    /** Reads the file again if it has changed. Called periodically by one thread. */
    public void reloadIfChanged(Instant now) {
        String state = TlsFolder.state(file);
        if (!state.equals(seen)) {
            seen = state;
            end = read();
            nextWarning = Instant.MIN;
        }
        if (end.isPresent() && now.isAfter(end.get().minus(TlsFolder.WARN_BEFORE)) && now.isAfter(nextWarning)) {
            nextWarning = now.plus(TlsFolder.WARN_EVERY);
            LOG.warn("event=certificate-ends folder={} file={} at={}", file.getParent(), file.getFileName(), end.get());
        }
    }

    private Optional<Instant> read() {
        try {
            return readEnd(file);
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
    public static Optional<Instant> readEnd(Path file) {
        return Files.exists(file) ? Optional.of(KeyAndCertificates.end(Pem.certificates(file))) : Optional.empty();
    }
}
