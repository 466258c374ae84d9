package dlsms.net.tls;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;

/**
 * The certificate authority of a cluster, stored in a folder with a subfolder for each node whose certificate it has
 * signed.
 */
public final class Authority {

    private static final String KEY = "ca.key";
    private static final String SECRET = "rw-------";
    private static final String PUBLIC = "rw-r--r--";

    private final Path folder;
    private final KeyAndCertificates keys;

    private Authority(Path folder, KeyAndCertificates keys) {
        this.folder = folder;
        this.keys = keys;
    }

    /**
     * Reads the certificate authority in the folder, or creates one if there is none.
     *
     * @throws IllegalArgumentException if a file is invalid; the message names the file and the problem
     */
    public static Authority in(Path folder, Instant now) throws IOException {
        Path certificate = folder.resolve(TlsFolder.AUTHORITY);
        if (Files.exists(certificate)) {
            return new Authority(folder, KeyAndCertificates.read(certificate, folder.resolve(KEY)));
        }
        KeyAndCertificates made = Certificates.authority(now);
        Files.createDirectories(folder);
        write(folder.resolve(KEY), SECRET, new JcaPKCS8Generator(made.key(), null));
        write(certificate, PUBLIC, made.chain().getFirst());
        return new Authority(folder, made);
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
        Files.writeString(fresh, text.toString());
        Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }
}
