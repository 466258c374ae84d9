package dlsms.core.storage;

import dlsms.core.codec.CorruptDataException;
import dlsms.engine.port.LogStore;
import dlsms.engine.raft.HardState;
import dlsms.engine.raft.LogBase;
import dlsms.engine.raft.LogEntry;
import dlsms.engine.raft.LogReadRequest;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.MembershipAt;
import dlsms.engine.raft.RecoveredState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The log in RocksDB, with one synced batch for each append. Confined to the main loop's thread unless a method says
 * otherwise.
 */
public final class RocksLogStore implements LogStore {

    private final RocksDatabase database;
    private volatile LogSummary summary = LogSummary.EMPTY;
    private volatile long logBytes;

    /** @throws CorruptDataException if the log's bounds are inconsistent */
    public RocksLogStore(RocksDatabase database) {
        this.database = database;
        database.onOpen(this::reload);
    }

    private void reload() {
        summary = database.withFolder(LogSummaryRecords::read);
        logBytes = summary.lastIndex() == summary.base().index() ? 0 : database.withFolder(this::bytesOnDisk);
    }

    private long bytesOnDisk(RocksFolder folder) {
        byte[] firstKey = BigEndianKeys.ofIndex(summary.base().index() + 1);
        return folder.approximateBytes(ColumnFamily.LOG, firstKey, BigEndianKeys.ofIndex(summary.lastIndex() + 1));
    }

    /** Returns the newest membership on this disk; empty if there is none. Thread-safe. */
    public Optional<MembershipAt> membership() {
        return summary.membership();
    }

    /**
     * Durably stores {@code founders} as the initial membership. Must be called before the node starts.
     *
     * @throws IllegalStateException if members are already known
     */
    public void storeFounders(Membership founders) {
        LogSummary before = summary;
        if (before.membership().isPresent()) {
            throw new IllegalStateException(
                    "members are known already: " + before.membership().get());
        }
        LogSummary after = before.withFounders(founders);
        RocksBatch batch = database.batch();
        LogSummaryRecords.put(batch, before, after);
        database.writeSynced(batch);
        summary = after;
    }

    @Override
    public void append(Optional<HardState> hardState, List<LogEntry> entries) {
        if (hardState.isEmpty() && entries.isEmpty()) {
            return;
        }
        LogSummary before = summary;
        LogSummary after = before.withAppended(entries);
        RocksBatch batch = database.batch();
        hardState.ifPresent(state -> batch.put(ColumnFamily.META, MetaKey.HARD_STATE, MetaRecords.encode(state)));
        LogSummaryRecords.put(batch, before, after);
        put(batch, entries, before.lastIndex());
        database.writeSynced(batch);
        summary = after;
        updateBytes(before, entries);
    }

    private static void put(RocksBatch batch, List<LogEntry> entries, long lastIndex) {
        if (!entries.isEmpty() && entries.getFirst().index() <= lastIndex) {
            byte[] firstKey = BigEndianKeys.ofIndex(entries.getFirst().index());
            batch.deleteRange(ColumnFamily.LOG, firstKey, BigEndianKeys.ofIndex(lastIndex + 1));
        }
        for (LogEntry entry : entries) {
            LogRecord.put(batch, entry);
        }
    }

    private void updateBytes(LogSummary before, List<LogEntry> entries) {
        if (!entries.isEmpty()) {
            long total = estimateBytes(
                    before, before.base().index(), entries.getFirst().index() - 1);
            for (LogEntry entry : entries) {
                total += entry.size();
            }
            logBytes = total;
        }
    }

    /**
     * Estimates the size of the entries from {@code after} (exclusive) to {@code last} (inclusive), assuming equal
     * entry sizes.
     */
    private long estimateBytes(LogSummary currentSummary, long after, long last) {
        long entries = currentSummary.lastIndex() - currentSummary.base().index();
        long rangeEntries = Math.min(last, currentSummary.lastIndex()) - after;
        return rangeEntries == entries ? logBytes : Math.round((double) logBytes * rangeEntries / entries);
    }

    @Override
    public RecoveredState restore(long appliedIndex, long suffixBytesMax, long suffixEntriesMax) {
        LogSummary currentSummary = summary;
        HardState hardState = database.get(ColumnFamily.META, MetaKey.HARD_STATE)
                .map(MetaRecords::decodeHardState)
                .orElse(HardState.INITIAL);
        if (appliedIndex > currentSummary.lastIndex()) {
            throw new CorruptDataException("the state has applied entry " + appliedIndex
                    + ", but the log ends at entry " + currentSummary.lastIndex());
        }
        if (appliedIndex < currentSummary.base().index()) {
            throw new CorruptDataException(
                    "the state has applied entry " + appliedIndex + ", but the log begins after entry "
                            + currentSummary.base().index());
        }
        if (currentSummary.termAt(currentSummary.lastIndex()) > hardState.term()) {
            throw new CorruptDataException("the log ends in term " + currentSummary.termAt(currentSummary.lastIndex())
                    + ", but the newest term seen is " + hardState.term());
        }
        var limit = new SuffixLimit(appliedIndex, suffixBytesMax, suffixEntriesMax);
        List<LogEntry> suffix = readSuffix(currentSummary, limit);
        return new RecoveredState(
                hardState,
                currentSummary.base(),
                currentSummary.termStarts(),
                currentSummary.memberships(),
                suffix,
                appliedIndex);
    }

    /** Limits how many applied entries are loaded into memory at startup. */
    private record SuffixLimit(long appliedIndex, long bytesMax, long entriesMax) {

        /**
         * Returns whether loading, which goes from newest to oldest, must stop at the entry {@code index}.
         *
         * @param appliedBytes the total size of the applied entries loaded so far
         */
        boolean isReached(long index, long appliedBytes) {
            return index <= appliedIndex && (appliedBytes >= bytesMax || appliedIndex - index >= entriesMax);
        }
    }

    /**
     * Reads the newest entries backwards. Reads one more than needed, because each rolling hash is checked against the
     * previous entry.
     */
    private List<LogEntry> readSuffix(LogSummary currentSummary, SuffixLimit limit) {
        var newestFirst = new ArrayList<LogEntry>();
        long appliedBytes = 0;
        try (Cursor cursor = database.cursor(ColumnFamily.LOG).seekToLast()) {
            for (long index = currentSummary.lastIndex();
                    index > currentSummary.base().index();
                    index--) {
                LogEntry entry = entryAt(cursor, index);
                checkTerm(currentSummary, entry);
                if (!newestFirst.isEmpty()) {
                    checkHashChain(newestFirst.getLast(), entry.chain());
                }
                if (limit.isReached(index, appliedBytes)) {
                    return newestFirst.reversed();
                }
                appliedBytes += index <= limit.appliedIndex() ? entry.size() : 0;
                newestFirst.add(entry);
                cursor.previous();
            }
        }
        if (!newestFirst.isEmpty()) {
            checkHashChain(newestFirst.getLast(), currentSummary.base().chain());
        }
        return newestFirst.reversed();
    }

    /** Thread-safe, because a cursor sees the log as it was between two appends. */
    @Override
    public List<LogEntry> read(LogReadRequest request) {
        return database.readOrReportCorruption(() -> readEntries(request));
    }

    private List<LogEntry> readEntries(LogReadRequest request) {
        var entries = new ArrayList<LogEntry>();
        long bytesRead = 0;
        long index = request.fromIndex();
        try (Cursor cursor = database.cursor(ColumnFamily.LOG).seek(BigEndianKeys.ofIndex(index))) {
            if (cursor.isValid() && isCompacted(index)) {
                return List.of();
            }
            while (cursor.isValid()) {
                LogEntry entry = entryAt(cursor, index);
                if (!entries.isEmpty()) {
                    if (bytesRead + entry.size() > request.bytesMax()) {
                        break;
                    }
                    checkHashChain(entry, entries.getLast().chain());
                }
                bytesRead += entry.size();
                entries.add(entry);
                cursor.next();
                index += 1;
            }
        }
        return entries;
    }

    // Returns whether the entry was compacted. Reads the log's base from disk instead of the in-memory summary, which
    // briefly lags behind the disk during a compaction.
    private boolean isCompacted(long index) {
        return database.get(ColumnFamily.META, MetaKey.BASE)
                .map(MetaRecords::decodeBase)
                .filter(base -> index <= base.index())
                .isPresent();
    }

    private static LogEntry entryAt(Cursor cursor, long index) {
        if (!cursor.isValid() || BigEndianKeys.decodeIndex(ColumnFamily.LOG, cursor.key()) != index) {
            throw new CorruptDataException("log entry " + index + " is missing");
        }
        return LogRecord.decode(cursor.key(), cursor.value());
    }

    private static void checkTerm(LogSummary currentSummary, LogEntry entry) {
        if (entry.term() != currentSummary.termAt(entry.index())) {
            throw new CorruptDataException("log entry " + entry.index() + " is of term " + entry.term()
                    + ", expected term " + currentSummary.termAt(entry.index()));
        }
    }

    private static void checkHashChain(LogEntry entry, long previousHash) {
        if (!entry.follows(previousHash)) {
            throw new CorruptDataException(
                    "log entry " + entry.index() + " does not follow the entry before it: the rolling hash differs");
        }
    }

    /**
     * Deletes the entries in one synced batch, then the files that contain only deleted entries. Does nothing if the
     * index was already compacted.
     *
     * @throws IllegalArgumentException if the state has not applied the entry
     */
    @Override
    public LogBase compact(long throughIndex) {
        LogSummary before = summary;
        if (throughIndex <= before.base().index()) {
            return before.base();
        }
        long applied = database.withFolder(AppliedRecords::read).position().index();
        if (throughIndex > Math.min(applied, before.lastIndex())) {
            throw new IllegalArgumentException("entry " + throughIndex + " can't be compacted: the state has applied "
                    + applied + ", the log ends at " + before.lastIndex());
        }
        LogSummary after = before.compactedTo(baseAt(throughIndex));
        byte[] firstKey = BigEndianKeys.ofIndex(before.base().index() + 1);
        byte[] end = BigEndianKeys.ofIndex(throughIndex + 1);
        RocksBatch batch = database.batch();
        LogSummaryRecords.put(batch, before, after);
        batch.deleteRange(ColumnFamily.LOG, firstKey, end);
        database.writeSynced(batch);
        logBytes = estimateBytes(before, throughIndex, before.lastIndex());
        summary = after;
        database.deleteFiles(ColumnFamily.LOG, firstKey, end);
        return after.base();
    }

    private LogBase baseAt(long index) {
        byte[] key = BigEndianKeys.ofIndex(index);
        LogEntry entry = database.get(ColumnFamily.LOG, key)
                .map(record -> LogRecord.decode(key, record))
                .orElseThrow(() -> new CorruptDataException("log entry " + index + " is missing"));
        return new LogBase(entry.position(), entry.chain());
    }

    @Override
    public long bytes() {
        return logBytes;
    }
}
