package dlsms.server.tools;

import dlsms.core.storage.StoppedNodeSummary;
import dlsms.engine.raft.LogPosition;
import dlsms.engine.raft.Member;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.NodeId;
import dlsms.server.exit.FatalCondition;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A cluster's surviving nodes and their last log positions. Every survivor gets the same list and so makes the same
 * decision: the node with the most up-to-date log continues, and the other nodes join it. That log contains every entry
 * that any survivor knows to be committed (§5.4.1).
 *
 * @param lastPositions each node's last log position, by node name; never empty
 */
record Survivors(SortedMap<NodeId, LogPosition> lastPositions) {

    private static final Pattern ENTRY_PATTERN = Pattern.compile("([A-Za-z0-9_-]{1,32})=([0-9]{1,18})\\.([0-9]{1,18})");

    /**
     * Parses a string such as {@code n1=7.1234,n2=7.1230}.
     *
     * @throws FatalCondition if the string is malformed
     */
    static Survivors parse(String text) {
        SortedMap<NodeId, LogPosition> positions = new TreeMap<>();
        for (String each : text.split(",", -1)) {
            Matcher matcher = ENTRY_PATTERN.matcher(each.strip());
            if (!matcher.matches()) {
                throw FatalCondition.usage(
                        "--survivors must be ID=TERM.INDEX,..., as recover prints it on each of them," + " not '" + each
                                + "'");
            }
            var position = new LogPosition(Long.parseLong(matcher.group(2)), Long.parseLong(matcher.group(3)));
            if (positions.put(new NodeId(matcher.group(1)), position) != null) {
                throw FatalCondition.usage("--survivors names " + matcher.group(1) + " twice");
            }
        }
        return new Survivors(positions);
    }

    /** Returns the node with the most up-to-date log. Ties are broken by name. */
    NodeId mostUpToDateNode() {
        return lastPositions.entrySet().stream()
                .max(Map.Entry.<NodeId, LogPosition>comparingByValue()
                        .thenComparing(
                                Map.Entry.<NodeId, LogPosition>comparingByKey().reversed()))
                .orElseThrow()
                .getKey();
    }

    /** Returns the new cluster's id, which is derived deterministically from the old id and the survivor list. */
    String newClusterId(String formerClusterId) {
        return UUID.nameUUIDFromBytes((formerClusterId + " " + this).getBytes(StandardCharsets.UTF_8))
                .toString();
    }

    /** Returns why this list can't be used on the given node, or empty if it can. */
    Optional<String> findProblem(StoppedNodeSummary node) {
        var self = new NodeId(node.node());
        LogPosition listedPosition = lastPositions.get(self);
        if (listedPosition == null) {
            return Optional.of("--survivors lacks " + self + ", whose data folder this is");
        }
        if (!listedPosition.equals(node.lastPosition())) {
            return Optional.of("the log of " + self + " ends at " + node.lastPosition() + ", not at " + listedPosition
                    + ": stop all survivors, then ask each of them again");
        }
        Membership members = node.members();
        List<NodeId> unknownNodes = lastPositions.keySet().stream()
                .filter(id -> !members.contains(id))
                .toList();
        if (!unknownNodes.isEmpty()) {
            return Optional.of(unknownNodes + " are no members, as " + self + " knows them: "
                    + members.members().stream().map(Member::id).toList());
        }
        long voterCount =
                lastPositions.keySet().stream().filter(members::isVoter).count();
        if (2 * voterCount > members.voters().size()) {
            return Optional.of(voterCount + " of " + members.voters().size()
                    + " voters are a majority: start them, nothing needs to be recovered");
        }
        return Optional.empty();
    }

    /** Returns the members that the recovery excludes. */
    List<NodeId> excludedMembers(Membership oldMembership) {
        return oldMembership.members().stream()
                .map(Member::id)
                .filter(id -> !lastPositions.containsKey(id))
                .toList();
    }

    /**
     * Returns the new membership. Initially the only voter is the node with the most up-to-date log; the leader
     * promotes the other nodes once they have caught up.
     */
    Membership newMembership(Membership oldMembership) {
        var newMembers = new ArrayList<Member>();
        for (NodeId id : lastPositions.keySet()) {
            Member member = oldMembership.member(id).orElseThrow();
            newMembers.add(member.withRole(id.equals(mostUpToDateNode()) ? Member.Role.VOTER : Member.Role.RETURNING));
        }
        return new Membership(newMembers);
    }

    @Override
    public String toString() {
        return lastPositions.entrySet().stream()
                .map(each -> each.getKey() + "=" + each.getValue())
                .collect(Collectors.joining(","));
    }
}
