package dlsms.core.storage;

import dlsms.core.codec.ChangeCodec;
import dlsms.core.codec.EventCodec;
import dlsms.core.model.AccountDetails;
import dlsms.core.model.Actor;
import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Policy;
import dlsms.core.model.Reservation;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatDetails;
import dlsms.core.model.User;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.state.LastIds;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.UserId;
import dlsms.core.model.value.WaitlistId;
import dlsms.engine.port.SnapshotReader;
import dlsms.engine.port.SnapshotStaging;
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
public final class FilledDatabase implements AutoCloseable {

    public final RocksDatabase database;
    public final RocksLogStore log;
    public final LibraryStore records;
    final RocksSnapshots snapshots;
    private LogEntry last = Entries.ofTerm(1, 1).getFirst();

    public FilledDatabase(Path folder, String node) {
        this(folder, node, OutboxLimits.DEFAULT);
    }

    private FilledDatabase(Path folder, String node, OutboxLimits outboxLimits) {
        database = new RocksDatabase(folder, new NodeId(node));
        log = new RocksLogStore(database);
        records = new LibraryStore(database, outboxLimits);
        snapshots = new RocksSnapshots(database);
    }

    /** Creates a database with the members n1 and n2 and one log entry. */
    public static FilledDatabase made(Path folder, String node) {
        return made(folder, node, OutboxLimits.DEFAULT);
    }

    static FilledDatabase made(Path folder, String node, OutboxLimits outboxLimits) {
        var made = new FilledDatabase(folder, node, outboxLimits);
        made.log.storeFounders(Entries.voters("n1", "n2"));
        made.log.append(Optional.of(new HardState(1, Optional.of(new NodeId(node)))), List.of(made.last));
        made.records.write(change(made.last.position(), 1));
        return made;
    }

    /**
     * Appends and applies log entries that each produce events.
     *
     * @return the index of the last entry
     */
    public long fill(int entries, int textBytes) {
        var more = Entries.after(last, 1, entries);
        log.append(Optional.empty(), more);
        more.forEach(entry -> records.write(change(entry.position(), textBytes)));
        last = more.getLast();
        return last.index();
    }

    public LogEntry last() {
        return last;
    }

    private static StateChange change(LogPosition position, int textBytes) {
        int number = (int) position.index();
        Reservation over = LibraryRecordsContract.reservation(2 * number).with(Reservation.Status.CANCELLED);
        List<LibraryEvent> events = List.of(
                new LibraryEvent.ClusterInitialized(LibraryRecordsContract.CLUSTER),
                ChangeCodec.only(
                        Cause.USER_REGISTERED,
                        new User(
                                new UserId(number),
                                "S" + number,
                                "Alice",
                                "$2b$",
                                Role.STUDENT,
                                LibraryRecordsContract.NOON,
                                AccountDetails.NEW)),
                ChangeCodec.only(
                        Cause.SEAT_ADDED,
                        new Seat(new SeatId(number), "Main", "Silent", true, false, false, "", SeatDetails.DEFAULT)),
                ChangeCodec.only(Cause.RESERVED, LibraryRecordsContract.reservation(2 * number + 1)),
                ChangeCodec.only(Cause.CANCELLED, over),
                ChangeCodec.only(Cause.WAITLIST_JOINED, waiting(number)),
                new LibraryEvent.OperationExecuted("x".repeat(textBytes), "here"));
        var applied = new AppliedState(
                position, 1_000L * number, -number, new LastIds(number, number, 2 * number + 1, number));
        var happened = StateChange.EntryEvents.of(events, EventCodec.encode(position, 7, Actor.SYSTEM, events));
        return new StateChange(
                applied, List.of(happened), List.of(), List.of(LibraryRecordsContract.request(number)), 1);
    }

    private static WaitlistEntry waiting(int number) {
        return new WaitlistEntry(
                new WaitlistId(number),
                new UserId(number),
                Optional.empty(),
                "Main",
                Optional.empty(),
                Optional.empty(),
                LibraryRecordsContract.NOON,
                Optional.empty(),
                Optional.empty(),
                "");
    }

    /** Returns everything that a snapshot must contain, as comparable text. */
    public List<String> contents() {
        return contents(database);
    }

    static List<String> contents(RocksDatabase database) {
        var contents = new ArrayList<String>();
        for (ColumnFamily family : ColumnFamily.STATE) {
            try (Cursor cursor = database.cursor(family).seekToFirst()) {
                for (; cursor.isValid(); cursor.next()) {
                    if (family.isState(cursor.key())) {
                        contents.add(family + " " + HexFormat.of().formatHex(cursor.key()) + " "
                                + Arrays.hashCode(cursor.value()));
                    }
                }
            }
        }
        var state = new LibraryState(Policy.DEFAULT);
        contents.add(new LibraryStore(database).load(state) + " " + state.hash());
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
                staging.write(number, chunk.get());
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
