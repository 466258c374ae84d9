package dlsms.core.storage;

import dlsms.core.codec.ChangeCodec;
import dlsms.core.codec.EventCodec;
import dlsms.core.seat.AccountStanding;
import dlsms.core.seat.Actor;
import dlsms.core.seat.Cause;
import dlsms.core.seat.Policy;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Seat;
import dlsms.core.seat.SeatDetails;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.User;
import dlsms.core.seat.WaitlistEntry;
import dlsms.core.seat.state.LastIds;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.Role;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.UserId;
import dlsms.core.seat.value.WaitlistId;
import dlsms.engine.node.SnapshotReader;
import dlsms.engine.node.SnapshotStaging;
import dlsms.engine.raft.HardState;
import dlsms.engine.raft.LogEntry;
import dlsms.engine.raft.LogPosition;
import dlsms.engine.raft.NodeId;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/** A data folder with sample records in every column family and a matching log. {@link #fill} adds more. */
final class FilledDatabase implements AutoCloseable {

    final RocksDatabase database;
    final RocksLogStore log;
    final SeatStore records;
    final RocksSnapshots snapshots;
    private LogEntry last = Entries.ofTerm(1, 1).getFirst();

    FilledDatabase(Path folder, String node) {
        this(folder, node, OutboxLimits.DEFAULT);
    }

    private FilledDatabase(Path folder, String node, OutboxLimits outboxLimits) {
        database = new RocksDatabase(folder, new NodeId(node));
        log = new RocksLogStore(database);
        records = new SeatStore(database, outboxLimits);
        snapshots = new RocksSnapshots(database);
    }

    /** Creates a database with the members n1 and n2 and one log entry. */
    static FilledDatabase made(Path folder, String node) {
        return made(folder, node, OutboxLimits.DEFAULT);
    }

    static FilledDatabase made(Path folder, String node, OutboxLimits outboxLimits) {
        var made = new FilledDatabase(folder, node, outboxLimits);
        made.log.found(Entries.voters("n1", "n2"));
        made.log.append(Optional.of(new HardState(1, Optional.of(new NodeId(node)))), List.of(made.last));
        made.records.write(change(made.last.position(), 1));
        return made;
    }

    /**
     * Appends and applies log entries that each produce events.
     *
     * @return the index of the last entry
     */
    long fill(int entries, int textBytes) {
        var more = Entries.after(last, 1, entries);
        log.append(Optional.empty(), more);
        more.forEach(entry -> records.write(change(entry.position(), textBytes)));
        last = more.getLast();
        return last.index();
    }

    LogEntry last() {
        return last;
    }

    private static StateChange change(LogPosition position, int textBytes) {
        int number = (int) position.index();
        Reservation over = SeatRecordsContract.reservation(2 * number).with(Reservation.Status.CANCELLED);
        List<SeatEvent> events = List.of(
                new SeatEvent.ClusterInitialized(SeatRecordsContract.CLUSTER),
                ChangeCodec.only(
                        Cause.USER_REGISTERED,
                        new User(
                                new UserId(number),
                                "S" + number,
                                "Alice",
                                "$2b$",
                                Role.STUDENT,
                                SeatRecordsContract.NOON,
                                AccountStanding.NEW)),
                ChangeCodec.only(
                        Cause.SEAT_ADDED,
                        new Seat(new SeatId(number), "Main", "Silent", true, false, false, "", SeatDetails.USUAL)),
                ChangeCodec.only(Cause.RESERVED, SeatRecordsContract.reservation(2 * number + 1)),
                ChangeCodec.only(Cause.CANCELLED, over),
                ChangeCodec.only(Cause.WAITLIST_JOINED, waiting(number)),
                new SeatEvent.OperationExecuted("x".repeat(textBytes), "here"));
        var applied = new AppliedState(
                position, 1_000L * number, -number, new LastIds(number, number, 2 * number + 1, number));
        var happened = StateChange.EntryEvents.of(events, EventCodec.encode(position, 7, Actor.SYSTEM, events));
        return new StateChange(applied, List.of(happened), List.of(), List.of(SeatRecordsContract.request(number)), 1);
    }

    private static WaitlistEntry waiting(int number) {
        return new WaitlistEntry(
                new WaitlistId(number),
                new UserId(number),
                Optional.empty(),
                "Main",
                Optional.empty(),
                Optional.empty(),
                SeatRecordsContract.NOON,
                Optional.empty(),
                Optional.empty(),
                "");
    }

    /** Returns everything that a snapshot must contain, as comparable text. */
    List<String> contents() {
        return contents(database);
    }

    static List<String> contents(RocksDatabase database) {
        var contents = new ArrayList<String>();
        for (ColumnFamily family : ColumnFamily.STATE) {
            try (Cursor cursor = database.cursor(family).first()) {
                for (; cursor.valid(); cursor.next()) {
                    if (family.isState(cursor.key())) {
                        contents.add(family + " " + HexFormat.of().formatHex(cursor.key()) + " "
                                + Arrays.hashCode(cursor.value()));
                    }
                }
            }
        }
        var state = new SeatState(Policy.DEFAULT);
        contents.add(new SeatStore(database).load(state) + " " + state.hash());
        return contents;
    }

    /**
     * Copies all chunks of a snapshot to the staging area.
     *
     * @return the number of chunks
     */
    static long send(SnapshotReader reader, SnapshotStaging staging) {
        long number = staging.begin(reader.meta());
        long read = 0;
        for (Optional<byte[]> chunk = reader.chunk(0); chunk.isPresent(); chunk = reader.chunk(read)) {
            if (read == number) {
                staging.take(number, chunk.get());
                number += 1;
            }
            read += 1;
        }
        staging.complete(read);
        return read;
    }

    @Override
    public void close() {
        database.close();
    }
}
