package dlsms.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dlsms.core.model.Policy;
import dlsms.core.model.state.LibraryState;
import dlsms.core.storage.LibraryStore;
import dlsms.core.storage.RocksDatabase;
import dlsms.core.storage.RocksLogStore;
import dlsms.engine.raft.LogEntry;
import dlsms.engine.raft.LogPosition;
import dlsms.engine.raft.NodeId;
import dlsms.process.FreePorts;
import dlsms.process.Tool;
import dlsms.server.exit.ExitCode;
import dlsms.server.exit.FatalCondition;
import dlsms.server.tools.DataTools;
import dlsms.tier.Tier;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks with real processes that each fatal error has its own exit code and a one-line message. */
@Tier.Release
class ExitCodesIT {

    private static final Duration ENDS_WITHIN = Duration.ofSeconds(180);

    @TempDir
    private static Path killed;

    @TempDir
    private Path folder;

    private final List<Process> started = new ArrayList<>();
    private ServerSocket taken;

    @BeforeEach
    void takeAPort() throws IOException {
        taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    }

    @AfterEach
    void endAll() throws IOException {
        taken.close();
        started.forEach(Process::destroyForcibly);
    }

    @Test
    void exitsWithCode2OnAnUnknownOption() throws Exception {
        assertEnds(node("--id", "n1", "--no-such-option"), ExitCode.USAGE, "--no-such-option");
    }

    @Test
    void exitsWithCode3IfAnyPortIsInUse() throws Exception {
        String port = Integer.toString(taken.getLocalPort());
        String data = folder.resolve("data").toString();
        String[] all = {"--id", "n1", "--data", data};
        String expected = "127.0.0.1:" + port + " is in use by another process";

        assertEnds(
                node(all, "--grpc-port", port, "--http-port", "0"), ExitCode.PORT_IN_USE, expected + " (--grpc-port)");
        assertEnds(
                node(all, "--grpc-port", "0", "--http-port", port), ExitCode.PORT_IN_USE, expected + " (--http-port)");
        assertEnds(
                node(all, "--grpc-port", "0", "--http-port", "0", "--peers", "n1@127.0.0.1:" + port),
                ExitCode.PORT_IN_USE,
                expected + " (--peers)");
    }

    @Test
    void exitsWithCode2OnAnUnknownHost() throws Exception {
        assertEnds(
                node("--id", "n1", "--data", folder.resolve("data").toString(), "--bind", "no.such.host.invalid"),
                ExitCode.USAGE,
                "unknown host");
    }

    @Test
    void exitCodeIs4ForAFolderInUse5ForAnotherNodesFolderAnd0OnASignal() throws Exception {
        Path data = folder.resolve("data");
        Process first = awaitReady(freeNode("n1", data));

        assertEnds(freeNode("n1", data), ExitCode.DATA_LOCKED, data.toString());

        first.destroy();
        assertEnds(first, ExitCode.OK, "event=stopped");
        assertThat(Files.readAllLines(folder.resolve("out0")))
                .hasSize(1)
                .first()
                .asString()
                .startsWith("READY node=n1 ");

        assertEnds(freeNode("n2", data), ExitCode.DATA_OF_ANOTHER, "belongs to node n1");
    }

    @Test
    void exitsWithCode5IfTheFolderBelongsToAnotherCluster() throws Exception {
        Path data = dataOfAKilledNode();

        String peers =
                "n1@127.0.0.1:%d,n2@127.0.0.1:%d".formatted(FreePorts.take(2).toArray());
        assertEnds(member("n1", data, peers), ExitCode.DATA_OF_ANOTHER, "belongs to cluster");
    }

    @Test
    void exitsWithCode6IfDataIsCorrupt() throws Exception {
        Path data = dataOfAKilledNode();

        for (Path file : journals(data)) {
            damage(file);
        }

        assertEnds(freeNode("n1", data), ExitCode.DATA_UNREADABLE, data.toString());
    }

    @Test
    void exitsWithCode7IfTheDiskIsUnwritable() throws Exception {
        Path file = Files.writeString(folder.resolve("file"), "no folder");

        assertEnds(freeNode("n1", file.resolve("data")), ExitCode.DISK_FAILED, file.toString());
    }

    @Test
    void exitsWithCode13AndKeepsTheDataIfAnEntryIsFromANewerRelease() throws Exception {
        Path data = dataOfAKilledNode();

        appendOfALaterRelease(data);

        for (int start = 0; start < 2; start++) {
            assertEnds(freeNode("n1", data), ExitCode.NODE_TOO_OLD, "this node is older than the cluster: upgrade it");
        }
        assertThatThrownBy(() -> DataTools.verify(data))
                .isInstanceOfSatisfying(
                        FatalCondition.class, why -> assertThat(why.exitCode()).isEqualTo(ExitCode.NODE_TOO_OLD))
                .hasMessageContaining("upgrade it");
    }

    /** Returns a new copy of the data folder of a single node n1 that was killed. */
    private Path dataOfAKilledNode() throws Exception {
        Path original = killed.resolve("data");
        if (!Files.exists(original)) {
            Process node = awaitReady(freeNode("n1", original));
            await().atMost(ENDS_WITHIN).until(() -> Files.exists(original.resolve("operator-token")));
            node.destroyForcibly().waitFor();
        }
        Path copy = folder.resolve("data");
        assertThat(Tool.run("/bin/cp", List.of("-a", original.toString(), copy.toString()))
                        .exitCode())
                .isZero();
        return copy;
    }

    /** Appends a command that this version does not know to the log. */
    private static void appendOfALaterRelease(Path data) {
        try (var database = new RocksDatabase(data, new NodeId("n1"))) {
            var log = new RocksLogStore(database);
            var applied = new LibraryStore(database).load(new LibraryState(Policy.DEFAULT));
            var restored = log.restore(applied.position().index(), 1 << 20, 1_000);
            var last = restored.suffix().getLast();
            byte[] unknown = {0x12, 0x00, (byte) 0xF2, 0x3F, 0x00}; // an actor, and field 1,022
            var position = new LogPosition(last.term(), last.index() + 1);
            log.append(
                    Optional.empty(),
                    List.of(LogEntry.chained(
                            last.chain(), position, LogEntry.Kind.COMMAND, last.stampMicros(), unknown)));
        }
    }

    private static List<Path> journals(Path data) throws IOException {
        try (Stream<Path> files = Files.walk(data)) {
            return files.filter(file -> file.toString().endsWith(".log")).toList();
        }
    }

    // Corrupts the first half of the journal. A torn end can result from a crash and does not count as corruption.
    private static void damage(Path journal) throws IOException {
        try (var file = new RandomAccessFile(journal.toFile(), "rw")) {
            file.seek(file.length() / 4);
            int old = file.read();
            file.seek(file.length() / 4);
            file.write(old ^ 0x55);
        }
    }

    private Process member(String id, Path data, String peers) throws IOException {
        String[] free = {"--grpc-port", "0", "--http-port", "0", "--peers", peers};
        return node(free, "--id", id, "--data", data.toString());
    }

    private Process freeNode(String id, Path data) throws IOException {
        return node("--id", id, "--data", data.toString(), "--grpc-port", "0", "--http-port", "0");
    }

    private Process node(String[] options, String... more) throws IOException {
        return node(Stream.concat(Stream.of(options), Stream.of(more)).toArray(String[]::new));
    }

    private Process node(String... options) throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Path.of("bin", "dlsms-node").toAbsolutePath().toString());
        command.addAll(List.of(options));
        var builder = new ProcessBuilder(command)
                .redirectOutput(folder.resolve("out" + started.size()).toFile())
                .redirectError(folder.resolve("err" + started.size()).toFile());
        Process process = builder.start();
        started.add(process);
        return process;
    }

    private Process awaitReady(Process process) {
        Path out = folder.resolve("out" + started.indexOf(process));
        await().atMost(ENDS_WITHIN).until(() -> Files.readString(out).startsWith("READY"));
        return process;
    }

    private void assertEnds(Process process, ExitCode exitCode, String text) throws Exception {
        assertThat(process.waitFor(ENDS_WITHIN.toSeconds(), TimeUnit.SECONDS)).isTrue();
        List<String> lines = Files.readAllLines(folder.resolve("err" + started.indexOf(process)));
        assertThat(process.exitValue()).as(String.join("\n", lines)).isEqualTo(exitCode.number());
        assertThat(lines).anyMatch(line -> line.contains(text));
        assertThat(lines).as("no stack trace").noneMatch(line -> line.startsWith("\tat "));
    }
}
