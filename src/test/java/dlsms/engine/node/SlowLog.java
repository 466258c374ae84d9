package dlsms.engine.node;

import dlsms.engine.port.LogStore;
import dlsms.engine.raft.HardState;
import dlsms.engine.raft.LogBase;
import dlsms.engine.raft.LogEntry;
import dlsms.engine.raft.LogReadRequest;
import dlsms.engine.raft.RecoveredState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/** A log store with a fixed delay per entry, so that a node's throughput does not depend on the machine. */
public record SlowLog(LogStore log, WriteDelay delay) implements LogStore {

    /** The maximum entries per turn, chosen so that a write stays below the threshold for a sick disk. */
    public static final int ENTRIES_MAX = 50;

    /** The delay per entry, which a test may change while the node runs. */
    public static final class WriteDelay {

        public volatile Duration perEntry = Duration.ZERO;
    }

    @Override
    public RecoveredState restore(long appliedIndex, long suffixBytesMax, long suffixEntriesMax) {
        return log.restore(appliedIndex, suffixBytesMax, suffixEntriesMax);
    }

    @Override
    public void append(Optional<HardState> hardState, List<LogEntry> entries) {
        log.append(hardState, entries);
        long until = System.nanoTime() + delay.perEntry.toNanos() * entries.size();
        for (long left = until - System.nanoTime(); left > 0; left = until - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
    }

    @Override
    public List<LogEntry> read(LogReadRequest wanted) {
        return log.read(wanted);
    }

    @Override
    public LogBase compact(long throughIndex) {
        return log.compact(throughIndex);
    }

    @Override
    public long bytes() {
        return log.bytes();
    }
}
