package dlsms.net.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.io.IOException;
import java.io.StringWriter;
import java.math.BigInteger;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.interfaces.ECPrivateKey;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Date;
import java.util.List;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.sec.SECObjectIdentifiers;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.bouncycastle.openssl.jcajce.JcePEMEncryptorBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.io.pem.PemObject;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Tests loading and renewing TLS keys in the formats that operators commonly have. */
class TlsFolderTest {

    private static final Instant NOW = Instant.now();

    private Path own;
    private Path node;

    @BeforeEach
    void make(@TempDir Path folder) throws IOException {
        own = folder;
        node = CertificateAuthority.openOrCreate(own, NOW)
                .issue("n1", List.of("10.0.0.1", "Seats.example.org", "fd00::1"), NOW);
    }

    @Test
    void nodeCertificateNamesTheNodeAndItsHosts() throws IOException {
        var material = new TlsFolder(node).currentMaterial();
        var certificate = material.node().chain().getFirst();
        assertThat(CertificateNames.readNodeId(certificate)).contains("n1");
        assertThat(CertificateNames.readHosts(certificate))
                .containsExactlyInAnyOrder("10.0.0.1", "seats.example.org", CertificateNames.normalize("fd00::1"));
        assertThat(material.callers()).isEqualTo(material.node());
        assertThat(Files.getPosixFilePermissions(node.resolve("node.key")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(Files.getPosixFilePermissions(own.resolve("ca.key")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void renewedKeysAreReloadedWithTheSameAuthority() throws IOException {
        var folder = new TlsFolder(node);
        var before = folder.currentMaterial();
        folder.reloadIfChanged(NOW);
        assertThat(folder.currentMaterial()).isSameAs(before);

        CertificateAuthority.openOrCreate(own, NOW).issue("n1", List.of("10.0.0.1"), NOW.plus(Duration.ofDays(300)));
        folder.reloadIfChanged(NOW);
        assertThat(folder.currentMaterial().authorities()).isEqualTo(before.authorities());
        assertThat(folder.currentMaterial().expiry()).isAfter(before.expiry());
    }

    @Test
    void invalidKeyFilesDoNotReplaceTheLoadedKeys() throws IOException {
        var folder = new TlsFolder(node);
        var before = folder.currentMaterial();
        Files.writeString(node.resolve("node.crt"), "half a fi");
        folder.reloadIfChanged(NOW);
        assertThat(folder.currentMaterial()).isSameAs(before);
        CertificateAuthority.openOrCreate(own, NOW).issue("n1", List.of("10.0.0.1"), NOW);
        folder.reloadIfChanged(NOW);
        assertThat(folder.currentMaterial()).isNotEqualTo(before);
    }

    @Test
    void publicPortCanUseASeparateCertificate() throws IOException {
        Path other = CertificateAuthority.openOrCreate(own, NOW).issue("web", List.of("seats.example.org"), NOW);
        Files.copy(other.resolve("node.crt"), node.resolve("public.crt"));
        refused("there is no file", "public.key");
        Files.copy(node.resolve("node.key"), node.resolve("public.key"));
        refused("public.key is not the key of", "public.crt");
        Files.delete(node.resolve("public.key"));
        Files.copy(other.resolve("node.key"), node.resolve("public.key"));
        assertThat(CertificateNames.readNodeId(
                        new TlsFolder(node).currentMaterial().callers().chain().getFirst()))
                .contains("web");
    }

    /** Public authorities issue such certificates. A single node may use one, because it never connects to peers. */
    @Test
    void serverOnlyCertificateIsRefusedForAClusterNode() throws Exception {
        writeForServersOnly("node", NOW.plus(Duration.ofDays(90)));
        refused("node.crt is a certificate for servers only", "dlsms certs", "public.crt");
        assertThat(new TlsFolder(node, false).currentMaterial().node().allowsClientAuth())
                .isFalse();

        CertificateAuthority.openOrCreate(own, NOW).issue("n1", List.of("10.0.0.1"), NOW);
        writeForServersOnly("public", NOW.plus(Duration.ofDays(90)));
        assertThat(new TlsFolder(node).currentMaterial().callers().allowsClientAuth())
                .isFalse();
    }

    @Test
    void nginxCertificateExpiryIsMonitored() throws Exception {
        var front = new FrontCertificate(node.resolve("front.crt"));
        front.reloadIfChanged(NOW);
        assertThat(front.expiry()).isEmpty();
        Instant end = NOW.plus(Duration.ofDays(10)).truncatedTo(ChronoUnit.SECONDS);
        writeForServersOnly("front", end);
        var log = new ListAppender<ILoggingEvent>();
        log.start();
        var logger = (Logger) LoggerFactory.getLogger(FrontCertificate.class);
        logger.addAppender(log);
        try {
            front.reloadIfChanged(NOW);
            front.reloadIfChanged(NOW);
            assertThat(front.expiry()).contains(end);
            assertThat(log.list)
                    .singleElement()
                    .asString()
                    .contains("event=certificate-ends", "file=front.crt", "at=" + end);
            Files.writeString(node.resolve("front.crt"), "half a fi");
            front.reloadIfChanged(NOW);
            assertThat(front.expiry()).isEmpty();
            assertThat(log.list.getLast()).asString().contains("event=front-certificate-unreadable", "front.crt");
        } finally {
            logger.detachAppender(log);
        }
    }

    /** Writes a certificate for server authentication only, and its key. */
    private void writeForServersOnly(String name, Instant end) throws Exception {
        var pair = KeyPairGenerator.getInstance("EC").generateKeyPair();
        var draft = new JcaX509v3CertificateBuilder(
                new X500Principal("CN=A public authority"),
                BigInteger.ONE,
                Date.from(NOW),
                Date.from(end),
                new X500Principal("CN=seats.example.org"),
                pair.getPublic());
        draft.addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth));
        var signer = new JcaContentSignerBuilder("SHA256withECDSA").build(pair.getPrivate());
        Files.writeString(node.resolve(name + ".crt"), pem(draft.build(signer)));
        Files.writeString(node.resolve(name + ".key"), pem(new JcaPKCS8Generator(pair.getPrivate(), null)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"RSA", "EC", "Ed25519"})
    void rsaEcAndEd25519KeysAreReadFromPkcs8(String kind) throws Exception {
        var key = newKey(kind);
        Path file = own.resolve("some.key");
        Files.writeString(file, pem(new JcaPKCS8Generator(key, null)));
        assertThat(Pem.readPrivateKey(file).getEncoded()).isEqualTo(key.getEncoded());
    }

    /** These are the formats that "openssl genrsa" and "openssl ecparam -genkey" write. */
    @Test
    void legacyOpensslKeyFormatsAreRead() throws Exception {
        Path file = own.resolve("old.key");
        var rsa = newKey("RSA");
        Files.writeString(file, pem(rsa));
        assertThat(file).content().startsWith("-----BEGIN RSA PRIVATE KEY-----");
        assertThat(Pem.readPrivateKey(file)).isEqualTo(rsa);

        var curve = (ECPrivateKey) new TlsFolder(node).currentMaterial().node().key();
        var named = new org.bouncycastle.asn1.sec.ECPrivateKey(256, curve.getS(), SECObjectIdentifiers.secp256r1);
        Files.writeString(
                file,
                pem(new PemObject("EC PARAMETERS", SECObjectIdentifiers.secp256r1.getEncoded()))
                        + pem(new PemObject("EC PRIVATE KEY", named.getEncoded())));
        assertThat(((ECPrivateKey) Pem.readPrivateKey(file)).getS()).isEqualTo(curve.getS());
    }

    /** Covers a byte order mark, leading text, CRLF line endings, and the UTF-16 that Windows PowerShell writes. */
    @Test
    void pemFilesAreReadDespiteEncodingAndExtraText() throws IOException {
        Path file = node.resolve("node.crt");
        String text = Files.readString(file);
        var certificates = Pem.readCertificates(file);
        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16)) {
            Files.writeString(
                    file,
                    (charset == StandardCharsets.UTF_8 ? "\uFEFF" : "") + "subject=n1\r\n" + text.replace("\n", "\r\n"),
                    charset);
            assertThat(Pem.readCertificates(file)).isEqualTo(certificates);
        }
        Files.writeString(file, Files.readString(node.resolve("node.key")) + text + text);
        assertThat(Pem.readCertificates(file)).hasSize(2);
    }

    @Test
    void errorMessagesNameTheFileAndTheProblem() throws Exception {
        var secret = new JcePEMEncryptorBuilder("AES-256-CBC")
                .setProvider(new BouncyCastleProvider())
                .build("secret".toCharArray());
        var text = new StringWriter();
        try (var writer = new JcaPEMWriter(text)) {
            writer.writeObject(newKey("RSA"), secret);
        }
        Files.writeString(node.resolve("node.key"), text.toString());
        refused("node.key has a password", "openssl pkey");
        Files.writeString(node.resolve("node.key"), "nothing");
        refused("node.key has no key in PEM form");
        Files.copy(own.resolve("ca.key"), node.resolve("node.key"), java.nio.file.StandardCopyOption.REPLACE_EXISTING);
        refused("node.key is not the key of", "node.crt");
        Files.delete(node.resolve("node.crt"));
        refused("there is no file", "node.crt");
    }

    /** RSA keys are short, because generating one of the default length takes seconds without the C2 compiler. */
    private static PrivateKey newKey(String kind) throws NoSuchAlgorithmException {
        var generator = KeyPairGenerator.getInstance(kind);
        if (kind.equals("RSA")) {
            generator.initialize(1024);
        }
        return generator.generateKeyPair().getPrivate();
    }

    private void refused(String... says) {
        assertThatThrownBy(() -> new TlsFolder(node))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll(says);
    }

    private static String pem(Object content) throws IOException {
        var text = new StringWriter();
        try (var writer = new JcaPEMWriter(text)) {
            writer.writeObject(content);
        }
        return text.toString();
    }
}
