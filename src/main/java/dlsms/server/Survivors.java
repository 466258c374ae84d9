package dlsms.server;

import dlsms.core.storage.StoppedNode;
import dlsms.engine.raft.LogPosition;
import dlsms.engine.raft.Member;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.NodeId;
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
 * @param logs each node's last log position, by node name; never empty
 */
record Survivors(SortedMap<NodeId, LogPosition> logs) {

    private static final Pattern ONE = Pattern.compile("([A-Za-z0-9_-]{1,32})=([0-9]{1,18})\\.([0-9]{1,18})");

    /**
     * Parses a string such as {@code n1=7.1234,n2=7.1230}.
     *
     * @throws FatalCondition if the string is malformed
     */
    static Survivors parse(String text) {
        SortedMap<NodeId, LogPosition> logs = new TreeMap<>();
        for (String each : text.split(",", -1)) {
            Matcher one = ONE.matcher(each.strip());
            if (!one.matches()) {
                throw FatalCondition.usage(
                        "--survivors must be ID=TERM.INDEX,..., as recover prints it on each of them," + " not '" + each
                                + "'");
            }
            var position = new LogPosition(Long.parseLong(one.group(2)), Long.parseLong(one.group(3)));
            if (logs.put(new NodeId(one.group(1)), position) != null) {
                throw FatalCondition.usage("--survivors names " + one.group(1) + " twice");
            }
        }
        return new Survivors(logs);
    }

    /** Returns the node with the most up-to-date log. Ties are broken by name. */
    NodeId newest() {
        return logs.entrySet().stream()
                .max(Map.Entry.<NodeId, LogPosition>comparingByValue()
                        .thenComparing(
                                Map.Entry.<NodeId, LogPosition>comparingByKey().reversed()))
                .orElseThrow()
                .getKey();
    }

    /** Returns the new cluster's id, which is derived deterministically from the old id and the survivor list. */
    String clusterAfter(String former) {
        return UUID.nameUUIDFromBytes((former + " " + this).getBytes(StandardCharsets.UTF_8))
                .toString();
    }

    /** Returns why this list can't be used on the given node, or empty if it can. */
    Optional<String> objection(StoppedNode here) {
        var self = new NodeId(here.node());
        LogPosition said = logs.get(self);
        if (said == null) {
            return Optional.of("--survivors lacks " + self + ", whose data folder this is");
        }
        if (!said.equals(here.last())) {
            return Optional.of("the log of " + self + " ends at " + here.last() + ", not at " + said
                    + ": stop all survivors, then ask each of them again");
        }
        Membership members = here.members();
        List<NodeId> unknown =
                logs.keySet().stream().filter(id -> !members.contains(id)).toList();
        if (!unknown.isEmpty()) {
            return Optional.of(unknown + " are no members, as " + self + " knows them: "
                    + members.members().stream().map(Member::id).toList());
        }
        long voters = logs.keySet().stream().filter(members::isVoter).count();
        if (2 * voters > members.voters().size()) {
            return Optional.of(voters + " of " + members.voters().size()
                    + " voters are a majority: start them, nothing needs to be recovered");
        }
        return Optional.empty();
    }

    /** Returns the members that the recovery excludes. */
    List<NodeId> lost(Membership before) {
        return before.members().stream()
                .map(Member::id)
                .filter(id -> !logs.containsKey(id))
                .toList();
    }

    /**
     * Returns the new membership. Initially the only voter is the node with the most up-to-date log; the leader
     * promotes the other nodes once they have caught up.
     */
    Membership membersAfter(Membership before) {
        var after = new ArrayList<Member>();
        for (NodeId id : logs.keySet()) {
            Member member = before.member(id).orElseThrow();
            after.add(member.as(id.equals(newest()) ? Member.Role.VOTER : Member.Role.RETURNING));
        }
        return new Membership(after);
    }

    @Override
    public String toString() {
        return logs.entrySet().stream()
                .map(each -> each.getKey() + "=" + each.getValue())
                .collect(Collectors.joining(","));
    }
}
