package dlsms.net.tls;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;

/**
 * The certificate authority of a cluster, stored in a folder with a subfolder for each node whose certificate it has
 * signed.
 */
public final class CertificateAuthority {

    static final String KEY_FILE = "ca.key";

    /**
     * An authority's validity is extended when less than this time remains. The window is longer than the lifetime of a
     * node's certificate, so that no certificate outlives its authority.
     */
    private static final Duration REMAINING_VALIDITY_MIN = Duration.ofDays(2 * 365);

    private static final String PRIVATE_PERMISSIONS = "rw-------";
    private static final String PUBLIC_PERMISSIONS = "rw-r--r--";

    private final Path folder;
    private final KeyAndCertificates keys;

    private CertificateAuthority(Path folder, KeyAndCertificates keys) {
        this.folder = folder;
        this.keys = keys;
    }

    /**
     * Reads the certificate authority in the folder, or creates one if there is none. An authority that expires within
     * two years is extended.
     *
     * @throws IllegalArgumentException if a file is invalid; the message names the file and the problem
     */
    public static CertificateAuthority openOrCreate(Path folder, Instant now) throws IOException {
        Path certificate = folder.resolve(TlsFolder.AUTHORITY_FILE);
        if (Files.exists(certificate)) {
            return open(folder, now);
        }
        KeyAndCertificates newKeys = Certificates.createAuthority(now);
        Files.createDirectories(folder);
        writePem(folder.resolve(KEY_FILE), PRIVATE_PERMISSIONS, new JcaPKCS8Generator(newKeys.key(), null));
        writePem(certificate, PUBLIC_PERMISSIONS, newKeys.chain().getFirst());
        return new CertificateAuthority(folder, newKeys);
    }

    static CertificateAuthority open(Path folder, Instant now) throws IOException {
        Path certificate = folder.resolve(TlsFolder.AUTHORITY_FILE);
        KeyAndCertificates keys = KeyAndCertificates.read(certificate, folder.resolve(KEY_FILE));
        while (keys.chain().size() == 1
                && Certificates.isGeneratedAuthority(keys.chain().getFirst())
                && keys.expiry().isBefore(now.plus(REMAINING_VALIDITY_MIN))) {
            keys = Certificates.extendAuthority(keys);
            writePem(certificate, PUBLIC_PERMISSIONS, keys.chain().getFirst());
        }
        return new CertificateAuthority(folder, keys);
    }

    /**
     * If this authority's validity was extended, returns a warning to replace all copies of its old certificate.
     * Returns empty once the old certificate has expired.
     */
    public Optional<String> outdatedCopiesWarning(Instant now) {
        return outdatedCopiesWarning(keys.chain(), now);
    }

    /**
     * If the validity of one of these authorities was extended, returns a warning to replace all copies of its old
     * certificate. Returns empty once the old certificate has expired.
     */
    public static Optional<String> outdatedCopiesWarning(List<X509Certificate> authorities, Instant now) {
        return authorities.stream()
                .flatMap(each -> Certificates.previousExpiry(each).stream())
                .filter(now::isBefore)
                .findFirst()
                .map(oldExpiry ->
                        "The certificate authority was extended, but older copies of " + TlsFolder.AUTHORITY_FILE
                                + " expire on " + LocalDate.ofInstant(oldExpiry, ZoneOffset.UTC)
                                + ". Replace them in Prometheus, Apache, browsers and clients.");
    }

    /**
     * Renews a certificate that this authority has signed. The private key stays the same, so a process that reads the
     * files during the renewal always gets a matching key and certificate.
     */
    void renewCertificate(Path file, Instant now) throws IOException {
        writePem(
                file,
                PUBLIC_PERMISSIONS,
                Certificates.extend(Pem.readCertificates(file).getFirst(), keys, now));
    }

    /**
     * Creates or renews the key and certificate of a node.
     *
     * @param hosts host names and addresses of the node
     * @return the node's folder
     */
    public Path issue(String node, Collection<String> hosts, Instant now) throws IOException {
        var nodeName = new GeneralName(GeneralName.uniformResourceIdentifier, CertificateNames.NODE_URI_PREFIX + node);
        List<GeneralName> names = Stream.concat(
                        Stream.of(nodeName), hosts.stream().distinct().map(CertificateAuthority::toGeneralName))
                .toList();
        KeyAndCertificates newKeys = Certificates.issue(node, names, keys, now);
        Path nodeFolder = folder.resolve(node);
        Files.createDirectories(nodeFolder);
        writePem(
                nodeFolder.resolve(TlsFolder.AUTHORITY_FILE),
                PUBLIC_PERMISSIONS,
                keys.chain().getFirst());
        writePem(
                nodeFolder.resolve(TlsFolder.KEY_FILE),
                PRIVATE_PERMISSIONS,
                new JcaPKCS8Generator(newKeys.key(), null));
        writePem(
                nodeFolder.resolve(TlsFolder.CERTIFICATE_FILE),
                PUBLIC_PERMISSIONS,
                newKeys.chain().getFirst());
        return nodeFolder;
    }

    private static GeneralName toGeneralName(String host) {
        return new GeneralName(CertificateNames.isAddress(host) ? GeneralName.iPAddress : GeneralName.dNSName, host);
    }

    private static void writePem(Path file, String permissions, Object content) throws IOException {
        var text = new StringWriter();
        try (var writer = new JcaPEMWriter(text)) {
            writer.writeObject(content);
        }
        Path temporaryFile = file.resolveSibling(file.getFileName() + ".new");
        Files.deleteIfExists(temporaryFile);
        Files.createFile(
                temporaryFile, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions)));
        Files.writeString(temporaryFile, text.toString(), StandardOpenOption.WRITE, StandardOpenOption.SYNC);
        Files.move(temporaryFile, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }
}
