package dlsms.sim;

import dlsms.engine.raft.HardState;
import dlsms.engine.raft.LogEntry;
import java.util.List;
import java.util.Optional;

/** What one turn writes in one batch. */
record LogWrite(Optional<HardState> hardState, List<LogEntry> entries) {
    boolean isEmpty() {
        return hardState.isEmpty() && entries.isEmpty();
    }
}
