package dlsms.sim;

import dlsms.engine.raft.HardState;
import dlsms.engine.raft.LogEntry;
import java.util.List;
import java.util.Optional;

/** The hard state and entries that a node writes to its log in one turn, as one batch. */
record LogWrite(Optional<HardState> hardState, List<LogEntry> entries) {
    boolean isEmpty() {
        return hardState.isEmpty() && entries.isEmpty();
    }
}
