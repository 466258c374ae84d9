package dlsms.feature.doctor;

import dlsms.engine.node.NodeView;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Recognizes that too many nodes have come back with empty disks. They answer, but they may not vote, so no leader is
 * ever elected. Nodes exchange only findings, so each one without a leader reports the end of its log in one.
 */
final class LostData {

    private static final String LOG_END_TEXT = "The node has no leader, and its log ends at ";
    private static final Pattern LOG_END = Pattern.compile(Pattern.quote(LOG_END_TEXT) + "([0-9]+)\\.([0-9]+)\\.");

    private LostData() {}

    private record LogEnd(String node, long term, long index) {}

    static List<Finding> reportLogEnd(NodeView view) {
        return view.leader().isPresent()
                ? List.of()
                : List.of(CheckTopic.NODES.ok(LOG_END_TEXT + view.lastTerm() + "." + view.lastIndex() + "."));
    }

    /** Returns the problem if the voters that may still have their data are no majority. */
    static Optional<Finding> find(List<NodeView.MemberView> members, SortedMap<String, List<Finding>> findingsByNode) {
        List<LogEnd> voters = members.stream()
                .filter(member -> member.role().equals("voter"))
                .flatMap(voter ->
                        findingsByNode.get(voter.id()).stream().flatMap(finding -> parse(voter.id(), finding).stream()))
                .toList();
        List<String> emptyVoters = voters.stream()
                .filter(end -> end.index() == 0)
                .map(LogEnd::node)
                .toList();
        long voterCount =
                members.stream().filter(member -> member.role().equals("voter")).count();
        if (2 * (voterCount - emptyVoters.size()) > voterCount) {
            return Optional.empty();
        }
        // `pod recover` looks for the words "recover the cluster from NODE,".
        return voters.stream()
                .filter(end -> end.index() > 0)
                .max(Comparator.comparingLong(LogEnd::term).thenComparingLong(LogEnd::index))
                .map(newest -> CheckTopic.NODES.problem(
                        "The data of " + String.join(", ", emptyVoters) + " is lost, so no leader can be elected."
                                + " Bring back their disks, or recover the cluster from " + newest.node()
                                + ", which has the newest log.",
                        Remedy.RECOVER));
    }

    private static Optional<LogEnd> parse(String node, Finding finding) {
        Matcher position = LOG_END.matcher(finding.text());
        return position.matches()
                ? Optional.of(new LogEnd(node, Long.parseLong(position.group(1)), Long.parseLong(position.group(2))))
                : Optional.empty();
    }
}
