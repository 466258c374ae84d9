package dlsms.core.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dlsms.core.codec.RecordCodec;
import dlsms.core.codec.ReservationCodec;
import dlsms.core.hours.Hours;
import dlsms.core.model.BookingRules;
import dlsms.core.model.OpeningHours;
import dlsms.core.model.Picture;
import dlsms.core.model.PlaceDetails;
import dlsms.core.model.Scope;
import dlsms.core.model.StateRecord;
import dlsms.core.model.state.PinnedState;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.LendingFixture;
import dlsms.engine.port.SnapshotReader;
import dlsms.engine.raft.HardState;
import dlsms.engine.raft.LogEntry;
import dlsms.engine.raft.NodeId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that verification reports each problem with its column family and key, and modifies nothing. */
class FolderVerificationTest {

    private static final int ENTRIES = 30;

    @TempDir
    Path temporary;

    private Path folder;

    @BeforeEach
    void fill() {
        folder = temporary.resolve("n1");
        try (var filled = FilledDatabase.made(folder, "n1")) {
            filled.fill(ENTRIES - 1, 50);
            filled.log.compact(5);
        }
    }

    private FolderVerification.Report report() {
        return FolderVerification.verify(folder);
    }

    private static SortedMap<String, Integer> files(Path folder) throws IOException {
        var files = new TreeMap<String, Integer>();
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                files.put(folder.relativize(file).toString(), Arrays.hashCode(Files.readAllBytes(file)));
            }
        }
        return files;
    }

    @Test
    void verifyingAHealthyFolderReportsCountsAndChangesNothing() throws IOException {
        var before = files(folder);
        var report = report();
        assertThat(report.problems()).isEmpty();
        assertThat(report.isHealthy()).isTrue();
        assertThat(report.counts())
                .containsEntry("log.base", 5L)
                .containsEntry("log.entries", ENTRIES - 5L)
                .containsEntry("log.last", (long) ENTRIES)
                .containsEntry("applied", (long) ENTRIES)
                .containsEntry("records.users", (long) ENTRIES)
                .containsEntry("records.live", (long) ENTRIES)
                .containsEntry("records.past", 2L * ENTRIES)
                .containsEntry("records.requests", (long) ENTRIES);
        assertThat(report.lines()).contains("log.last 30");
        assertThat(files(folder)).isEqualTo(before);
    }

    @Test
    void lockedOrMissingFolderIsRefused() {
        try (var open = new FilledDatabase(folder, "n1")) {
            assertThatThrownBy(this::report).isInstanceOf(DataFolderLockedException.class);
            assertThat(open.database.disk()).isPositive();
        }
        Path nowhere = temporary.resolve("nowhere");
        assertThatThrownBy(() -> FolderVerification.verify(nowhere)).isInstanceOf(WrongDataFolderException.class);
        assertThat(nowhere).doesNotExist();
    }

    private void change(BiConsumer<RocksDatabase, RocksBatch> change) {
        try (var database = new RocksDatabase(folder, new NodeId("n1"))) {
            RocksBatch batch = database.batch();
            change.accept(database, batch);
            database.writeSynced(batch);
        }
    }

    private void assertFound(String where, byte[] key, String what) {
        var report = report();
        assertThat(report.isHealthy()).isFalse();
        assertThat(report.problems()).anySatisfy(problem -> {
            assertThat(problem.location()).isEqualTo(where);
            assertThat(problem.key()).isEqualTo(HexFormat.of().formatHex(key));
            assertThat(problem.description()).contains(what);
        });
        assertThat(report.lines()).anyMatch(line -> line.startsWith("PROBLEM " + where));
    }

    private void delete(ColumnFamily family, byte[] key) {
        change((database, batch) -> batch.delete(family, key));
    }

    @Test
    void missingLogEntryIsReported() {
        delete(ColumnFamily.LOG, BigEndianKeys.ofIndex(12));
        assertFound("log", BigEndianKeys.ofIndex(13), "log entries 12 to 12 are missing");
    }

    @Test
    void brokenHashChainIsReported() {
        change((database, batch) -> {
            byte[] key = BigEndianKeys.ofIndex(12);
            LogEntry old =
                    LogRecord.decode(key, database.get(ColumnFamily.LOG, key).orElseThrow());
            LogEntry foreign = LogEntry.chained(7, old.position(), old.kind(), old.stampMicros(), old.command());
            LogRecord.put(batch, foreign);
        });
        assertFound("log", BigEndianKeys.ofIndex(12), "does not follow");
        assertFound("log", BigEndianKeys.ofIndex(13), "does not follow");
        assertThat(report().problemsFound()).isEqualTo(2);
    }

    @Test
    void flippedBitIsReportedInEachColumnFamily() {
        for (ColumnFamily family : List.of(
                ColumnFamily.LOG, ColumnFamily.USERS, ColumnFamily.SEATS, ColumnFamily.LIVE, ColumnFamily.EVENTS)) {
            change((database, batch) -> {
                try (Cursor cursor = database.cursor(family).seekToFirst()) {
                    byte[] record = cursor.value();
                    record[record.length - 1] ^= 1;
                    batch.put(family, cursor.key(), record);
                }
            });
        }
        var report = report();
        assertThat(report.problems().stream().map(FolderVerification.Problem::location))
                .contains("log", "users", "seats", "live", "events");
        assertThat(report.lines()).anyMatch(line -> line.contains("the checksum does not match"));
    }

    @Test
    void missingUserOrSeatIsReported() {
        delete(ColumnFamily.USERS, BigEndianKeys.ofNumber(1));
        assertFound("live", BigEndianKeys.ofNumber(3), "user 1 is missing");
        delete(ColumnFamily.SEATS, BigEndianKeys.ofNumber(1));
        delete(ColumnFamily.USERS, BigEndianKeys.ofNumber(9));
        assertFound("waitlist", BigEndianKeys.ofNumber(9), "user 9 is missing");
    }

    @Test
    void danglingHistoryRecordIsReported() {
        byte[] byNumber = PastRecords.idKey(new ReservationId(8));
        byte[] byUser = PastRecords.userKey(new UserId(1), new ReservationId(8));
        delete(ColumnFamily.PAST, byNumber);
        assertFound("past", byUser, "not found by its number");
        byte[] other = PastRecords.idKey(new ReservationId(10));
        delete(ColumnFamily.PAST, PastRecords.userKey(new UserId(1), new ReservationId(10)));
        assertFound("past", other, "the reservation of this number is missing");
    }

    @Test
    void outboxSizeMismatchIsReported() {
        delete(ColumnFamily.EVENTS, BigEndianKeys.ofIndex(17));
        assertFound("meta", MetaKey.OUTBOX, "the outbox is said to be");
    }

    @Test
    void overlappingReservationsAreReported() {
        change((database, batch) -> {
            var twice = LibraryRecordsContract.reservation(5);
            byte[] key = BigEndianKeys.ofNumber(4);
            batch.put(
                    ColumnFamily.LIVE,
                    key,
                    ReservationCodec.encode(twice).toBuilder().setId(4).build());
        });
        assertFound("live", BigEndianKeys.ofNumber(5), "");
    }

    @Test
    void stateAheadOfTheLogIsReported() {
        change((database, batch) ->
                batch.deleteRange(ColumnFamily.LOG, BigEndianKeys.ofIndex(20), BigEndianKeys.ofIndex(99)));
        assertThat(report().lines()).anyMatch(line -> line.contains("the state has applied entry 30"));
    }

    @Test
    void missingTermIsReported() {
        change((database, batch) ->
                batch.put(ColumnFamily.META, MetaKey.HARD_STATE, MetaRecords.encode(HardState.INITIAL)));
        assertThat(report().lines()).anyMatch(line -> line.contains("newest term seen is 0"));
        delete(ColumnFamily.META, MetaKey.term(1));
        assertThat(report().lines()).anyMatch(line -> line.contains("does not fit its terms"));
    }

    @Test
    void unknownRecordIsReported() {
        byte[] key = "what".getBytes(StandardCharsets.US_ASCII);
        change((database, batch) -> batch.put(ColumnFamily.META, key, Frame.wrap(key, new byte[3])));
        assertFound("meta", key, "nobody knows");
    }

    @Test
    void everyRecordKindIsRecognized() {
        List<StateRecord> ofPlaces = List.of(
                new BookingRules(1, Scope.ALL, new TreeMap<>()),
                new OpeningHours(1, Scope.ALL, Optional.empty(), new Hours(new TreeMap<>(), new TreeMap<>())),
                new PlaceDetails(
                        1,
                        new Scope("Main", ""),
                        "New",
                        "",
                        "",
                        List.of(),
                        new TreeMap<>(),
                        Optional.empty(),
                        new TreeMap<>(),
                        Picture.NONE));
        List<StateRecord> records = new ArrayList<>(ofPlaces);
        LendingFixture.lockerRecords().forEach(records::add);
        records.addAll(PinnedState.levelThreeRecords());
        assertThat(records.stream().map(RecordKind::of))
                .as("one of each that lies beside the single records")
                .containsAll(RecordKind.ALL.stream()
                        .filter(kind -> kind.family() == ColumnFamily.META)
                        .toList());
        change((database, batch) -> records.forEach(record -> {
            byte[] key = RecordKind.of(record).key(record.number());
            batch.put(
                    ColumnFamily.META,
                    key,
                    Frame.wrap(key, RecordCodec.encode(record).toByteArray()));
        }));
        assertThat(report().problems()).isEmpty();
    }

    @Test
    void damagedTableOrJournalIsReported() throws IOException {
        Path journal = Folders.journal(folder);
        Path copy = Folders.copy(folder, temporary.resolve("copy"));
        Folders.flip(Folders.journal(copy), (int) Files.size(journal) / 2, 1);
        assertThat(FolderVerification.verify(copy).lines()).anyMatch(line -> line.contains("is damaged at byte"));
        try (var database = new RocksDatabase(folder, new NodeId("n1"))) {
            database.flush();
        }
        Path table = Folders.files(folder, ".sst").getLast();
        Folders.flip(table, 20, 1);
        var report = report();
        assertThat(report.problems())
                .extracting(FolderVerification.Problem::location)
                .contains("tables");
    }

    @Test
    void allProblemsAreCountedButTheListIsTruncated() {
        try (var filled = FilledDatabase.made(temporary.resolve("many"), "n1")) {
            filled.fill(FolderVerification.PROBLEMS_MAX + 20, 1);
        }
        folder = temporary.resolve("many");
        delete(ColumnFamily.USERS, BigEndianKeys.ofNumber(1));
        var report = report();
        assertThat(report.problems()).hasSize(FolderVerification.PROBLEMS_MAX);
        assertThat(report.problemsFound()).isGreaterThan(FolderVerification.PROBLEMS_MAX);
        assertThat(report.lines().getLast()).matches("PROBLEM and [0-9]+ more");
    }

    @Test
    void partlyReceivedSnapshotIsNotAProblem() {
        try (var source = FilledDatabase.made(temporary.resolve("source"), "n2")) {
            source.fill(100, 5_000);
            try (var target = new FilledDatabase(folder, "n1");
                    SnapshotReader reader = source.snapshots.open()) {
                target.snapshots.staging().begin(reader.meta());
                target.snapshots.staging().write(0, reader.chunk(0).orElseThrow());
            }
        }
        var report = report();
        assertThat(report.isHealthy()).isTrue();
        assertThat(report.leftovers()).containsExactly("db-1");
    }

    @Test
    void installedSnapshotPassesVerification() {
        try (var source = FilledDatabase.made(temporary.resolve("source"), "n2");
                var target = new FilledDatabase(folder, "n1")) {
            source.fill(100, 50);
            try (SnapshotReader reader = source.snapshots.open()) {
                FilledDatabase.send(reader, target.snapshots.staging());
                target.database.install(reader.meta());
            }
            target.log.append(Optional.empty(), Entries.after(source.last(), 1, 4));
        }
        assertThat(report().lines()).contains("log.base 101", "log.entries 4").noneMatch(line -> line.contains("PROB"));
    }
}
