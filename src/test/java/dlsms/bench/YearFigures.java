package dlsms.bench;

import dlsms.core.backup.Backup;
import dlsms.core.storage.RocksDatabase;
import dlsms.core.storage.RocksSnapshots;
import dlsms.engine.port.SnapshotReader;
import dlsms.engine.port.SnapshotStaging;
import dlsms.engine.raft.NodeId;
import dlsms.process.NodeEnvironment;
import dlsms.process.RealNode;
import java.io.FileOutputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A library's resource usage at the end of a year.
 *
 * @param heapBytes the heap used by the state machine
 * @param node the resident memory of a real node when it is ready, and the time until then
 */
record YearFigures(int year, Counts counts, long heapBytes, long diskBytes, Cost snapshot, Cost backup, Cost node) {

    static final String HEADING = """
            | year | students so far | reservations so far | accounts | waitlist | heap of the state | disk | snapshot \
            | backup | node: memory, start |
            |---|---|---|---|---|---|---|---|---|---|""";

    record Counts(int enrolled, int studying, long reservations, int accounts, int waitlist) {}

    record Cost(long bytes, double seconds) {

        static Cost since(long beginNanos, long bytes) {
            return new Cost(bytes, (System.nanoTime() - beginNanos) / 1e9);
        }

        @Override
        public String toString() {
            return String.format(Locale.ROOT, "%s, %.2f s", mebibytes(bytes), seconds);
        }
    }

    /**
     * Takes the measurements and leaves {@code fed} closed.
     *
     * @param isLast whether this is the last year; otherwise the node starts on a copy, because it modifies the data
     */
    static YearFigures measure(int year, University university, StandaloneMachine fed, Path data, boolean isLast)
            throws IOException {
        Path scratch = Files.createTempDirectory(data.getParent(), "year-" + year + "-");
        var counts = new Counts(
                university.enrolled(),
                university.currentStudents(),
                university.reservations(),
                fed.machine().state().users().size(),
                fed.machine().state().waitlistSize());
        Cost snapshot = snapshot(fed.database(), scratch.resolve("receiver"));
        Cost backup = backup(fed.database(), scratch.resolve("backup"));
        long withState = heap();
        fed.close();
        long heapBytes = withState - heap();
        long diskBytes = size(data);
        Cost node = start(isLast ? data : copy(data, scratch.resolve("copy")), scratch);
        delete(scratch);
        return new YearFigures(year, counts, heapBytes, diskBytes, snapshot, backup, node);
    }

    /** Measures copying a snapshot into another database, as in a snapshot transfer but without the network. */
    private static Cost snapshot(RocksDatabase database, Path folder) throws IOException {
        try (var receiver = new RocksDatabase(Files.createDirectories(folder), new NodeId("n2"));
                SnapshotReader reader = new RocksSnapshots(database).open()) {
            long begin = System.nanoTime();
            SnapshotStaging staging = new RocksSnapshots(receiver).staging();
            long number = staging.begin(reader.meta());
            long bytes = 0;
            for (Optional<byte[]> chunk = reader.chunk(number); chunk.isPresent(); chunk = reader.chunk(++number)) {
                staging.write(number, chunk.get());
                bytes += chunk.get().length;
            }
            staging.complete(number);
            return Cost.since(begin, bytes);
        }
    }

    private static Cost backup(RocksDatabase database, Path file) throws IOException {
        long begin = System.nanoTime();
        try (Backup backup = Backup.open(database, InstantSource.system());
                var out = new FileOutputStream(file.toFile())) {
            for (Optional<byte[]> piece = backup.nextPiece(); piece.isPresent(); piece = backup.nextPiece()) {
                out.write(piece.get());
            }
            out.getFD().sync();
        }
        return Cost.since(begin, Files.size(file));
    }

    /** Measures the live heap. The serial collector removes all garbage only in every fourth full collection. */
    private static long heap() {
        long least = Long.MAX_VALUE;
        for (int collection = 0; collection < 4; collection++) {
            System.gc();
            least = Math.min(
                    least,
                    ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed());
        }
        return least;
    }

    private static Cost start(Path data, Path logs) {
        String id = StandaloneMachine.SELF.value();
        List<String> command = List.of(
                Path.of("bin/dlsms-node").toAbsolutePath().toString(),
                "--id",
                id,
                "--data",
                data.toString(),
                "--grpc-port",
                "0",
                "--http-port",
                "0");
        var node = new RealNode(
                new RealNode.NodePlan(id, NodeEnvironment.onLoopback(logs), new RealNode.Ports(0, 0, 0), command));
        long begin = System.nanoTime();
        node.launch();
        try {
            node.awaitReady();
            return Cost.since(begin, (long) ProcFs.rssBytes(node.pid()));
        } finally {
            node.terminate();
        }
    }

    private static List<Path> tree(Path folder) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.toList();
        }
    }

    private static long size(Path folder) throws IOException {
        return tree(folder).stream()
                .filter(Files::isRegularFile)
                .mapToLong(file -> file.toFile().length())
                .sum();
    }

    private static Path copy(Path folder, Path to) throws IOException {
        for (Path each : tree(folder)) {
            Files.copy(each, to.resolve(folder.relativize(each)));
        }
        return to;
    }

    static void delete(Path folder) throws IOException {
        for (Path each : tree(folder).reversed()) {
            Files.delete(each);
        }
    }

    private static String mebibytes(long bytes) {
        return String.format(Locale.ROOT, "%,.1f MiB", bytes / (double) (1 << 20));
    }

    /** Returns the figures as a Markdown table row. */
    String row() {
        return String.format(
                Locale.ROOT,
                "| %d | %,d | %,d | %,d | %,d | %s | %s | %s | %s | %s |",
                year,
                counts.enrolled(),
                counts.reservations(),
                counts.accounts(),
                counts.waitlist(),
                mebibytes(heapBytes),
                mebibytes(diskBytes),
                snapshot,
                backup,
                node);
    }
}
