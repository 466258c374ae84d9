package dlsms.sim;

import dlsms.core.statemachine.SeatMachine;
import dlsms.engine.node.AppliedProposal;
import dlsms.engine.node.DiskException;
import dlsms.engine.node.StateMachine;
import dlsms.engine.raft.LogEntry;
import dlsms.engine.raft.NodeId;
import java.util.List;

/** Wraps a node's state machine to inject crashes and to report applied entries to the invariants. */
final class SimulatedStateMachine implements StateMachine {
    private final NodeId node;
    private final SeatMachine machine;
    private final CrashPlan plan;
    private final World world;

    SimulatedStateMachine(NodeId node, SeatMachine machine, CrashPlan plan, World world) {
        this.node = node;
        this.machine = machine;
        this.plan = plan;
        this.world = world;
    }

    @Override
    public List<AppliedProposal> apply(List<LogEntry> committed) {
        if (committed.isEmpty()) {
            return machine.apply(committed);
        }
        plan.pass(CrashPoint.BEFORE_APPLY);
        List<LogEntry> entries = world.defect().committed(node, committed);
        world.invariants().applying(node, machine.appliedIndex(), entries);
        List<AppliedProposal> results = applied(entries);
        world.log().line(node + " applies up to " + machine.appliedIndex());
        world.invariants().applied(node, committed, results, machine);
        plan.pass(CrashPoint.AFTER_APPLY);
        return results;
    }

    // Applies the entries. Reads see the new state even if writing it fails, so it is checked like any other state.
    private List<AppliedProposal> applied(List<LogEntry> entries) {
        try {
            return machine.apply(world.invariants().history().time().shift(entries));
        } catch (DiskException e) {
            world.invariants().reloaded(node, machine);
            throw e;
        }
    }

    @Override
    public void reload() {
        machine.reload();
        world.log().line(node + " has reloaded what was applied up to " + machine.appliedIndex());
        world.invariants().reloaded(node, machine);
    }

    @Override
    public long appliedIndex() {
        return machine.appliedIndex();
    }
}
