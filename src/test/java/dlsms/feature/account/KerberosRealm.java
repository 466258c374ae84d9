package dlsms.feature.account;

import static org.awaitility.Awaitility.await;

import dlsms.process.FreePorts;
import dlsms.servers.ServerProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A university's Kerberos realm, served by MIT's key distribution center on loopback. */
final class KerberosRealm implements AutoCloseable {

    private static final String NAME = "EXAMPLE.ORG";
    private static final String PASSWORD = "campus-password";

    private final int port = FreePorts.address().getPort();
    private final Path folder;
    private final Map<String, String> environment = new HashMap<>();
    private final ServerProcess process;

    KerberosRealm(Path folder) throws IOException {
        this.folder = folder;
        Path settings = Files.writeString(folder.resolve("krb5.conf"), """
                [libdefaults]
                  default_realm = REALM
                  dns_lookup_kdc = false
                  dns_canonicalize_hostname = false
                  rdns = false
                  udp_preference_limit = 1
                [realms]
                  REALM = {
                    kdc = 127.0.0.1:PORT
                    database_name = FOLDER/principals
                    key_stash_file = FOLDER/stash
                  }
                [domain_realm]
                  127.0.0.1 = REALM
                [kdcdefaults]
                  kdc_listen = ""
                  kdc_tcp_listen = 127.0.0.1:PORT
                [dbmodules]
                  db_module_dir = TOOLS/usr/lib/x86_64-linux-gnu/krb5/plugins/kdb
                """.replace("REALM", NAME)
                .replace("PORT", Integer.toString(port))
                .replace("FOLDER", folder.toString())
                .replace("TOOLS", SignInTools.FOLDER.toString()));
        environment.putAll(SignInTools.LIBRARIES);
        environment.put("KRB5_CONFIG", settings.toString());
        environment.put("KRB5_KDC_PROFILE", settings.toString());
        run("", "usr/sbin/kdb5_util", "create", "-s", "-P", "of-this-test-alone");
        process = ServerProcess.start(
                List.of(SignInTools.FOLDER.resolve("usr/sbin/krb5kdc").toString(), "-n"),
                environment,
                folder.resolve("kdc.output"));
        await().atMost(20, TimeUnit.SECONDS).ignoreExceptions().until(() -> {
            new Socket(InetAddress.getLoopbackAddress(), port).close();
            return true;
        });
    }

    /**
     * Copies the realm's configuration for programs of other users, and returns the environment that points to it.
     *
     * @param copy a path that those programs can read
     */
    Map<String, String> settings(Path copy) throws IOException {
        Files.copy(Path.of(environment.get("KRB5_CONFIG")), copy);
        return Map.of("KRB5_CONFIG", copy.toString());
    }

    private Process start(String program, String... arguments) throws IOException {
        var builder = new ProcessBuilder(SignInTools.FOLDER.resolve(program).toString());
        builder.command().addAll(List.of(arguments));
        builder.environment().putAll(environment);
        return builder.redirectErrorStream(true)
                .redirectOutput(folder.resolve("output").toFile())
                .start();
    }

    private void run(String input, String program, String... arguments) throws IOException {
        Process started = start(program, arguments);
        try (var keyboard = started.getOutputStream()) {
            keyboard.write(input.getBytes(StandardCharsets.UTF_8));
        }
        if (started.onExit().join().exitValue() != 0) {
            throw new IOException(program + ": " + Files.readString(folder.resolve("output")));
        }
    }

    /** Adds the HTTP service principal for 127.0.0.1, and writes its key to a keytab. */
    void addWebServer(Path keytab) throws IOException {
        run("", "usr/sbin/kadmin.local", "addprinc", "-randkey", "HTTP/127.0.0.1");
        run("", "usr/sbin/kadmin.local", "ktadd", "-k", keytab.toString(), "HTTP/127.0.0.1");
    }

    /** Adds a principal and signs it in. Returns the environment in which programs find its ticket. */
    Map<String, String> signIn(String person) throws IOException {
        run("", "usr/sbin/kadmin.local", "addprinc", "-pw", PASSWORD, person);
        Path tickets = folder.resolve(person + ".tickets");
        run(PASSWORD + "\n", "usr/bin/kinit", "-c", tickets.toString(), person);
        return Map.of("KRB5_CONFIG", environment.get("KRB5_CONFIG"), "KRB5CCNAME", "FILE:" + tickets);
    }

    @Override
    public void close() {
        process.stopWith("TERM");
    }
}
