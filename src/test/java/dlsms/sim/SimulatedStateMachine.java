package dlsms.sim;

import dlsms.core.statemachine.LibraryMachine;
import dlsms.engine.port.AppliedProposal;
import dlsms.engine.port.DiskException;
import dlsms.engine.port.StateMachine;
import dlsms.engine.raft.LogEntry;
import dlsms.engine.raft.NodeId;
import java.util.List;

/** Wraps a node's state machine to inject crashes and to report applied entries to the invariants. */
final class SimulatedStateMachine implements StateMachine {
    private final NodeId node;
    private final LibraryMachine machine;
    private final CrashPlan crashPlan;
    private final World world;

    SimulatedStateMachine(NodeId node, LibraryMachine machine, CrashPlan plan, World world) {
        this.node = node;
        this.machine = machine;
        this.crashPlan = plan;
        this.world = world;
    }

    @Override
    public List<AppliedProposal> apply(List<LogEntry> committed) {
        if (committed.isEmpty()) {
            return machine.apply(committed);
        }
        crashPlan.crashIfPlanned(CrashPoint.BEFORE_APPLY);
        List<LogEntry> entries = world.defect().onCommit(node, committed);
        world.invariants().beforeApply(node, machine.appliedIndex(), entries);
        List<AppliedProposal> results = applyEntries(entries);
        world.log().add(node + " applies up to " + machine.appliedIndex());
        world.invariants().afterApply(node, committed, results, machine);
        crashPlan.crashIfPlanned(CrashPoint.AFTER_APPLY);
        return results;
    }

    // Applies the entries. Reads see the new state even if writing it fails, so it is checked like any other state.
    private List<AppliedProposal> applyEntries(List<LogEntry> entries) {
        try {
            return machine.apply(world.invariants().history().time().shift(entries));
        } catch (DiskException e) {
            world.invariants().afterReload(node, machine);
            throw e;
        }
    }

    @Override
    public void reload() {
        machine.reload();
        world.log().add(node + " has reloaded what was applied up to " + machine.appliedIndex());
        world.invariants().afterReload(node, machine);
    }

    @Override
    public long appliedIndex() {
        return machine.appliedIndex();
    }
}
