package dlsms.sim;

import dlsms.core.seat.Policy;
import dlsms.engine.node.NodeSettings;
import dlsms.engine.raft.NodeId;
import dlsms.engine.raft.RaftSettings;
import dlsms.engine.time.ClockReadings;
import java.time.Duration;

/** The settings that all nodes of a run share. */
record Tuning(
        Duration tick,
        int electionTicks,
        int heartbeatTicks,
        RaftSettings.Limits raftLimits,
        NodeSettings.Limits nodeLimits,
        NodeSettings.Upkeep upkeep,
        Policy policy) {

    /** Batch from two proposals on, because the simulation has few clients and each uses its own node. */
    private static final NodeSettings.Gather GATHER = new NodeSettings.Gather(
            NodeSettings.Gather.DEFAULT.underWayMax(), NodeSettings.Gather.DEFAULT.pauseMax(), 2);

    /** Stricter clock settings than in production: a skew of a few seconds is too much, and readings expire quickly. */
    static final NodeSettings.Clocks CLOCKS = new NodeSettings.Clocks(
            NodeSettings.Clocks.DEFAULT.every(),
            Duration.ofSeconds(2),
            NodeSettings.Clocks.DEFAULT.patience(),
            new ClockReadings.Limits(10_000_000, 5_000));

    /** Returns a copy whose tick duration is multiplied by {@code longer}. */
    Tuning ticking(double longer) {
        Duration other = Duration.ofNanos((long) (tick.toNanos() * longer));
        return new Tuning(other, electionTicks, heartbeatTicks, raftLimits, nodeLimits, upkeep, policy);
    }

    long tickMicros() {
        return tick.toNanos() / 1_000;
    }

    NodeSettings of(NodeId node, SimulatedDisk disk) {
        var raft = new RaftSettings(node, disk.number(), disk.founders(), electionTicks, heartbeatTicks, raftLimits);
        return new NodeSettings(raft, tick, nodeLimits, upkeep, NodeSettings.Waiting.DEFAULT, GATHER, CLOCKS);
    }
}
