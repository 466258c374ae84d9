package dlsms.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.process.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

/** Debian's tinyproxy on loopback. It requires the password of the user "seats". */
public final class CampusProxy implements AutoCloseable {

    public static final String PASSWORD = UUID.randomUUID().toString();

    private static final Path PROGRAM = Path.of("/usr/bin/tinyproxy");

    public final int port = FreePorts.take(1).getFirst();

    private final Path log;
    private final ServerProcess server;

    public CampusProxy(Path folder) throws IOException {
        log = folder.resolve("proxy.log");
        Path settings = Files.writeString(folder.resolve("tinyproxy.conf"), """
                Listen 127.0.0.1
                Port %d
                Timeout 60
                LogLevel Info
                BasicAuth seats %s
                """.formatted(port, PASSWORD));
        server = ServerProcess.start(List.of(PROGRAM.toString(), "-d", "-c", settings.toString()), log);
        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> assertThat(log()).contains("Accepting connections"));
    }

    /** Returns whether the program is installed. Always true on CI, so that tests fail there. */
    public static boolean isThere() {
        return "true".equals(System.getenv("CI")) || Files.isExecutable(PROGRAM);
    }

    /** Returns the log, which has the first line of each request. */
    public String log() throws IOException {
        return Files.readString(log);
    }

    @Override
    public void close() {
        server.stopWith("KILL");
    }
}
