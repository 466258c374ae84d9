package dlsms.front;

import static org.awaitility.Awaitility.await;

import dlsms.process.FreePorts;
import dlsms.process.RealCluster;
import dlsms.process.Tool;
import dlsms.tier.Tier;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A real, unprivileged nginx process with the checkout's nginx.conf and the files that compose mounts. Only addresses
 * and ports differ. {@link #close} stops it.
 */
public final class Nginx implements AutoCloseable {
    private static final Duration STARTS_WITHIN = Duration.ofSeconds(20);
    private static final Duration ENDS_WITHIN = Duration.ofSeconds(20);
    private static final String NOBODY = "65534";

    private final Path folder;
    private final List<Integer> ports;
    private final Process process;
    private final Thread hook;

    /** The ports of a node on loopback. */
    public record Ports(int grpc, int http) {}

    private Nginx(Path folder, List<Integer> ports, Process process) {
        this.folder = folder;
        this.ports = ports;
        this.process = process;
        this.hook = new Thread(() -> end(process), "end-nginx");
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /** Returns whether a usable nginx is installed. CI must have one. */
    public static boolean isThere() {
        boolean there = Stream.of(System.getenv("PATH").split(":"))
                .map(path -> Path.of(path, "nginx"))
                .filter(Files::isExecutable)
                .findFirst()
                .map(program -> Tool.run(program.toString(), List.of("-v")).output())
                .filter(Nginx::canServe)
                .isPresent();
        var needed = "nginx 1.22 or later is needed, and not 1.25.1 or 1.25.2: these crash with HTTP/2 without TLS";
        if (!there && "true".equals(System.getenv("CI"))) {
            throw new AssertionError(needed);
        }
        if (!there) {
            System.err.println("SKIPPED: nginx in front. " + needed);
        }
        return there;
    }

    /** @param version the output of {@code nginx -v} */
    static boolean canServe(String version) {
        return !version.matches("(?s).*nginx/(0|1\\.[0-9]|1\\.1[0-9]|1\\.2[01]|1\\.25\\.[12])(?![0-9]).*");
    }

    /** Starts nginx in front of the given nodes. There may be up to five. */
    public static Nginx start(List<Ports> nodes) {
        return start(nodes, Map.of());
    }

    /** @param changes replacements for nginx.conf values that are too slow for a test; each must occur in the file */
    static Nginx start(List<Ports> nodes, Map<String, String> changes) {
        try {
            var folder = Files.createTempDirectory("nginx");
            var ports = FreePorts.take(2);
            configure(Path.of(""), folder, nodes, ports, changes);
            return launch(folder, ports, composeCommand(folder));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Starts another nginx in front of this one, with the default settings, as a university's own proxy has them. */
    public Nginx startOuterProxy() throws IOException {
        var outer = Files.createTempDirectory("nginx");
        int port = FreePorts.take(1).getFirst();
        Files.writeString(outer.resolve("nginx.conf"), """
                daemon off;
                pid nginx.pid;
                events {}
                http {
                    access_log off;
                    client_body_temp_path body;
                    proxy_temp_path proxy;
                    fastcgi_temp_path fastcgi;
                    uwsgi_temp_path uwsgi;
                    scgi_temp_path scgi;
                    server {
                        listen 127.0.0.1:%d;
                        location / {
                            proxy_set_header Host $http_host;
                            # The default is one memory page, which is larger on some processors.
                            proxy_buffer_size 4k;
                            proxy_pass http://127.0.0.1:%d;
                        }
                    }
                }
                """.formatted(port, httpPort()));
        var command = List.of("nginx", "-e", "stderr", "-p", outer.toString(), "-c", "nginx.conf");
        return launch(outer, List.of(port, port), command);
    }

    /**
     * Starts nginx as compose does with FRONT_LISTEN=tls, in front of one to five nodes. It also serves the folder
     * {@link #files} at /files/.
     *
     * @param home the checkout whose configuration is used
     * @param keys a folder with node.crt and node.key
     */
    public static Nginx startWithTls(Path home, List<Ports> nodes, Path keys) throws IOException {
        var folder = Files.createTempDirectory("nginx");
        var ports = FreePorts.take(2);
        configure(home, folder, nodes, ports, Map.of());
        var front = Files.createDirectory(folder.resolve("front"));
        Files.copy(keys.resolve("node.crt"), front.resolve("front.crt"));
        Files.copy(keys.resolve("node.key"), front.resolve("front.key"));
        Files.createDirectory(folder.resolve("files"));
        Files.writeString(
                folder.resolve("dlsms/listen-http.conf"),
                Files.readString(folder.resolve("dlsms/tls-http.conf")) + "location /files/ { root .; }\n");
        return launch(folder, ports, composeCommand(folder));
    }

    /**
     * Starts nginx with the package's script, which uses TLS on both sides. Only the listen addresses and certbot's
     * folder, {@link #files}, are changed.
     *
     * @param keys a node's key folder, issued for localhost
     * @param settings lines of dlsms.conf
     */
    static Nginx startPackaged(Path keys, List<String> settings) throws IOException {
        return startPackaged(keys, settings, Map.of());
    }

    /** @param changes further replacements in the script */
    static Nginx startPackaged(Path keys, List<String> settings, Map<String, String> changes) throws IOException {
        var folder = Files.createTempDirectory("nginx");
        var ports = FreePorts.take(3);
        var script = Files.createDirectories(folder.resolve("package/bin")).resolve("front");
        var onLoopback = Map.of(
                "listen $*",
                "listen 127.0.0.1:$*",
                "listen [::]:",
                "listen [::1]:",
                "listen 9443 ",
                "listen " + ports.get(0) + " ",
                "listen 443 ",
                "listen " + ports.get(1) + " ",
                "sockets 80)",
                "sockets " + ports.get(2) + ")",
                "/var/www/html",
                folder.resolve("files").toString());
        Files.writeString(script, changed(changed(Files.readString(Path.of("package/front")), onLoopback), changes));
        Files.copy(Path.of("nginx.conf"), folder.resolve("package/nginx.conf"));
        for (var name : List.of("ca.crt", "node.crt", "node.key")) {
            Files.copy(keys.resolve(name), folder.resolve(name));
        }
        var command = new ArrayList<>(
                List.of("env", "RUNTIME_DIRECTORY=" + folder, "DLSMS_TLS=" + folder, "FRONT_NAME=localhost"));
        command.addAll(settings);
        command.addAll(List.of("bash", script.toString()));
        return launch(folder, ports, command);
    }

    private static Nginx launch(Path folder, List<Integer> ports, List<String> command) throws IOException {
        Tier.requireSlowTier("nginx");
        var log = Files.createFile(folder.resolve("log"));
        try (var files = Files.walk(folder)) {
            for (var each : files.toList()) {
                Files.setPosixFilePermissions(each, PosixFilePermissions.fromString("rwxrwxrwx"));
            }
        }
        var process = new ProcessBuilder(withoutRoot(command))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start();
        var nginx = new Nginx(folder, ports, process);
        nginx.awaitReady();
        return nginx;
    }

    private static void configure(
            Path home, Path folder, List<Ports> nodes, List<Integer> ports, Map<String, String> changes)
            throws IOException {
        Files.writeString(folder.resolve("nginx.conf"), changed(Files.readString(home.resolve("nginx.conf")), changes));
        var compose = ComposeFile.read(Map.of());
        var here = Files.createDirectory(folder.resolve("dlsms"));
        try (var files = Files.list(home.resolve("compose/nginx"))) {
            for (var file : files.toList()) {
                var text = Files.readString(file)
                        .replace("listen 9090", "listen 127.0.0.1:" + ports.get(0))
                        .replace("listen 8080", "listen 127.0.0.1:" + ports.get(1));
                for (int i = 0; i < nodes.size(); i++) {
                    var address = compose.nodes().get(i).address("cluster");
                    text = text.replace(
                                    address + ":9090",
                                    "127.0.0.1:" + nodes.get(i).grpc())
                            .replace(
                                    address + ":8080",
                                    "127.0.0.1:" + nodes.get(i).http());
                }
                // Drops compose's remaining nodes if there are fewer than five.
                text = text.replaceAll("(?m)^server (?!127\\.0\\.0\\.1:).*\n", "");
                Files.writeString(here.resolve(file.getFileName()), text);
            }
        }
    }

    private static String changed(String text, Map<String, String> changes) {
        var result = text;
        for (var change : changes.entrySet()) {
            if (!result.contains(change.getKey())) {
                throw new IllegalStateException("nginx.conf doesn't say '" + change.getKey() + "'");
            }
            result = result.replace(change.getKey(), change.getValue());
        }
        return result;
    }

    private static List<String> composeCommand(Path folder) {
        return ComposeFile.read(Map.of()).services().get("nginx").words("entrypoint").stream()
                .map(word -> word.replace("/etc/nginx", folder.toString()).replaceAll("^/tmp$", folder.toString()))
                .toList();
    }

    // The package's service doesn't run nginx as root either.
    private static List<String> withoutRoot(List<String> words) {
        var command = new ArrayList<String>();
        if (System.getProperty("user.name").equals("root")) {
            command.addAll(List.of("setpriv", "--reuid", NOBODY, "--regid", NOBODY, "--clear-groups"));
        }
        command.addAll(words);
        return command;
    }

    private void awaitReady() {
        try {
            await("nginx listens").atMost(STARTS_WITHIN).until(() -> {
                if (!process.isAlive()) {
                    throw new IllegalStateException("nginx ended:\n" + log());
                }
                return isOpen(grpcPort()) && isOpen(httpPort());
            });
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    static boolean isOpen(int port) {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return socket.isConnected();
        } catch (IOException e) {
            return false;
        }
    }

    public int grpcPort() {
        return ports.get(0);
    }

    public int httpPort() {
        return ports.get(1);
    }

    /** Returns the port that stands for port 80 after {@link #startPackaged}. */
    int redirectPort() {
        return ports.get(2);
    }

    public long pid() {
        return process.pid();
    }

    /** Returns the folder that is served after {@link #startWithTls}. */
    public Path files() {
        return folder.resolve("files");
    }

    /** Returns the stdout and stderr of nginx. */
    public String log() {
        try {
            return Files.readString(folder.resolve("log"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void end(Process process) {
        // The package's script leaves a child that watches the certificates.
        var children = process.descendants().toList();
        process.destroy();
        try {
            if (!process.waitFor(ENDS_WITHIN.toSeconds(), TimeUnit.SECONDS)) {
                process.destroyForcibly();
            }
            children.forEach(ProcessHandle::destroyForcibly);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        end(process);
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
            RealCluster.deleteContents(folder);
            Files.deleteIfExists(folder);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
