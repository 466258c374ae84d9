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

    public static final String AUTHORITY_FILE = "ca.crt";
    public static final String CERTIFICATE_FILE = "node.crt";
    public static final String KEY_FILE = "node.key";

    /** The file name of the optional separate certificate for client connections. */
    public static final String PUBLIC_CERTIFICATE_FILE = "public.crt";

    public static final String PUBLIC_KEY_FILE = "public.key";

    static final Duration EXPIRY_WARNING_PERIOD = Duration.ofDays(14);
    static final Duration WARNING_INTERVAL = Duration.ofHours(12);

    private static final Logger LOG = LoggerFactory.getLogger(TlsFolder.class);

    private final Path folder;
    private final boolean hasPeers;
    private volatile Material material;
    private List<String> lastFingerprints;
    private Instant nextWarningAt = Instant.MIN;

    /**
     * The contents of the folder at one moment.
     *
     * @param node key and certificate for connections to other nodes
     * @param callers key and certificate for all clients
     * @param authorities the authorities that sign for nodes
     */
    public record Material(KeyAndCertificates node, KeyAndCertificates callers, List<X509Certificate> authorities) {

        /** Returns the earliest expiry time of this node's certificates. */
        public Instant expiry() {
            return node.expiry().isBefore(callers.expiry()) ? node.expiry() : callers.expiry();
        }

        /**
         * Returns the expiry time of the authority that issued this node's certificate, or empty if it isn't trusted.
         */
        public Optional<Instant> authorityExpiry() {
            var issuer = node.chain().getLast().getIssuerX500Principal();
            return authorities.stream()
                    .filter(each -> each.getSubjectX500Principal().equals(issuer))
                    .map(each -> each.getNotAfter().toInstant())
                    .max(Instant::compareTo);
        }

        /** Returns the name of the file whose certificate expires first. */
        private String firstExpiringFile() {
            return callers.expiry().isBefore(node.expiry()) ? PUBLIC_CERTIFICATE_FILE : CERTIFICATE_FILE;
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
     * @param hasPeers whether there are other nodes; a single node may use a server-only certificate
     * @throws IllegalArgumentException if a file is invalid; the message names the file and the problem
     */
    public TlsFolder(Path folder, boolean hasPeers) {
        this.folder = folder;
        this.hasPeers = hasPeers;
        lastFingerprints = fingerprint();
        material = read();
    }

    public Material currentMaterial() {
        return material;
    }

    /** Reads the files again if they have changed. Called periodically by one thread. */
    public void reloadIfChanged(Instant now) {
        List<String> fingerprints = fingerprint();
        if (!fingerprints.equals(lastFingerprints)) {
            lastFingerprints = fingerprints;
            try {
                material = read();
                nextWarningAt = Instant.MIN;
                LOG.info("event=tls-renewed folder={} ends={}", folder, material.expiry());
            } catch (IllegalArgumentException e) {
                LOG.error(
                        "event=tls-not-renewed the old certificates stay in use until {}: {}",
                        material.expiry(),
                        e.getMessage());
            }
        }
        if (now.isAfter(material.expiry().minus(EXPIRY_WARNING_PERIOD)) && now.isAfter(nextWarningAt)) {
            nextWarningAt = now.plus(WARNING_INTERVAL);
            LOG.warn(
                    "event=certificate-ends folder={} file={} at={} renew it before: no restart is needed",
                    folder,
                    material.firstExpiringFile(),
                    material.expiry());
        }
    }

    private Material read() {
        KeyAndCertificates node = KeyAndCertificates.read(folder.resolve(CERTIFICATE_FILE), folder.resolve(KEY_FILE));
        if (hasPeers && !node.allowsClientAuth()) {
            throw new IllegalArgumentException(folder.resolve(CERTIFICATE_FILE)
                    + " is a certificate for servers only (its extended key usage lacks clientAuth), and nodes also"
                    + " call each other with it. Public authorities no longer issue others: 'dlsms certs' makes "
                    + CERTIFICATE_FILE + ", and this one may be " + PUBLIC_CERTIFICATE_FILE);
        }
        Path publicCertificate = folder.resolve(PUBLIC_CERTIFICATE_FILE);
        KeyAndCertificates callers = Files.exists(publicCertificate)
                ? KeyAndCertificates.read(publicCertificate, folder.resolve(PUBLIC_KEY_FILE))
                : node;
        return new Material(node, callers, Pem.readCertificates(folder.resolve(AUTHORITY_FILE)));
    }

    private List<String> fingerprint() {
        return Stream.of(AUTHORITY_FILE, CERTIFICATE_FILE, KEY_FILE, PUBLIC_CERTIFICATE_FILE, PUBLIC_KEY_FILE)
                .map(folder::resolve)
                .map(TlsFolder::fingerprint)
                .toList();
    }

    // Returns a fingerprint of the file's identity, size and modification time. Follows symbolic links.
    static String fingerprint(Path file) {
        try {
            var attributes = Files.readAttributes(file, BasicFileAttributes.class);
            return attributes.fileKey() + " " + attributes.size() + " " + attributes.lastModifiedTime();
        } catch (IOException e) {
            return "";
        }
    }
}
