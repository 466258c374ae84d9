package dlsms.sim;

import dlsms.engine.raft.NodeId;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The objects shared by all parts of one simulation run. */
record World(
        Timeline timeline,
        EventLog log,
        SimulatedNetwork network,
        Disks disks,
        Invariants invariants,
        Defect defect,
        Luck luck,
        SortedMap<NodeId, SimulatedNode> nodes) {

    /** Returns a view of this world that contains only the given nodes. */
    World among(List<SimulatedNode> some) {
        var known = new TreeMap<NodeId, SimulatedNode>();
        some.forEach(node -> known.put(node.id(), node));
        return new World(timeline, log, network, disks, invariants, defect, luck, known);
    }
}
