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

    /** With few clients, each on a node of its own, two that are answered together are many. */
    private static final NodeSettings.Gather GATHER = new NodeSettings.Gather(
            NodeSettings.Gather.DEFAULT.underWayMax(), NodeSettings.Gather.DEFAULT.pauseMax(), 2);

    /** Nearer to each other than usual, so that a few seconds are too much; readings are old after a short while. */
    static final NodeSettings.Clocks CLOCKS = new NodeSettings.Clocks(
            NodeSettings.Clocks.DEFAULT.every(),
            Duration.ofSeconds(2),
            NodeSettings.Clocks.DEFAULT.patience(),
            new ClockReadings.Limits(10_000_000, 5_000));

    /** The same for a node whose ticks are so much longer. */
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
