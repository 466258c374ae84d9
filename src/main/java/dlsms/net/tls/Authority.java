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
public final class Authority {

    static final String KEY = "ca.key";

    /** Longer than the lifetime of a node's certificate, so that none outlives its authority. */
    private static final Duration EXTENDED_BEFORE = Duration.ofDays(2 * 365);

    private static final String SECRET = "rw-------";
    private static final String PUBLIC = "rw-r--r--";

    private final Path folder;
    private final KeyAndCertificates keys;

    private Authority(Path folder, KeyAndCertificates keys) {
        this.folder = folder;
        this.keys = keys;
    }

    /**
     * Reads the certificate authority in the folder, or creates one if there is none. One that expires
     * within two years is extended.
     *
     * @throws IllegalArgumentException if a file is invalid; the message names the file and the problem
     */
    public static Authority in(Path folder, Instant now) throws IOException {
        Path certificate = folder.resolve(TlsFolder.AUTHORITY);
        if (Files.exists(certificate)) {
            return existing(folder, now);
        }
        KeyAndCertificates made = Certificates.authority(now);
        Files.createDirectories(folder);
        write(folder.resolve(KEY), SECRET, new JcaPKCS8Generator(made.key(), null));
        write(certificate, PUBLIC, made.chain().getFirst());
        return new Authority(folder, made);
    }

    static Authority existing(Path folder, Instant now) throws IOException {
        Path certificate = folder.resolve(TlsFolder.AUTHORITY);
        KeyAndCertificates keys = KeyAndCertificates.read(certificate, folder.resolve(KEY));
        while (keys.chain().size() == 1
                && Certificates.isOwnAuthority(keys.chain().getFirst())
                && keys.end().isBefore(now.plus(EXTENDED_BEFORE))) {
            keys = Certificates.extendedAuthority(keys);
            write(certificate, PUBLIC, keys.chain().getFirst());
        }
        return new Authority(folder, keys);
    }

    /** Returns a warning if this authority was extended, and copies of its former certificate have yet to expire. */
    public Optional<String> warningAboutCopies(Instant now) {
        return warningAboutCopies(keys.chain(), now);
    }

    /** Returns a warning if one of a node's trusted authorities was extended and older copies have yet to expire. */
    public static Optional<String> warningAboutCopies(List<X509Certificate> authorities, Instant now) {
        return authorities.stream()
                .flatMap(each -> Certificates.formerEnd(each).stream())
                .filter(now::isBefore)
                .findFirst()
                .map(end -> "The certificate authority was extended, but older copies of " + TlsFolder.AUTHORITY
                        + " expire on " + LocalDate.ofInstant(end, ZoneOffset.UTC)
                        + ". Replace them in Prometheus, Apache, browsers and clients.");
    }

    /** Replaces a certificate that this authority has signed. The key stays, so no reader sees a mismatched pair. */
    void extend(Path file, Instant now) throws IOException {
        write(file, PUBLIC, Certificates.extended(Pem.certificates(file).getFirst(), keys, now));
    }

    /**
     * Creates or renews the key and certificate of a node.
     *
     * @param hosts host names and addresses of the node
     * @return the node's folder
     */
    public Path issue(String node, Collection<String> hosts, Instant now) throws IOException {
        var itself = new GeneralName(GeneralName.uniformResourceIdentifier, CertificateNames.NODE + node);
        List<GeneralName> names = Stream.concat(
                        Stream.of(itself), hosts.stream().distinct().map(Authority::name))
                .toList();
        KeyAndCertificates made = Certificates.of(node, names, keys, now);
        Path to = folder.resolve(node);
        Files.createDirectories(to);
        write(to.resolve(TlsFolder.AUTHORITY), PUBLIC, keys.chain().getFirst());
        write(to.resolve(TlsFolder.KEY), SECRET, new JcaPKCS8Generator(made.key(), null));
        write(to.resolve(TlsFolder.CERTIFICATE), PUBLIC, made.chain().getFirst());
        return to;
    }

    private static GeneralName name(String host) {
        return new GeneralName(CertificateNames.isAddress(host) ? GeneralName.iPAddress : GeneralName.dNSName, host);
    }

    private static void write(Path file, String permissions, Object content) throws IOException {
        var text = new StringWriter();
        try (var writer = new JcaPEMWriter(text)) {
            writer.writeObject(content);
        }
        Path fresh = file.resolveSibling(file.getFileName() + ".new");
        Files.deleteIfExists(fresh);
        Files.createFile(fresh, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions)));
        Files.writeString(fresh, text.toString(), StandardOpenOption.WRITE, StandardOpenOption.SYNC);
        Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }
}
