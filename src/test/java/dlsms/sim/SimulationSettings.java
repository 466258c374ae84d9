package dlsms.sim;

import dlsms.core.model.Policy;
import dlsms.engine.node.NodeSettings;
import dlsms.engine.raft.NodeId;
import dlsms.engine.raft.RaftSettings;
import dlsms.engine.time.ClockReadings;
import java.time.Duration;

/** The settings that all nodes of a run share. */
record SimulationSettings(
        Duration tick,
        int electionTicks,
        int heartbeatTicks,
        RaftSettings.Limits raftLimits,
        NodeSettings.Limits nodeLimits,
        NodeSettings.Maintenance upkeep,
        Policy policy) {

    /** Batch from two proposals on, because the simulation has few clients and each uses its own node. */
    private static final NodeSettings.Batching BATCHING = new NodeSettings.Batching(
            NodeSettings.Batching.DEFAULT.inFlightWaitMax(), NodeSettings.Batching.DEFAULT.lingerMax(), 2);

    /** Stricter clock settings than in production: a skew of a few seconds is too much, and readings expire quickly. */
    static final NodeSettings.ClockSync CLOCKS = new NodeSettings.ClockSync(
            NodeSettings.ClockSync.DEFAULT.pollInterval(),
            Duration.ofSeconds(2),
            NodeSettings.ClockSync.DEFAULT.agreementTimeout(),
            new ClockReadings.Limits(10_000_000, 5_000));

    /** Returns a copy whose tick duration is multiplied by {@code longer}. */
    SimulationSettings withTickScaled(double longer) {
        Duration other = Duration.ofNanos((long) (tick.toNanos() * longer));
        return new SimulationSettings(other, electionTicks, heartbeatTicks, raftLimits, nodeLimits, upkeep, policy);
    }

    long tickMicros() {
        return tick.toNanos() / 1_000;
    }

    NodeSettings forNode(NodeId node, SimulatedDisk disk) {
        var raft = new RaftSettings(node, disk.number(), disk.founders(), electionTicks, heartbeatTicks, raftLimits);
        return new NodeSettings(raft, tick, nodeLimits, upkeep, NodeSettings.AdmissionLimits.DEFAULT, BATCHING, CLOCKS);
    }
}
