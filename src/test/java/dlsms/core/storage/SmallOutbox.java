package dlsms.core.storage;

/** Creates stores with a small outbox, for testing consumers that miss events. */
public final class SmallOutbox {

    private SmallOutbox() {}

    /** Returns a store whose outbox keeps the events of about {@code entriesMax} entries. */
    public static LibraryStore of(RocksDatabase database, long entriesMax) {
        return new LibraryStore(database, new OutboxLimits(entriesMax, 1, 1L << 30, 0));
    }
}
