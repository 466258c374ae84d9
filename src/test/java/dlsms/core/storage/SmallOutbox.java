package dlsms.core.storage;

import dlsms.wire.command.OutboxRecord;
import java.nio.file.Path;

/** Creates stores with a small outbox, for testing consumers that miss events. */
public final class SmallOutbox {

    private SmallOutbox() {}

    /** Returns a store whose outbox keeps the events of about {@code entriesMax} entries. */
    public static LibraryStore of(RocksDatabase database, long entriesMax) {
        return new LibraryStore(database, new OutboxLimits(entriesMax, 1, 1L << 30, 0));
    }

    /** Drops all events from a stopped node's outbox, as if a million entries had followed them. */
    public static void dropEvents(Path dataDir) {
        try (RocksFolder folder = RocksFolder.open(LiveFolder.inspect(dataDir).live(), new RocksOptions())) {
            long applied = AppliedRecords.read(folder).position().index();
            var outbox = OutboxRecord.newBuilder().setCompleteAfter(applied).build();
            RocksBatch batch = folder.batch();
            batch.deleteRange(ColumnFamily.EVENTS, BigEndianKeys.ofIndex(0), BigEndianKeys.ofIndex(applied + 1));
            batch.put(ColumnFamily.META, MetaKey.OUTBOX, outbox);
            folder.write(batch);
            folder.flush();
        }
    }
}
