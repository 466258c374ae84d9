package dlsms.core.storage;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * RocksDB's column families. Their names are stored on disk.
 *
 * <ul>
 *   <li>{@code meta} holds every small collection under a prefix, such as {@code booking-rules/} or {@code loan/}.
 *       Pictures are under {@code ~picture/HASH}. A picture is in snapshots and backups, never in the outbox or
 *       PostgreSQL, and is deleted when nothing refers to it.
 *   <li>In {@code past}, keys that begin with {@code t} hold anonymous totals, and those with {@code a} mark room
 *       answers for erasure. A past reservation may refer to a removed account, and an imported one to user 0.
 *       Withdrawing a no-show rewrites a past reservation.
 * </ul>
 *
 * <p>A folder without a log base, disk id or stored members still works: its log begins at index 1, and it gets the
 * rest at the next start.
 */
public enum ColumnFamily {
    /** Metadata and small collections of records; see {@link MetaKey}. */
    META("meta", 1, 2, false),
    /** Maps an index to its log entry. */
    LOG("log", 2, 8, false),
    /** Maps a user id to the account. */
    USERS("users", 3, 2, true),
    /** Maps a seat id to the seat. */
    SEATS("seats", 4, 2, true),
    /** Maps a reservation id to a reservation that can still influence a decision. */
    LIVE("live", 5, 4, true),
    /** Past reservations: maps user id and reservation id to the reservation, and a reservation id to its user. */
    PAST("past", 6, 4, true),
    /** Maps an id to its waitlist entry. */
    WAITLIST("waitlist", 7, 2, true),
    /** Maps the index of an applied entry to its request id and answer. */
    REQUESTS("requests", 8, 4, true),
    /** Maps the index of an entry to its events. */
    EVENTS("events", 9, 4, true);

    /** The column families in a snapshot, in order. */
    static final List<ColumnFamily> STATE = List.of(META, USERS, SEATS, LIVE, PAST, WAITLIST, REQUESTS, EVENTS);

    private final String label;
    private final int wireNumber;
    private final int writeBufferMebibytes;
    private final boolean compressed;

    ColumnFamily(String label, int wireNumber, int writeBufferMebibytes, boolean compressed) {
        this.label = label;
        this.wireNumber = wireNumber;
        this.writeBufferMebibytes = writeBufferMebibytes;
        this.compressed = compressed;
    }

    String label() {
        return label;
    }

    /** Returns the number that identifies this column family in snapshots and backups. */
    byte wireNumber() {
        return (byte) wireNumber;
    }

    /** Returns the column family with this number, if a snapshot may contain it. */
    static Optional<ColumnFamily> fromWireNumber(byte wireNumber) {
        return STATE.stream()
                .filter(family -> family.wireNumber() == wireNumber)
                .findFirst();
    }

    /** Returns whether the record at {@code key} belongs to the replicated state, which is the same on all nodes. */
    boolean isState(byte[] key) {
        return STATE.contains(this) && (this != META || MetaKey.isState(key));
    }

    byte[] nameOnDisk() {
        return label.getBytes(StandardCharsets.US_ASCII);
    }

    long writeBufferBytes() {
        return (long) writeBufferMebibytes << 20;
    }

    boolean compressed() {
        return compressed;
    }

    /**
     * Returns how many new table files (in RocksDB's level 0) trigger a compaction.
     *
     * <p>Compactions are expensive: each rewrites most of the next level, which is about the size of eight write
     * buffers. With RocksDB's default of 4 files and 256 clients, they took a quarter of a node's CPU time, nearly five
     * times as much as with 12 files.
     *
     * <p>The log keeps the default. Its files hardly overlap, so they are cheap to compact, and they can't be deleted
     * as whole files until they have left level 0.
     */
    int compactionTrigger() {
        return this == LOG ? 4 : 12;
    }
}
