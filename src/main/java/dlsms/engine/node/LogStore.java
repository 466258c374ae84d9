package dlsms.engine.node;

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
     * Loads the log and the hard state from disk at startup.
     *
     * @param suffixBytesMax bytes of entries to load into memory, besides those after {@code appliedIndex}
     * @param suffixEntriesMax maximum number of such entries; needed because the memory overhead of small entries
     *     exceeds their size
     */
    RecoveredState restore(long appliedIndex, long suffixBytesMax, long suffixEntriesMax);

    /**
     * Writes everything in one synced batch. When this method returns, the data survives a power cut. The same batch
     * first truncates the log at the first entry's index. Returns at once if there is nothing to write.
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
