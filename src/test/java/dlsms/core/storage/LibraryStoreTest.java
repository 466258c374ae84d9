package dlsms.core.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dlsms.core.codec.ChangeCodec;
import dlsms.core.codec.CorruptDataException;
import dlsms.core.codec.ReservationCodec;
import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Policy;
import dlsms.core.model.SeatProblem;
import dlsms.core.model.SeatReport;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.UserId;
import dlsms.engine.raft.NodeId;
import dlsms.wire.command.Event;
import dlsms.wire.command.EventsRecord;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LibraryStoreTest implements LibraryRecordsContract {

    private static final NodeId SELF = new NodeId("n1");

    @TempDir
    Path folder;

    private RocksDatabase database;
    private LibraryStore records;

    @BeforeEach
    void open() {
        database = new RocksDatabase(folder, SELF);
        records = new LibraryStore(database);
    }

    @AfterEach
    void close() {
        database.close();
    }

    @Override
    public LibraryRecords records() {
        return records;
    }

    @Override
    public LibraryRecords reopened() {
        close();
        open();
        return records;
    }

    @Test
    void outboxHoldsEventsWithoutSecrets() {
        List<LibraryEvent> events =
                List.of(new LibraryEvent.ClusterInitialized(CLUSTER), ChangeCodec.only(Cause.USER_REGISTERED, ALICE));
        records.write(LibraryRecordsContract.change(5, events));
        byte[] key = BigEndianKeys.ofIndex(5);
        byte[] record = database.get(ColumnFamily.EVENTS, key).orElseThrow();
        var found = Frame.unwrap(ColumnFamily.EVENTS, key, record, EventsRecord.parser());
        assertThat(found.getIndex()).isEqualTo(5);
        assertThat(found.getEventsList())
                .extracting(Event::getKindCase)
                .containsExactly(Event.KindCase.FOUNDED, Event.KindCase.USER_REGISTERED);
        assertThat(new String(record, StandardCharsets.ISO_8859_1))
                .contains("Alice")
                .doesNotContain("secret")
                .doesNotContain("$2b$");
    }

    @Test
    void descriptionOfAReportIsStoredWithTheSeatButNotInItsEvents() {
        var report = new SeatReport(
                SeatProblem.Kind.BROKEN,
                LibraryRecordsContract.reservation(1).slot(),
                "Loose socket",
                Optional.of(new UserId(7)));
        records.write(LibraryRecordsContract.change(
                5, List.of(LibraryEvent.Changed.updated(Cause.SEAT_REPORTED, SEAT, SEAT.with(Optional.of(report))))));

        assertThat(database.get(ColumnFamily.SEATS, RecordKind.of(SEAT).key(SEAT.number()))
                        .orElseThrow())
                .asString()
                .contains("Loose socket");
        assertThat(database.get(ColumnFamily.EVENTS, BigEndianKeys.ofIndex(5)).orElseThrow())
                .asString()
                .doesNotContain("Loose socket");
        assertThat(SEAT.with(Optional.of(report)).withoutSecrets().details().report())
                .contains(new SeatReport(report.kind(), report.period()));
    }

    @Test
    void outboxTrimsItsOldestEntries() {
        long step = 10_000;
        for (long index = step; index <= LibraryStore.OUTBOX_ENTRIES_MAX + 2 * step; index += step) {
            records.write(LibraryRecordsContract.change(index, List.of(new LibraryEvent.OperationExecuted("x", ""))));
        }
        var left = new ArrayList<Long>();
        try (Cursor cursor = database.cursor(ColumnFamily.EVENTS).seekToFirst()) {
            for (; cursor.isValid(); cursor.next()) {
                left.add(BigEndianKeys.decodeIndex(ColumnFamily.EVENTS, cursor.key()));
            }
        }
        assertThat(left)
                .hasSize((int) (LibraryStore.OUTBOX_ENTRIES_MAX / step))
                .startsWith(3 * step)
                .endsWith(LibraryStore.OUTBOX_ENTRIES_MAX + 2 * step);
    }

    @Test
    void damagedRecordStopsTheNode() {
        records.write(LibraryRecordsContract.change(1, List.of(ChangeCodec.only(Cause.SEAT_ADDED, SEAT))));
        byte[] key = BigEndianKeys.ofNumber(1);
        byte[] record = database.get(ColumnFamily.SEATS, key).orElseThrow();
        record[record.length - 1] ^= 1;
        put(ColumnFamily.SEATS, key, record);
        assertThatThrownBy(() -> records.load(new LibraryState(Policy.DEFAULT)))
                .isInstanceOf(CorruptDataException.class)
                .hasMessage("seats record 00000001: the checksum does not match");
    }

    @Test
    void recordInAnUnknownFormatStopsTheNode() {
        records.write(LibraryRecordsContract.change(1, List.of(ChangeCodec.only(Cause.SEAT_ADDED, SEAT))));
        byte[] key = BigEndianKeys.ofNumber(1);
        byte[] record = database.get(ColumnFamily.SEATS, key).orElseThrow();
        record[0] = 2;
        put(ColumnFamily.SEATS, key, record);
        assertThatThrownBy(() -> records.load(new LibraryState(Policy.DEFAULT)))
                .isInstanceOf(CorruptDataException.class)
                .hasMessageContaining("format 2");
    }

    @Test
    void contradictoryRecordsStopTheNode() {
        var first = LibraryRecordsContract.reservation(1);
        byte[] key = BigEndianKeys.ofNumber(2);
        records.write(LibraryRecordsContract.change(1, List.of(ChangeCodec.only(Cause.RESERVED, first))));
        put(
                ColumnFamily.LIVE,
                key,
                Frame.wrap(key, ReservationCodec.encode(first).toByteArray()));
        assertThatThrownBy(() -> records.load(new LibraryState(Policy.DEFAULT)))
                .isInstanceOf(CorruptDataException.class)
                .hasMessageContaining("contradicts itself");
    }

    @Test
    void danglingHistoryIndexStopsTheNode() {
        byte[] byNumber = {'n', 0, 0, 0, 7};
        put(ColumnFamily.PAST, byNumber, Frame.wrap(byNumber, new byte[] {0, 0, 0, 1}));
        assertThatThrownBy(() -> records.past(new ReservationId(7))).isInstanceOf(CorruptDataException.class);
    }

    private void put(ColumnFamily family, byte[] key, byte[] record) {
        RocksBatch batch = database.batch();
        batch.put(family, key, record);
        database.write(batch);
    }
}
