package dlsms.core.storage;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** RocksDB's column families. Their names are stored on disk. */
enum ColumnFamily {
    /** Single records, see {@link MetaKey}. */
    META("meta", 1, 2, false),
    /** Maps an index to its log entry. */
    LOG("log", 2, 8, false),
    /** Maps a number to a user. */
    USERS("users", 3, 2, true),
    /** Maps a number to a seat. */
    SEATS("seats", 4, 2, true),
    /** Maps a number to a reservation that can still influence a decision. */
    LIVE("live", 5, 4, true),
    /** Reservations that are over: maps user and number to the reservation, and a number to its user. */
    PAST("past", 6, 4, true),
    /** Maps a number to a waitlist entry. */
    WAITLIST("waitlist", 7, 2, true),
    /** Maps the index of an applied entry to its request id and answer. */
    REQUESTS("requests", 8, 4, true),
    /** Maps the index of an entry to its events. */
    EVENTS("events", 9, 4, true);

    /** The families in a snapshot, in order. */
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

    /** The family's number in snapshots and backups. */
    byte wireNumber() {
        return (byte) wireNumber;
    }

    /** Finds a family that a snapshot may contain. */
    static Optional<ColumnFamily> ofState(byte wireNumber) {
        return STATE.stream()
                .filter(family -> family.wireNumber() == wireNumber)
                .findFirst();
    }

    /** Whether the record at {@code key} belongs to the state, which is the same on all nodes. */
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
     * The number of new tables that are collected before they are merged into the next level; also as many as hold
     * eight write buffers. Each merge rewrites most of that level: with RocksDB's default of four, merging took a
     * quarter of a node's processor time with 256 clients, nearly five times as much. The log merges earlier: its
     * tables hardly overlap, and only tables in the lower levels can be deleted as whole files.
     */
    int newTablesMerged() {
        return this == LOG ? 4 : 12;
    }
}
