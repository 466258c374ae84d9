package dlsms.feature.account;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** An Apache reverse proxy in front of a node, with the configuration from package/apache. */
final class Apache implements AutoCloseable {

    static final String SECRET = "of-this-test-alone-0123456789abcdef";

    private static final Path PROGRAM = Path.of("/usr/sbin/apache2");
    private static final List<String> USUAL_MODULES = List.of(
            "mpm_event",
            "authn_core",
            "authz_core",
            "authz_user",
            "headers",
            "slotmem_shm",
            "socache_shmcb",
            "ssl",
            "proxy",
            "proxy_http",
            "proxy_balancer",
            "lbmethod_byrequests");

    /** The temporary replacement for {@code /etc/apache2/dlsms}. */
    final Path folder;

    private final int port;
    private Process process;

    static boolean isThere() {
        return Files.isExecutable(PROGRAM);
    }

    Apache(int port) throws IOException {
        this.port = port;
        folder = Files.createTempDirectory("apache");
        // Apache runs as another user, which must be able to read some of the files.
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.writeString(folder.resolve("secret.conf"), "Define DLSMS_SSO_SECRET " + SECRET);
    }

    /**
     * Starts Apache.
     *
     * @param node the port of the only node
     * @param module the authentication module
     * @param settings the name of the module's configuration file in package/apache
     */
    void start(int node, String module, String settings, Map<String, String> environment) throws IOException {
        Path file = Files.writeString(folder.resolve("httpd.conf"), settings(node, module, settings));
        var builder = new ProcessBuilder(PROGRAM.toString(), "-X", "-f", file.toString());
        builder.environment().putAll(environment);
        process = builder.redirectErrorStream(true)
                .redirectOutput(folder.resolve("output").toFile())
                .start();
        awaitReady();
    }

    private String settings(int node, String module, String settings) throws IOException {
        var text = new StringBuilder();
        for (String each : USUAL_MODULES) {
            text.append("LoadModule %s_module %s\n".formatted(each, SignInTools.module(each)));
        }
        text.append("""
                LoadModule %s %s
                DefaultRuntimeDir @FOLDER@
                PidFile @FOLDER@/pid
                ErrorLog @FOLDER@/log
                User nobody
                Group nogroup
                ServerName 127.0.0.1:@PORT@
                Listen 127.0.0.1:@PORT@
                """.formatted(module.equals("shib") ? "mod_shib" : module + "_module", SignInTools.module(module)));
        text.append(Files.readString(Path.of("package/apache/nodes.conf")));
        text.append(Files.readString(Path.of("package/apache", settings)));
        return text.toString()
                .replaceAll("( +BalancerMember .*\n)+", "    BalancerMember http://127.0.0.1:" + node + "\n")
                .replaceAll("SSLProxyCACertificateFile .*", "")
                .replace("/etc/apache2/dlsms", "@FOLDER@")
                .replace("@FOLDER@", folder.toString())
                .replace("@PORT@", Integer.toString(port));
    }

    URI uri(String path) {
        return URI.create("http://127.0.0.1:" + port + path);
    }

    private void awaitReady() {
        await().atMost(Duration.ofMinutes(1)).until(() -> {
            if (!process.isAlive()) {
                throw new IllegalStateException(Files.readString(folder.resolve("output")) + log());
            }
            try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
                return socket.isConnected();
            } catch (IOException e) {
                return false;
            }
        });
    }

    /** Returns Apache's error log, which explains failed sign-ins. */
    String log() throws IOException {
        Path log = folder.resolve("log");
        return Files.exists(log) ? Files.readString(log) : "";
    }

    @Override
    public void close() {
        if (process != null) {
            process.destroy();
            try {
                if (!process.waitFor(10, TimeUnit.SECONDS)) {
                    process.destroyForcibly();
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
