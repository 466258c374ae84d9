package dlsms.core.storage;

/**
 * The limits above which the oldest events are deleted from the outbox. Events are deleted in large steps, because each
 * range deletion slows down all readers until RocksDB compacts the range.
 *
 * @param entriesMax the number of log entries whose events are kept
 * @param entriesStep deletion starts when {@code entriesMax} is exceeded by this many entries
 * @param bytesMax the maximum uncompressed size of all records
 * @param bytesStep when {@code bytesMax} is exceeded, records are deleted until the size is at most
 *     {@code bytesMax - bytesStep}
 */
record OutboxLimits(long entriesMax, long entriesStep, long bytesMax, long bytesStep) {

    static final OutboxLimits DEFAULT =
            new OutboxLimits(LibraryStore.OUTBOX_ENTRIES_MAX, 4_096, LibraryStore.OUTBOX_BYTES_MAX, 8L << 20);
}
