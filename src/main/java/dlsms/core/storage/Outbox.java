package dlsms.core.storage;

import dlsms.core.codec.CorruptDataException;
import dlsms.core.codec.EventCodec;
import dlsms.core.codec.OutboxEntry;
import dlsms.wire.command.EventsRecord;
import java.util.ArrayList;
import java.util.List;

/**
 * The events of the newest entries, for consumers outside the state machine. The events of an entry are available as
 * soon as it is applied, until they are deleted to make room for newer ones. Snapshots and backups include the outbox.
 * Thread-safe.
 */
public final class Outbox {

    private final RocksDatabase database;

    public Outbox(RocksDatabase database) {
        this.database = database;
    }

    /**
     * All events of the log entries from {@code after} (exclusive) to {@code through} (inclusive).
     *
     * @param entries the entries that have events, in order
     * @param after the requested index; or, if some of the requested events have been deleted, the index after which
     *     the outbox is complete
     * @param through the index of the last applied entry, or of the last returned entry if a limit was reached. Less
     *     than {@code after} if this node has not yet applied the requested index
     */
    public record Batch(List<OutboxEntry> entries, long after, long through) {}

    /**
     * The size of the outbox.
     *
     * @param entries number of entries with events
     * @param bytes uncompressed size of their records
     */
    public record Size(long entries, long bytes) {}

    /**
     * Returns a consistent batch of the events after the entry {@code index}.
     *
     * @param index 0 to start from the beginning
     * @param entriesMax the maximum number of entries, at least 1
     * @param bytesMax the maximum uncompressed size; the first entry is returned even if it is larger
     * @throws CorruptDataException if a record can't be read
     */
    public Batch after(long index, int entriesMax, long bytesMax) {
        if (index < 0 || entriesMax < 1) {
            throw new IllegalArgumentException("at most " + entriesMax + " entries after " + index);
        }
        return database.readOrReportCorruption(
                () -> database.withFolder(folder -> read(folder, index, entriesMax, bytesMax)));
    }

    private static Batch read(RocksFolder folder, long index, int entriesMax, long bytesMax) {
        // The main loop writes concurrently, so the order of these reads matters. Read the applied index before opening
        // the cursor, so that the cursor sees all events up to that index. Read the extent after opening the cursor,
        // because events that the cursor still sees may have been deleted in the meantime.
        long appliedIndex = AppliedRecords.read(folder).position().index();
        try (Cursor cursor = folder.cursor(ColumnFamily.EVENTS)) {
            long after = Math.max(index, OutboxExtent.read(folder).completeAfter());
            var entries = new ArrayList<OutboxEntry>();
            long bytes = 0;
            for (cursor.seek(BigEndianKeys.ofIndex(after + 1)); cursor.isValid(); cursor.next()) {
                byte[] key = cursor.key();
                if (BigEndianKeys.decodeIndex(ColumnFamily.EVENTS, key) > appliedIndex) {
                    break;
                }
                byte[] record = cursor.value();
                bytes += record.length;
                if (entries.size() == entriesMax || !entries.isEmpty() && bytes > bytesMax) {
                    return new Batch(
                            List.copyOf(entries),
                            after,
                            entries.getLast().position().index());
                }
                entries.add(decode(key, record));
            }
            return new Batch(List.copyOf(entries), after, appliedIndex);
        }
    }

    /**
     * Returns the entries with events at or before {@code index}, newest first; empty if none are kept.
     *
     * @param bytesMax the maximum uncompressed size; the first entry is returned even if it is larger
     * @throws CorruptDataException if a record can't be read
     */
    public List<OutboxEntry> backwardsFrom(long index, long bytesMax) {
        return database.readOrReportCorruption(
                () -> database.withFolder(folder -> readBackwards(folder, index, bytesMax)));
    }

    private static List<OutboxEntry> readBackwards(RocksFolder folder, long index, long bytesMax) {
        try (Cursor cursor = folder.cursor(ColumnFamily.EVENTS)) {
            var entries = new ArrayList<OutboxEntry>();
            long bytes = 0;
            for (cursor.seekAtOrBefore(BigEndianKeys.ofIndex(index)); cursor.isValid(); cursor.previous()) {
                byte[] record = cursor.value();
                bytes += record.length;
                if (!entries.isEmpty() && bytes > bytesMax) {
                    break;
                }
                entries.add(decode(cursor.key(), record));
            }
            return entries;
        }
    }

    private static OutboxEntry decode(byte[] key, byte[] record) {
        return EventCodec.decode(Frame.unwrap(ColumnFamily.EVENTS, key, record, EventsRecord.parser()));
    }

    /** Returns the log index after which no events have been deleted from the outbox. */
    public long completeAfter() {
        return readExtent().completeAfter();
    }

    /** Returns the size of the outbox as of the latest write. */
    public Size size() {
        OutboxExtent extent = readExtent();
        return new Size(extent.entries(), extent.bytes());
    }

    private OutboxExtent readExtent() {
        return database.readOrReportCorruption(() -> database.withFolder(OutboxExtent::read));
    }
}
