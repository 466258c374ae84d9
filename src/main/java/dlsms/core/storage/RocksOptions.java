package dlsms.core.storage;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.Cache;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksObject;
import org.rocksdb.WALRecoveryMode;

/**
 * RocksDB's options. They use little memory, because several nodes may share a machine; docs/contributing/storage.md has the
 * calculation.
 */
final class RocksOptions implements AutoCloseable {

    static {
        // The library is found through java.library.path. Otherwise RocksDB would unpack it into the temporary folder
        // at each start.
        RocksDB.loadLibrary();
    }

    static final long BLOCK_CACHE_BYTES = 16L << 20;
    static final long WAL_BYTES_MAX = 48L << 20;
    static final int OPEN_FILES_MAX = 256;

    // If merging can't keep up, writes are first delayed a little, and at the maximum until merging has caught up.
    private static final int NEW_TABLES_SLOW = 24;
    private static final int NEW_TABLES_MAX = 36;
    private static final long BLOCK_BYTES = 16L << 10;
    private static final long INFO_LOG_BYTES_MAX = 4L << 20;

    /**
     * All nodes write the same data. With equal buffer sizes all would flush and merge at the same moments, and no
     * majority would be quick then. So each node uses a random part of the maximum size of buffers and journals.
     */
    private final double part = ThreadLocalRandom.current().nextDouble(0.7, 1);

    private final List<RocksObject> opened = new ArrayList<>();
    private final Cache blockCache = own(new LRUCache(BLOCK_CACHE_BYTES));
    private final DBOptions database = own(new DBOptions());

    /** Copied for each family. New options would create a cache that is dropped as soon as another one is set. */
    private final ColumnFamilyOptions usual = own(new ColumnFamilyOptions())
            .setMaxWriteBufferNumber(3)
            .setLevel0SlowdownWritesTrigger(NEW_TABLES_SLOW)
            .setLevel0StopWritesTrigger(NEW_TABLES_MAX)
            .setTableFormatConfig(new BlockBasedTableConfig()
                    .setBlockCache(blockCache)
                    .setBlockSize(BLOCK_BYTES)
                    .setCacheIndexAndFilterBlocks(true));

    RocksOptions() {
        database.setCreateIfMissing(true)
                .setCreateMissingColumnFamilies(true)
                // An incomplete record at the very end was never synced, so nothing depends on it. Damage before that
                // is an error. The default mode would silently drop everything after a damaged record.
                .setWalRecoveryMode(WALRecoveryMode.TolerateCorruptedTailRecords)
                // Reusing old journals would halve the time of a sync (0.12 instead of 0.25 ms), but RocksDB could not
                // distinguish an incomplete end from damage. The state's batches also stay in the journal, although the
                // log could restore them: without them a crash would cut state and log at different places.
                .setAvoidFlushDuringRecovery(true)
                .setMaxTotalWalSize((long) (part * WAL_BYTES_MAX))
                .setMaxOpenFiles(OPEN_FILES_MAX)
                // Otherwise a start creates 16 threads for each column family, which takes longer than opening its few
                // files.
                .setMaxFileOpeningThreads(1)
                .setMaxBackgroundJobs(2)
                .setBytesPerSync(1L << 20)
                // After a failure the node opens the database again. If RocksDB resumed by itself, it would continue
                // from
                // another place. After a full disk it resumes all the same, but the node accepts no write before the
                // reopening.
                .setMaxBgErrorResumeCount(0)
                .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
                .setMaxLogFileSize(INFO_LOG_BYTES_MAX)
                .setKeepLogFileNum(2)
                .setStatsDumpPeriodSec(0)
                .setStatsPersistPeriodSec(0);
    }

    DBOptions database() {
        return database;
    }

    /** The families in the order of {@link ColumnFamily}, followed by RocksDB's default family, which stays empty. */
    List<ColumnFamilyDescriptor> families() {
        var families = new ArrayList<ColumnFamilyDescriptor>();
        for (ColumnFamily family : ColumnFamily.values()) {
            families.add(new ColumnFamilyDescriptor(
                    family.nameOnDisk(),
                    options((long) (part * family.writeBufferBytes()), family.compressed())
                            .setLevel0FileNumCompactionTrigger(family.newTablesMerged())));
        }
        families.add(new ColumnFamilyDescriptor(RocksDB.DEFAULT_COLUMN_FAMILY, options(1L << 20, false)));
        return families;
    }

    private ColumnFamilyOptions options(long writeBufferBytes, boolean compressed) {
        return own(new ColumnFamilyOptions(usual))
                .setWriteBufferSize(writeBufferBytes)
                .setTargetFileSizeBase(2 * writeBufferBytes)
                .setMaxBytesForLevelBase(8 * writeBufferBytes)
                .setCompressionType(compressed ? CompressionType.LZ4_COMPRESSION : CompressionType.NO_COMPRESSION);
    }

    private <O extends RocksObject> O own(O object) {
        opened.add(object);
        return object;
    }

    @Override
    public void close() {
        opened.reversed().forEach(RocksObject::close);
    }
}
