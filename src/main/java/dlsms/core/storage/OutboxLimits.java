package dlsms.core.storage;

/**
 * When the oldest events are deleted. Many are deleted at once, because each deleted range slows down all readers until
 * it is compacted.
 *
 * @param entriesMax events are kept for this many entries of the log
 * @param entriesStep the oldest are deleted when there are this many more
 * @param bytesMax the most uncompressed bytes of all records
 * @param bytesStep if that is exceeded, records are deleted until this much less than the maximum is left
 */
record OutboxLimits(long entriesMax, long entriesStep, long bytesMax, long bytesStep) {

    static final OutboxLimits DEFAULT =
            new OutboxLimits(SeatStore.OUTBOX_ENTRIES_MAX, 4_096, SeatStore.OUTBOX_BYTES_MAX, 8L << 20);
}
