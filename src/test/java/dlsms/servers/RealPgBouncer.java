package dlsms.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dlsms.process.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A PgBouncer on loopback that passes each transaction to the next server connection in turn. */
public final class RealPgBouncer implements AutoCloseable {

    /** The folder into which bin/check unpacks PgBouncer. Installing Debian's package would start a service. */
    private static final Path FILES = Path.of("target/tools/pgbouncer/usr").toAbsolutePath();

    private static final String SETTINGS = """
            [databases]
            * = host=127.0.0.1 port=%d
            [pgbouncer]
            listen_addr = 127.0.0.1
            listen_port = %d
            unix_socket_dir =
            pool_mode = transaction
            server_round_robin = 1
            auth_type = trust
            auth_file = %s
            """;

    private final int port = FreePorts.take(1).getFirst();
    private final ServerProcess process;

    /** Starts PgBouncer before a server that trusts the user. Skips the test if there is no PgBouncer. */
    public RealPgBouncer(Path folder, int serverPort, String user) throws IOException {
        Path program = FILES.resolve("sbin/pgbouncer");
        assumeTrue(Files.isExecutable(program), "no pgbouncer here");
        Path users = Files.writeString(folder.resolve("users"), "\"" + user + "\" \"\"\n");
        Path settings = Files.writeString(folder.resolve("pgbouncer.ini"), SETTINGS.formatted(serverPort, port, users));
        Path log = folder.resolve("pgbouncer.log");
        Unprivileged.giveOwnership(folder);
        var command = new ArrayList<>(Unprivileged.prefix());
        command.addAll(List.of(program.toString(), settings.toString()));
        String libraries = FILES + "/lib/x86_64-linux-gnu:" + FILES + "/lib/aarch64-linux-gnu";
        process = ServerProcess.start(command, Map.of("LD_LIBRARY_PATH", libraries), log);
        await("PgBouncer listens")
                .atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(log).content().contains("process up"));
    }

    public int port() {
        return port;
    }

    @Override
    public void close() {
        process.kill();
    }
}
