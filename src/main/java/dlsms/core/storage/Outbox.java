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

    /** @param database an open database */
    public Outbox(RocksDatabase database) {
        this.database = database;
    }

    /**
     * All events of the entries {@code after + 1} to {@code through}.
     *
     * @param entries the entries that have events, in order
     * @param after the requested index; greater if the outbox no longer has all requested events, so that the caller
     *     has missed those up to this index
     * @param through last applied entry, or the last one of {@code entries} if a limit was reached; less than
     *     {@code after} if this node hasn't yet applied what the caller has already seen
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
     * Returns the events after the entry {@code index}, as of one moment.
     *
     * @param index 0 to start from the beginning
     * @param entriesMax the most entries to return, at least 1
     * @param bytesMax the most uncompressed bytes to return; a larger first entry is returned nevertheless
     * @throws CorruptDataException if a record can't be read
     */
    public Batch after(long index, int entriesMax, long bytesMax) {
        if (index < 0 || entriesMax < 1) {
            throw new IllegalArgumentException("at most " + entriesMax + " entries after " + index);
        }
        return database.watched(() -> database.reading(folder -> read(folder, index, entriesMax, bytesMax)));
    }

    private static Batch read(RocksFolder folder, long index, int entriesMax, long bytesMax) {
        // The loop keeps writing. The applied index is read before the cursor is opened, so the cursor has all events
        // up to it. The extent is read after that, because the cursor may still have events that were deleted since.
        long applied = AppliedRecords.read(folder).position().index();
        try (Cursor cursor = folder.cursor(ColumnFamily.EVENTS)) {
            long after = Math.max(index, OutboxExtent.read(folder).completeAfter());
            var entries = new ArrayList<OutboxEntry>();
            long bytes = 0;
            for (cursor.at(BigEndianKeys.ofIndex(after + 1)); cursor.valid(); cursor.next()) {
                byte[] key = cursor.key();
                if (BigEndianKeys.index(ColumnFamily.EVENTS, key) > applied) {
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
            return new Batch(List.copyOf(entries), after, applied);
        }
    }

    /**
     * Returns the entries with events from {@code index} backwards, the newest first. It is empty if no more are kept.
     *
     * @param bytesMax the most uncompressed bytes to return; a larger first entry is returned nevertheless
     * @throws CorruptDataException if a record can't be read
     */
    public List<OutboxEntry> backwardsFrom(long index, long bytesMax) {
        return database.watched(() -> database.reading(folder -> readBackwards(folder, index, bytesMax)));
    }

    private static List<OutboxEntry> readBackwards(RocksFolder folder, long index, long bytesMax) {
        try (Cursor cursor = folder.cursor(ColumnFamily.EVENTS)) {
            var entries = new ArrayList<OutboxEntry>();
            long bytes = 0;
            for (cursor.atOrBefore(BigEndianKeys.ofIndex(index)); cursor.valid(); cursor.previous()) {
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

    /** The outbox has the events of all applied entries above this index. */
    public long completeAfter() {
        return extent().completeAfter();
    }

    /** The size after the newest write. */
    public Size size() {
        OutboxExtent extent = extent();
        return new Size(extent.entries(), extent.bytes());
    }

    private OutboxExtent extent() {
        return database.watched(() -> database.reading(OutboxExtent::read));
    }
}
