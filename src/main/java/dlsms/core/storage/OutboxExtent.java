package dlsms.core.storage;

import dlsms.wire.command.OutboxRecord;

/**
 * The range and size of the outbox.
 *
 * @param completeAfter the outbox has the events of all applied entries above this index
 * @param entries number of entries with events
 * @param bytes uncompressed size of their records
 */
record OutboxExtent(long completeAfter, long entries, long bytes) {

    /** Reads the extent as of the latest write. */
    static OutboxExtent read(RocksFolder folder) {
        return folder.get(ColumnFamily.META, MetaKey.OUTBOX)
                .map(OutboxExtent::decode)
                .orElseGet(() -> scan(folder));
    }

    // Computes the extent by scanning the outbox. Needed for data folders from releases that didn't store the extent.
    // Assumes that any events before the oldest stored event have been deleted.
    private static OutboxExtent scan(RocksFolder folder) {
        var total = new OutboxExtent(AppliedRecords.read(folder).position().index(), 0, 0);
        try (Cursor cursor = folder.cursor(ColumnFamily.EVENTS).seekToFirst()) {
            for (; cursor.isValid(); cursor.next()) {
                long previousIndex = BigEndianKeys.decodeIndex(ColumnFamily.EVENTS, cursor.key()) - 1;
                total = new OutboxExtent(
                        Math.min(total.completeAfter, previousIndex),
                        total.entries + 1,
                        total.bytes + cursor.value().length);
            }
        }
        return total;
    }

    // Written by hand, because the JVM generates a record's default equals() at the first call, which slows down
    // startup.
    @Override
    public boolean equals(Object other) {
        return other instanceof OutboxExtent extent
                && completeAfter == extent.completeAfter
                && entries == extent.entries
                && bytes == extent.bytes;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(31 * (31 * completeAfter + entries) + bytes);
    }

    static OutboxExtent decode(byte[] record) {
        OutboxRecord decoded = Frame.unwrap(ColumnFamily.META, MetaKey.OUTBOX, record, OutboxRecord.parser());
        return new OutboxExtent(decoded.getCompleteAfter(), decoded.getEntries(), decoded.getBytes());
    }

    OutboxRecord encode() {
        return OutboxRecord.newBuilder()
                .setCompleteAfter(completeAfter)
                .setEntries(entries)
                .setBytes(bytes)
                .build();
    }

    /** Returns the extent after entries were added. */
    OutboxExtent plus(int addedEntries, long addedBytes) {
        return new OutboxExtent(completeAfter, entries + addedEntries, bytes + addedBytes);
    }

    /** Returns the extent after the oldest entry was deleted. */
    OutboxExtent without(byte[] record) {
        return new OutboxExtent(completeAfter, entries - 1, bytes - record.length);
    }

    OutboxExtent withCompleteAfter(long index) {
        return new OutboxExtent(index, entries, bytes);
    }
}
