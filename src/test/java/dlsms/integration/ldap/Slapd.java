package dlsms.integration.ldap;

import static org.awaitility.Awaitility.await;

import com.unboundid.ldap.sdk.LDAPConnection;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldif.LDIFException;
import dlsms.process.FreePorts;
import dlsms.servers.ServerProcess;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** A real OpenLDAP server on loopback, with a password policy. */
public final class Slapd implements AutoCloseable {

    static final String ADMIN = "cn=admin," + FakeDirectory.BASE;

    /** The number of wrong passwords after which slapd locks an account. */
    static final int LOCKS_AFTER = 5;

    /** The folder into which bin/check unpacks slapd. Installing Debian's package would start a service. */
    private static final Path UNPACKED = Path.of("target/tools/slapd").toAbsolutePath();

    final int port = FreePorts.take(1).getFirst();
    final int securePort = FreePorts.take(1).getFirst();
    final Path authority;
    private final ServerProcess process;

    public static boolean isThere() {
        return Files.isExecutable(UNPACKED.resolve("usr/sbin/slapd"));
    }

    public Slapd(Path folder) throws IOException, GeneralSecurityException, LDAPException, LDIFException {
        makeCertificate(folder);
        authority = folder.resolve("ldap.crt");
        Path data = Files.createDirectory(folder.resolve("data"));
        Path settings = Files.writeString(folder.resolve("slapd.conf"), settings(folder, data));
        String libraries = UNPACKED + "/usr/lib/x86_64-linux-gnu:" + UNPACKED + "/lib/x86_64-linux-gnu";
        process = ServerProcess.start(
                List.of(
                        UNPACKED.resolve("usr/sbin/slapd").toString(),
                        "-h",
                        "ldap://127.0.0.1:" + port + " ldaps://127.0.0.1:" + securePort,
                        "-f",
                        settings.toString(),
                        "-d",
                        "0"),
                Map.of("LD_LIBRARY_PATH", libraries),
                folder.resolve("slapd.log"));
        try {
            await().atMost(20, TimeUnit.SECONDS).ignoreExceptions().until(() -> {
                signedIn(ADMIN).close();
                return true;
            });
            fill();
        } catch (RuntimeException | LDAPException | LDIFException e) {
            close();
            throw e;
        }
    }

    private void fill() throws LDAPException, LDIFException {
        add(
                "dn: " + FakeDirectory.BASE + "\nobjectClass: dcObject\nobjectClass: organization\no: Example",
                "dn: ou=people," + FakeDirectory.BASE + "\nobjectClass: organizationalUnit",
                "dn: cn=policy," + FakeDirectory.BASE + "\nobjectClass: device\nobjectClass: pwdPolicy\n"
                        + "pwdAttribute: userPassword\npwdLockout: TRUE\npwdMustChange: TRUE\npwdMaxFailure: "
                        + LOCKS_AFTER,
                "dn: " + FakeDirectory.SEARCHER.name() + "\nobjectClass: device\nobjectClass: simpleSecurityObject\n"
                        + "userPassword: " + FakeDirectory.SEARCHER.password());
    }

    /** Creates an RSA certificate, because Debian's slapd cannot read the keys that {@code dlsms certs} creates. */
    private static void makeCertificate(Path folder) throws IOException, GeneralSecurityException {
        var generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(2_048);
        KeyPair keys = generator.generateKeyPair();
        var name = new X500Name("CN=ldap");
        var from = Instant.now().minus(Duration.ofHours(1));
        var builder = new JcaX509v3CertificateBuilder(
                name,
                BigInteger.ONE,
                Date.from(from),
                Date.from(from.plus(Duration.ofDays(1))),
                name,
                keys.getPublic());
        var address = new GeneralNames(new GeneralName(GeneralName.iPAddress, "127.0.0.1"));
        try (var certificate = new JcaPEMWriter(Files.newBufferedWriter(folder.resolve("ldap.crt")));
                var key = new JcaPEMWriter(Files.newBufferedWriter(folder.resolve("ldap.key")))) {
            certificate.writeObject(builder.addExtension(Extension.subjectAlternativeName, false, address)
                    .build(new JcaContentSignerBuilder("SHA256withRSA").build(keys.getPrivate())));
            key.writeObject(keys.getPrivate());
        } catch (OperatorCreationException e) {
            throw new GeneralSecurityException(e);
        }
    }

    private static String settings(Path keys, Path data) {
        return """
                include SLAPD/etc/ldap/schema/core.schema
                include SLAPD/etc/ldap/schema/cosine.schema
                include SLAPD/etc/ldap/schema/inetorgperson.schema
                modulepath SLAPD/usr/lib/ldap
                moduleload back_mdb
                moduleload ppolicy
                TLSCertificateFile KEYS/ldap.crt
                TLSCertificateKeyFile KEYS/ldap.key
                database mdb
                suffix "BASE"
                directory DATA
                rootdn "cn=admin,BASE"
                rootpw PASSWORD
                overlay ppolicy
                ppolicy_default "cn=policy,BASE"
                ppolicy_use_lockout
                access to attrs=userPassword by anonymous auth by * none
                access to * by dn.exact="SEARCHER" read by self read by * search
                """.replace("SLAPD", UNPACKED.toString())
                .replace("KEYS", keys.toAbsolutePath().toString())
                .replace("DATA", data.toString())
                .replace("SEARCHER", FakeDirectory.SEARCHER.name())
                .replace("BASE", FakeDirectory.BASE)
                .replace("PASSWORD", FakeDirectory.PASSWORD);
    }

    /** Opens a connection that is bound to the given DN. Throws if the password is refused. */
    LDAPConnection signedIn(String name) throws LDAPException {
        return new LDAPConnection("127.0.0.1", port, name, FakeDirectory.PASSWORD);
    }

    /** @param entries the entries in LDIF */
    void add(String... entries) throws LDAPException, LDIFException {
        try (var connection = signedIn(ADMIN)) {
            for (String entry : entries) {
                connection.add(entry.split("\n"));
            }
        }
    }

    /** Adds a person, and returns their DN. */
    public String addPerson(String id) throws LDAPException, LDIFException {
        String name = "uid=" + id + ",ou=people," + FakeDirectory.BASE;
        add("dn: " + name + "\nobjectClass: inetOrgPerson\ncn: Ada\nsn: Ada\nuserPassword: " + FakeDirectory.PASSWORD);
        return name;
    }

    public DirectorySettings settings(DirectorySettings.Lookup people, Optional<String> staff) {
        String url = "ldaps://127.0.0.1:" + securePort + "/" + FakeDirectory.BASE;
        return new DirectorySettings(
                DirectorySettings.Servers.of(url, Optional.of(authority)),
                people,
                new DirectorySettings.AttributeMapping(
                        Optional.empty(), Optional.empty(), staff, Optional.empty(), false),
                FakeDirectory.BUDGET);
    }

    @Override
    public void close() {
        process.stopWith("TERM");
    }
}
