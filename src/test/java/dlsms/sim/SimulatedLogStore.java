package dlsms.sim;

import dlsms.engine.node.LogStore;
import dlsms.engine.raft.HardState;
import dlsms.engine.raft.LogBase;
import dlsms.engine.raft.LogEntry;
import dlsms.engine.raft.LogReadRequest;
import dlsms.engine.raft.NodeId;
import dlsms.engine.raft.RecoveredState;
import java.util.List;
import java.util.Optional;

/** The simulated {@link LogStore}. Its writes take time, may fail and may crash the node. */
final class SimulatedLogStore implements LogStore {
    /** The dependencies of the log store. */
    record Parts(
            NodeId node,
            SimulatedDisk disk,
            DiskTrouble trouble,
            SimulatedClock clock,
            CrashPlan plan,
            Invariants invariants,
            Defect defect,
            Latency writing) {}

    private final Parts parts;
    private LogWrite late = new LogWrite(Optional.empty(), List.of());
    private boolean written;

    SimulatedLogStore(Parts parts) {
        this.parts = parts;
    }

    /** Returns whether the current turn has completed its log write. */
    boolean isWritten() {
        return written;
    }

    void turnBegins() {
        written = false;
    }

    @Override
    public RecoveredState restore(long appliedIndex, long suffixBytesMax, long suffixEntriesMax) {
        return parts.defect()
                .restored(parts.node(), parts.disk().restore(appliedIndex, suffixBytesMax, suffixEntriesMax));
    }

    @Override
    public void append(Optional<HardState> hardState, List<LogEntry> entries) {
        LogWrite write = parts.defect().writing(parts.node(), new LogWrite(hardState, entries));
        if (!write.isEmpty()) {
            parts.plan().pass(CrashPoint.LOG_WRITE_LOST);
            parts.clock().spend(parts.writing().nextMicros() + parts.trouble().nextHangMicros());
            if (parts.trouble().isFailing()) {
                leave(write);
                parts.trouble().check("syncing the log");
            }
            if (parts.defect().writesLate()) {
                put(late);
                late = write;
            } else {
                put(write);
            }
            parts.plan().pass(CrashPoint.LOG_WRITE_KEPT);
        }
        written = true;
    }

    // Decides at random whether a write whose sync failed still reaches the disk.
    private void leave(LogWrite write) {
        if (parts.trouble().keepsWhatFailed()) {
            put(write);
        }
    }

    private void put(LogWrite write) {
        parts.invariants().writing(parts.node(), write);
        parts.disk().write(write.hardState(), write.entries());
        parts.invariants().written(parts.node());
    }

    @Override
    public List<LogEntry> read(LogReadRequest wanted) {
        return parts.disk().read(wanted);
    }

    @Override
    public LogBase compact(long throughIndex) {
        LogBase base = parts.disk().compact(throughIndex);
        parts.invariants().compacted(parts.node(), base);
        return base;
    }

    @Override
    public long bytes() {
        return parts.disk().bytes();
    }
}
