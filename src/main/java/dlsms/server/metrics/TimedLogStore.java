package dlsms.server.metrics;

import dlsms.engine.port.LogStore;
import dlsms.engine.raft.HardState;
import dlsms.engine.raft.LogBase;
import dlsms.engine.raft.LogEntry;
import dlsms.engine.raft.LogReadRequest;
import dlsms.engine.raft.RecoveredState;
import io.micrometer.core.instrument.Timer;
import java.util.List;
import java.util.Optional;

/** A {@link LogStore} that measures the duration of its synced writes. */
public record TimedLogStore(LogStore log, Timer writeTimer) implements LogStore {

    @Override
    public RecoveredState restore(long appliedIndex, long suffixBytesMax, long suffixEntriesMax) {
        return log.restore(appliedIndex, suffixBytesMax, suffixEntriesMax);
    }

    @Override
    public void append(Optional<HardState> hardState, List<LogEntry> entries) {
        if (hardState.isEmpty() && entries.isEmpty()) {
            return;
        }
        writeTimer.record(() -> log.append(hardState, entries));
    }

    @Override
    public List<LogEntry> read(LogReadRequest request) {
        return log.read(request);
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
