package dlsms.feature.account;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dlsms.process.Tool;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/** An Apache reverse proxy in front of a node, with Debian's worker settings and the files from package/apache. */
final class ApacheProxy implements AutoCloseable {

    static final String SECRET = "of-this-test-alone-0123456789abcdef";

    private static final Path PROGRAM = Path.of("/usr/sbin/apache2");
    private static final Path DEBIAN_WORKERS = Path.of("target/tools/apache/etc/apache2/mods-available/mpm_event.conf");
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
    private Path shipped = Path.of("package/apache");
    private boolean hasTls;
    private ProcessBuilder builder;
    private Process process;

    static boolean isThere() {
        return Files.isExecutable(PROGRAM) && Files.exists(DEBIAN_WORKERS);
    }

    ApacheProxy(int port) throws IOException {
        this.port = port;
        folder = Files.createTempDirectory("apache");
        // Apache runs as another user, which must be able to read some of the files.
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.writeString(folder.resolve("secret.conf"), "Define DLSMS_SSO_SECRET " + SECRET);
    }

    /** Uses the files of a released version instead of the current ones. */
    void useFilesOf(String commit) throws IOException {
        shipped = Files.createDirectory(folder.resolve("released"));
        var server = Tool.run("/usr/bin/git", List.of("show", commit + ":package/apache/server.conf"));
        Files.writeString(shipped.resolve("server.conf"), server.exitCode() == 0 ? server.output() : ""); // since 0.4
        for (String name : List.of("nodes.conf", "mellon.conf", "shib.conf")) {
            var file = Tool.run("/usr/bin/git", List.of("show", commit + ":package/apache/" + name));
            assumeTrue(file.exitCode() == 0, "the repository lacks " + commit);
            Files.writeString(shipped.resolve(name), file.output());
        }
    }

    /** Enables TLS, and returns a context that trusts the certificate. */
    SSLContext useTls() throws IOException, GeneralSecurityException {
        hasTls = true;
        return SelfSignedKey.create(folder, "site").trustingContext();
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
        builder = new ProcessBuilder(PROGRAM.toString(), "-DNO_DETACH", "-f", file.toString());
        builder.environment().putAll(environment);
        Files.readAllLines(Path.of("package/apache/systemd.conf")).stream()
                .filter(line -> line.startsWith("Environment="))
                .map(line -> line.split("="))
                .forEach(parts -> builder.environment().put(parts[1], parts[2]));
        launch();
    }

    /** Restarts Apache, which makes mod_auth_mellon forget all sessions. */
    void restart() throws IOException {
        stop();
        launch();
    }

    private void launch() throws IOException {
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
        text.append(Files.readString(DEBIAN_WORKERS));
        text.append(Files.readString(shipped.resolve("server.conf")));
        text.append("<VirtualHost *:@PORT@>\n");
        if (hasTls) {
            text.append(
                    "SSLEngine On\nSSLCertificateFile @FOLDER@/site.crt\nSSLCertificateKeyFile @FOLDER@/site.key\n");
        }
        text.append(Files.readString(shipped.resolve("nodes.conf")));
        text.append(Files.readString(shipped.resolve(settings)));
        text.append("</VirtualHost>\n");
        return text.toString()
                .replaceAll("(?: +BalancerMember \\S+(.*)\n)+", "    BalancerMember http://127.0.0.1:" + node + "$1\n")
                .replaceAll("SSLProxyCACertificateFile .*", "")
                .replace("/etc/apache2/dlsms", "@FOLDER@")
                .replace("@FOLDER@", folder.toString())
                .replace("@PORT@", Integer.toString(port));
    }

    URI uri(String path) {
        return URI.create((hasTls ? "https" : "http") + "://127.0.0.1:" + port + path);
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

    /** Returns the memory of all Apache processes, with shared pages counted once. */
    long memoryMebibytes() throws IOException {
        long kibibytes = 0;
        for (ProcessHandle each : processes()) {
            kibibytes += Files.readAllLines(Path.of("/proc/" + each.pid() + "/smaps_rollup")).stream()
                    .filter(line -> line.startsWith("Pss:"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                    .sum();
        }
        return kibibytes / 1024;
    }

    private List<ProcessHandle> processes() {
        return Stream.concat(Stream.of(process.toHandle()), process.descendants())
                .toList();
    }

    private void stop() {
        if (process != null) {
            process.destroy();
            try {
                if (!process.waitFor(30, TimeUnit.SECONDS)) {
                    processes().forEach(ProcessHandle::destroyForcibly);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public void close() {
        stop();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
