package dlsms.net.tls;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's keys and certificates on disk. They may be renewed at any time, and new connections then use the new files.
 * If the new files are invalid, the old certificates stay in use. Thread-safe.
 */
public final class TlsFolder {

    public static final String AUTHORITY = "ca.crt";
    public static final String CERTIFICATE = "node.crt";
    public static final String KEY = "node.key";

    /** The file name of the optional separate certificate for client connections. */
    public static final String PUBLIC_CERTIFICATE = "public.crt";

    public static final String PUBLIC_KEY = "public.key";

    static final Duration WARN_BEFORE = Duration.ofDays(14);
    static final Duration WARN_EVERY = Duration.ofHours(12);

    private static final Logger LOG = LoggerFactory.getLogger(TlsFolder.class);

    private final Path folder;
    private final boolean callsNodes;
    private volatile Material material;
    private List<String> seen;
    private Instant nextWarning = Instant.MIN;

    /**
     * The contents of the folder at one moment.
     *
     * @param node key and certificate for connections to other nodes
     * @param callers key and certificate for all clients
     * @param authorities the authorities that sign for nodes
     */
    public record Material(KeyAndCertificates node, KeyAndCertificates callers, List<X509Certificate> authorities) {

        /** Returns the earliest expiry time of this node's certificates. */
        public Instant end() {
            return node.end().isBefore(callers.end()) ? node.end() : callers.end();
        }

        /** Returns when the authority of this node's certificate expires, or empty if it isn't among the trusted. */
        public Optional<Instant> authorityEnd() {
            var issuer = node.chain().getLast().getIssuerX500Principal();
            return authorities.stream()
                    .filter(each -> each.getSubjectX500Principal().equals(issuer))
                    .map(each -> each.getNotAfter().toInstant())
                    .max(Instant::compareTo);
        }

        /** Returns the name of the file whose certificate expires first. */
        private String firstFile() {
            return callers.end().isBefore(node.end()) ? PUBLIC_CERTIFICATE : CERTIFICATE;
        }
    }

    /**
     * Reads the folder of a node that connects to other nodes.
     *
     * @throws IllegalArgumentException if a file is invalid; the message names the file and the problem
     */
    public TlsFolder(Path folder) {
        this(folder, true);
    }

    /**
     * Reads the folder of a node.
     *
     * @param callsNodes whether there are other nodes; a single node may use a server-only certificate
     * @throws IllegalArgumentException if a file is invalid; the message names the file and the problem
     */
    public TlsFolder(Path folder, boolean callsNodes) {
        this.folder = folder;
        this.callsNodes = callsNodes;
        seen = state();
        material = read();
    }

    public Material now() {
        return material;
    }

    /** Reads the files again if they have changed. Called periodically by one thread. */
    public void reloadIfChanged(Instant now) {
        List<String> state = state();
        if (!state.equals(seen)) {
            seen = state;
            try {
                material = read();
                nextWarning = Instant.MIN;
                LOG.info("event=tls-renewed folder={} ends={}", folder, material.end());
            } catch (IllegalArgumentException e) {
                LOG.error(
                        "event=tls-not-renewed the old certificates stay in use until {}: {}",
                        material.end(),
                        e.getMessage());
            }
        }
        if (now.isAfter(material.end().minus(WARN_BEFORE)) && now.isAfter(nextWarning)) {
            nextWarning = now.plus(WARN_EVERY);
            LOG.warn(
                    "event=certificate-ends folder={} file={} at={} renew it before: no restart is needed",
                    folder,
                    material.firstFile(),
                    material.end());
        }
    }

    private Material read() {
        KeyAndCertificates node = KeyAndCertificates.read(folder.resolve(CERTIFICATE), folder.resolve(KEY));
        if (callsNodes && !node.isForClients()) {
            throw new IllegalArgumentException(folder.resolve(CERTIFICATE)
                    + " is a certificate for servers only (its extended key usage lacks clientAuth), and nodes also"
                    + " call each other with it. Public authorities no longer issue others: 'dlsms certs' makes "
                    + CERTIFICATE + ", and this one may be " + PUBLIC_CERTIFICATE);
        }
        Path other = folder.resolve(PUBLIC_CERTIFICATE);
        KeyAndCertificates callers =
                Files.exists(other) ? KeyAndCertificates.read(other, folder.resolve(PUBLIC_KEY)) : node;
        return new Material(node, callers, Pem.certificates(folder.resolve(AUTHORITY)));
    }

    private List<String> state() {
        return Stream.of(AUTHORITY, CERTIFICATE, KEY, PUBLIC_CERTIFICATE, PUBLIC_KEY)
                .map(folder::resolve)
                .map(TlsFolder::state)
                .toList();
    }

    // Returns a fingerprint of the file's identity, size and modification time. Follows symbolic links.
    static String state(Path file) {
        try {
            var attributes = Files.readAttributes(file, BasicFileAttributes.class);
            return attributes.fileKey() + " " + attributes.size() + " " + attributes.lastModifiedTime();
        } catch (IOException e) {
            return "";
        }
    }
}
