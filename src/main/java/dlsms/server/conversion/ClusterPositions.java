package dlsms.server.conversion;

import dlsms.engine.raft.Member;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.NodeId;
import dlsms.server.exit.FatalCondition;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The positions of all members of a stopped cluster. A write is acknowledged only after a node has applied it, so the
 * node that has applied the most has every acknowledged write.
 */
record ClusterPositions(Membership members, SortedMap<NodeId, NodePosition> positions) {

    /** Returns the position of a cluster's only member. */
    static ClusterPositions ofSingleNode(Membership members, NodePosition position) {
        var positions = new TreeMap<NodeId, NodePosition>();
        positions.put(position.node(), position);
        return new ClusterPositions(members, positions);
    }

    /**
     * Parses a list such as {@code n1=7.1234,n2=7.1230+4}.
     *
     * @param own the position of the node on which the list is used
     * @throws FatalCondition if the list is malformed, lacks a member, or has another position for this node
     */
    static ClusterPositions parse(String text, Membership members, NodePosition own) {
        var positions = new TreeMap<NodeId, NodePosition>();
        for (String each : text.split(",", -1)) {
            NodePosition position = NodePosition.parse(each);
            if (positions.put(position.node(), position) != null) {
                throw FatalCondition.usage("--positions names " + position.node() + " twice");
            }
        }
        List<NodeId> memberIds = members.members().stream().map(Member::id).toList();
        if (!positions.keySet().containsAll(memberIds) || positions.size() != memberIds.size()) {
            throw FatalCondition.usage("--positions names " + positions.keySet() + ", but the members are " + memberIds
                    + ". List each member; one that has no data has the position 0.0");
        }
        if (!own.equals(positions.get(own.node()))) {
            throw FatalCondition.usage("--positions lacks this node's position, " + own
                    + ". Stop all nodes, and then ask each of them again");
        }
        return new ClusterPositions(members, positions);
    }

    /**
     * Returns the node to convert. Ties go to the newest log, a voter and the first name, so that the same list never
     * lets two nodes convert.
     */
    NodePosition mostApplied() {
        return positions.values().stream()
                .max(Comparator.comparingLong(NodePosition::appliedIndex)
                        .thenComparing(NodePosition::last)
                        .thenComparing(each -> members.isVoter(each.node()))
                        .thenComparing(NodePosition::node, Comparator.reverseOrder()))
                .orElseThrow();
    }

    /** Returns the nodes whose logs have entries that the converted node lacks. No node has applied those. */
    List<NodeId> nodesWithNewerLogs() {
        return positions.values().stream()
                .filter(each -> each.last().compareTo(mostApplied().last()) > 0)
                .map(NodePosition::node)
                .toList();
    }

    /** Returns the highest term in any log. */
    long highestTerm() {
        return positions.values().stream()
                .mapToLong(each -> each.last().term())
                .max()
                .orElseThrow();
    }

    /**
     * Returns the members after the conversion. The other nodes get new disk ids, and adopt them when they replace
     * their old databases. The converted node therefore can't be elected while a majority still has its old data.
     *
     * @param diskId the disk id of the converted node
     */
    Membership membersAfterConversion(long diskId) {
        NodeId converted = mostApplied().node();
        return new Membership(members.members().stream()
                .map(member -> member.id().equals(converted)
                        ? member.withRole(Member.Role.VOTER).withDiskId(diskId)
                        : member.withDiskId(positions.get(member.id()).diskIdAfterConversion()))
                .toList());
    }
}
