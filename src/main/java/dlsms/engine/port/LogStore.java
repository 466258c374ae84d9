package dlsms.engine.port;

import dlsms.engine.raft.HardState;
import dlsms.engine.raft.LogBase;
import dlsms.engine.raft.LogEntry;
import dlsms.engine.raft.LogReadRequest;
import dlsms.engine.raft.RecoveredState;
import java.util.List;
import java.util.Optional;

/** The durable log. Confined to the main loop's thread, except for {@link #read}. */
public interface LogStore {

    /**
     * Loads the log and the hard state from disk at startup. All entries after {@code appliedIndex} are loaded into
     * memory, along with a limited number of the newest applied entries.
     *
     * @param suffixBytesMax the maximum total size of the applied entries to load
     * @param suffixEntriesMax the maximum number of applied entries to load. A size limit alone is not enough, because
     *     small entries take much more memory than their encoded size
     */
    RecoveredState restore(long appliedIndex, long suffixBytesMax, long suffixEntriesMax);

    /**
     * Writes the hard state and the entries in one synced batch. When this method returns, the data survives a power
     * cut. Existing entries at or after the index of the first new entry are deleted in the same batch. Returns at once
     * if there is nothing to write.
     */
    void append(Optional<HardState> hardState, List<LogEntry> entries);

    /**
     * Reads entries that are no longer in memory. Returns an empty list if the log lacks the first requested entry.
     * Thread-safe.
     */
    List<LogEntry> read(LogReadRequest request);

    /**
     * Deletes the entries up to and including {@code throughIndex}, which must have been applied.
     *
     * @return the position before the oldest remaining entry
     */
    LogBase compact(long throughIndex);

    /** Returns the approximate size of the entries in the log. Thread-safe. */
    long bytes();
}
