package dlsms.sim;

import dlsms.engine.port.LogStore;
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
    record Dependencies(
            NodeId node,
            SimulatedDisk disk,
            DiskFaultState diskFaults,
            SimulatedClock clock,
            CrashPlan crashPlan,
            Invariants invariants,
            Defect defect,
            Latency writeLatency) {}

    private final Dependencies dependencies;
    private LogWrite delayedWrite = new LogWrite(Optional.empty(), List.of());
    private boolean written;

    SimulatedLogStore(Dependencies parts) {
        this.dependencies = parts;
    }

    /** Returns whether the current turn has completed its log write. */
    boolean isWritten() {
        return written;
    }

    void beginTurn() {
        written = false;
    }

    @Override
    public RecoveredState restore(long appliedIndex, long suffixBytesMax, long suffixEntriesMax) {
        return dependencies
                .defect()
                .onRestore(
                        dependencies.node(),
                        dependencies.disk().restore(appliedIndex, suffixBytesMax, suffixEntriesMax));
    }

    @Override
    public void append(Optional<HardState> hardState, List<LogEntry> entries) {
        LogWrite write = dependencies.defect().onWrite(dependencies.node(), new LogWrite(hardState, entries));
        if (!write.isEmpty()) {
            dependencies.crashPlan().crashIfPlanned(CrashPoint.LOG_WRITE_LOST);
            dependencies
                    .clock()
                    .spend(dependencies.writeLatency().nextMicros()
                            + dependencies.diskFaults().nextHangMicros());
            if (dependencies.diskFaults().isFailing()) {
                maybePersist(write);
                dependencies.diskFaults().check("syncing the log");
            }
            if (dependencies.defect().writesLate()) {
                persist(delayedWrite);
                delayedWrite = write;
            } else {
                persist(write);
            }
            dependencies.crashPlan().crashIfPlanned(CrashPoint.LOG_WRITE_KEPT);
        }
        written = true;
    }

    // Decides at random whether a write whose sync failed still reaches the disk.
    private void maybePersist(LogWrite write) {
        if (dependencies.diskFaults().persistsFailedWrite()) {
            persist(write);
        }
    }

    private void persist(LogWrite write) {
        dependencies.invariants().beforeWrite(dependencies.node(), write);
        dependencies.disk().write(write.hardState(), write.entries());
        dependencies.invariants().afterWrite(dependencies.node());
    }

    @Override
    public List<LogEntry> read(LogReadRequest wanted) {
        return dependencies.disk().read(wanted);
    }

    @Override
    public LogBase compact(long throughIndex) {
        LogBase base = dependencies.disk().compact(throughIndex);
        dependencies.invariants().afterCompaction(dependencies.node(), base);
        return base;
    }

    @Override
    public long bytes() {
        return dependencies.disk().bytes();
    }
}
