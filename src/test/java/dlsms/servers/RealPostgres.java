package dlsms.servers;

import static org.awaitility.Awaitility.await;

import dlsms.process.FreePorts;
import dlsms.process.RealCluster;
import dlsms.process.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A private PostgreSQL server on loopback, with one database and an unprivileged role that owns it. {@link #close}
 * deletes its data under target/process but keeps its log. Not thread-safe.
 */
public final class RealPostgres implements AutoCloseable {
    private static final Duration STARTUP_TIMEOUT = Duration.ofSeconds(90);
    private static final Duration REPLAY_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
    private static final int VALIDATION_TIMEOUT_SECONDS = 5;
    private static final String DATABASE = "dlsms";
    private static final String USER = "dlsms";
    private static final String PASSWORD = "of-the-tests";
    private static final String ADMIN = "postgres";

    private final Path folder;
    private final int port = FreePorts.take(1).getFirst();
    private final List<String> settings;
    private Optional<ServerProcess> process = Optional.empty();

    /** A cached connection for {@link #queryValue}, which tests call often. Connecting takes longer than the query. */
    private Optional<Connection> session = Optional.empty();

    private RealPostgres(Path folder, List<String> settings) {
        this.folder = folder;
        this.settings = settings;
    }

    /**
     * Creates and starts a server.
     *
     * @param settings NAME=VALUE pairs as in postgresql.conf
     */
    public static RealPostgres start(String name, String... settings) {
        return started(new RealPostgres(RealCluster.newFolder(name + "-postgres"), List.of(settings)));
    }

    /**
     * Creates and starts a server with TLS.
     *
     * @param keys a folder with node.crt and node.key; they are copied, because the server's user must own them
     */
    public static RealPostgres withKeys(String name, Path keys) throws IOException {
        Path folder = RealCluster.newFolder(name + "-postgres");
        for (String file : List.of("node.crt", "node.key")) {
            Files.copy(keys.resolve(file), folder.resolve(file), StandardCopyOption.COPY_ATTRIBUTES);
        }
        return started(new RealPostgres(
                folder,
                List.of(
                        "ssl=on",
                        "ssl_cert_file=" + folder.resolve("node.crt").toAbsolutePath(),
                        "ssl_key_file=" + folder.resolve("node.key").toAbsolutePath())));
    }

    private static RealPostgres started(RealPostgres postgres) {
        try {
            postgres.initialize();
            postgres.launch();
            postgres.executeAsAdmin(
                    "CREATE ROLE " + USER + " LOGIN PASSWORD '" + PASSWORD + "'",
                    "CREATE DATABASE " + DATABASE + " OWNER " + USER);
            return postgres;
        } catch (RuntimeException e) {
            postgres.close();
            throw e;
        }
    }

    /** Copies an empty data folder, because initdb takes much longer than that. */
    private void initialize() {
        var initdb = command("initdb");
        Path empty =
                Programs.unpackOnce("empty-" + Programs.postgres().getFileName(), parent -> initdb(initdb, parent));
        runOrFail(List.of("/bin/cp", "-a", empty.resolve("data").toString(), data().toString()));
    }

    private static void initdb(List<String> program, Path parent) throws IOException {
        var password = Files.writeString(parent.resolve("password"), PASSWORD);
        Unprivileged.giveOwnership(parent);
        var command = new ArrayList<>(program);
        command.addAll(List.of("-D", parent.resolve("data").toString(), "-U", ADMIN, "--pwfile=" + password));
        command.addAll(List.of("--auth=scram-sha-256", "--encoding=UTF8", "--locale=C"));
        command.addAll(List.of("--no-sync", "--no-instructions"));
        runOrFail(command);
    }

    private static void runOrFail(List<String> command) {
        var result = Tool.run(command.getFirst(), command.subList(1, command.size()));
        if (result.exitCode() != 0) {
            throw new IllegalStateException(command + ": " + result.output());
        }
    }

    private static List<String> command(String program) {
        var command = new ArrayList<>(Unprivileged.prefix());
        command.add(Programs.postgres().resolve("bin").resolve(program).toString());
        return command;
    }

    /** Starts the server and waits until it answers. */
    public void launch() {
        if (isRunning()) {
            throw new IllegalStateException("runs already");
        }
        Unprivileged.giveOwnership(folder);
        var command = command("postgres");
        command.addAll(List.of("-D", data().toString(), "-p", Integer.toString(port)));
        command.addAll(List.of("-h", "127.0.0.1", "-c", "unix_socket_directories="));
        // Keep enough WAL for a standby that is created later.
        command.addAll(List.of("-c", "wal_keep_size=1GB", "-c", "max_wal_size=1GB"));
        settings.forEach(each -> command.addAll(List.of("-c", each)));
        var started = ServerProcess.start(command, folder.resolve("postgres.log"));
        process = Optional.of(started);
        await("PostgreSQL answers")
                .atMost(STARTUP_TIMEOUT)
                .pollInterval(POLL_INTERVAL)
                .until(() -> isResponding(started));
    }

    private boolean isResponding(ServerProcess started) {
        if (!started.isRunning()) {
            throw new IllegalStateException("PostgreSQL ended:\n" + started.tail());
        }
        try (var connection = open(ADMIN, ADMIN)) {
            return connection.isValid(1);
        } catch (SQLException e) {
            return false;
        }
    }

    public boolean isRunning() {
        return process.map(ServerProcess::isRunning).orElse(false);
    }

    /** Stops the server with a fast shutdown: it closes all connections and keeps committed data. */
    public void stop() {
        process.ifPresent(running -> running.stopWith("INT"));
    }

    /** Kills all processes of the server with SIGKILL. */
    public void kill() {
        process.ifPresent(ServerProcess::kill);
    }

    /** Suspends the server and its backend processes until {@link #resume}. */
    public void pause() {
        process.ifPresent(running -> running.signalAll("STOP"));
    }

    public void resume() {
        process.ifPresent(running -> running.signalAll("CONT"));
    }

    public int port() {
        return port;
    }

    /** Returns the connection URI, including the password. */
    public String uri() {
        return uri(port);
    }

    /** Returns a URI that tries the given loopback ports in order, such as those of a relay or a standby. */
    public static String uri(int... ports) {
        var hosts = Arrays.stream(ports).mapToObj(each -> "127.0.0.1:" + each).collect(Collectors.joining(","));
        return "postgresql://" + USER + ":" + PASSWORD + "@" + hosts + "/" + DATABASE;
    }

    public String jdbcUrl() {
        return "jdbc:postgresql://127.0.0.1:" + port + "/" + DATABASE + "?user=" + USER + "&password=" + PASSWORD;
    }

    /** Connects as the owner of the database. */
    public Connection connect() throws SQLException {
        return open(DATABASE, USER);
    }

    private Connection open(String database, String user) throws SQLException {
        return DriverManager.getConnection(
                "jdbc:postgresql://127.0.0.1:" + port + "/" + database + "?connectTimeout=5&socketTimeout=60",
                user,
                PASSWORD);
    }

    /** Executes each statement separately, as the superuser. */
    public void executeAsAdmin(String... statements) {
        run(ADMIN, ADMIN, statements);
    }

    /** Executes each statement separately in the database, as its owner. */
    public void executeAsOwner(String... statements) {
        run(DATABASE, USER, statements);
    }

    private void run(String database, String user, String... statements) {
        try (var connection = open(database, user);
                var statement = connection.createStatement()) {
            for (var each : statements) {
                statement.execute(each);
            }
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Runs a query as the owner and returns its first value as text, or empty if there is no row or it is null. */
    public synchronized Optional<String> queryValue(String query) {
        try {
            if (session.isEmpty() || !session.orElseThrow().isValid(VALIDATION_TIMEOUT_SECONDS)) {
                session = Optional.of(connect()); // the server may have been restarted
            }
            return queryValue(session.orElseThrow(), query);
        } catch (SQLException e) {
            throw new IllegalStateException(query, e);
        }
    }

    private Optional<String> queryValueAsAdmin(String query) {
        try (var connection = open(ADMIN, ADMIN)) {
            return queryValue(connection, query);
        } catch (SQLException e) {
            throw new IllegalStateException(query, e);
        }
    }

    private static Optional<String> queryValue(Connection connection, String query) throws SQLException {
        try (var statement = connection.createStatement();
                var rows = statement.executeQuery(query)) {
            return rows.next() ? Optional.ofNullable(rows.getString(1)) : Optional.empty();
        }
    }

    /**
     * Creates a streaming hot standby from a base backup of this running server.
     *
     * @param upstream the port to replicate from: this server's, or that of a relay in front of it
     */
    public RealPostgres standby(int upstream) {
        var standby = new RealPostgres(RealCluster.newFolder("standby-postgres"), settings);
        try {
            new BaseBackup(data(), standby.data()).take(open(ADMIN, ADMIN));
            Files.createFile(standby.data().resolve("standby.signal"));
            Files.writeString(
                    standby.data().resolve("postgresql.auto.conf"),
                    "primary_conninfo = 'host=127.0.0.1 port=%d user=%s password=%s'%n"
                            .formatted(upstream, ADMIN, PASSWORD));
            standby.launch();
            awaitReplayed(standby);
            return standby;
        } catch (IOException | SQLException | RuntimeException e) {
            standby.close();
            throw new IllegalStateException(e);
        }
    }

    /** Waits until the standby has replayed everything that this server has written so far. */
    public void awaitReplayed(RealPostgres standby) {
        var written = queryValueAsAdmin("SELECT pg_current_wal_lsn()").orElseThrow();
        await("the standby has replayed " + written)
                .atMost(REPLAY_TIMEOUT)
                .pollInterval(POLL_INTERVAL)
                .until(() -> standby.queryValueAsAdmin("SELECT pg_last_wal_replay_lsn() >= '" + written + "'")
                        .equals(Optional.of("t")));
    }

    /** Promotes this standby to primary. */
    public void promote() {
        executeAsAdmin("SELECT pg_promote(true, 60)");
    }

    private Path data() {
        return folder.resolve("data");
    }

    @Override
    public synchronized void close() {
        kill();
        session.ifPresent(RealPostgres::closeQuietly);
        RealCluster.deleteContents(data());
    }

    private static void closeQuietly(Connection session) {
        try {
            session.close();
        } catch (SQLException e) {
            // The server has already stopped.
        }
    }
}
