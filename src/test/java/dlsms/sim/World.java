package dlsms.sim;

import dlsms.engine.raft.NodeId;
import java.util.SortedMap;

/** The objects shared by all parts of one simulation run. */
record World(
        Timeline timeline,
        EventLog log,
        SimulatedNetwork network,
        Disks disks,
        Invariants invariants,
        Defect defect,
        FaultSampler faultSampler,
        SortedMap<NodeId, SimulatedNode> nodes) {}
