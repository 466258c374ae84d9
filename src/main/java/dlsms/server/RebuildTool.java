package dlsms.server;

import dlsms.core.codec.CorruptDataException;
import dlsms.core.storage.FolderRebuild;
import dlsms.core.storage.StoppedNode;
import dlsms.engine.raft.Member;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.MembershipAt;
import dlsms.engine.raft.NodeId;
import dlsms.engine.transport.IoLoop;
import dlsms.engine.transport.MemberSurvey;
import dlsms.engine.transport.MemberSurvey.Answer;
import dlsms.net.tls.SecurePorts;
import dlsms.net.tls.TlsFolder;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Empties a stopped node's data folder, so that the cluster resends the whole state. This is safe only if the other
 * nodes have the data and can operate without this node in the meantime.
 */
public final class RebuildTool {

    private final Path data;
    private final Optional<KnownMembers> known;

    /**
     * Reads the stopped node's information about the other members.
     *
     * @param peers the {@code --peers} value; empty to use the addresses stored in the data folder
     * @param tls the node's key folder; empty to use the path stored in the data folder
     * @throws FatalCondition if the folder has no data or is in use by a running node
     */
    public RebuildTool(Path data, Optional<String> peers, Optional<Path> tls) {
        this.data = data;
        Optional<KnownMembers> here = FailureExplainer.run(() -> known(data));
        Optional<KnownMembers> told = peers.map(ConfigReader::peers)
                .map(addresses -> here.map(each -> each.at(addresses))
                        .orElseGet(() -> new KnownMembers(
                                new NodeId("rebuild"), Optional.empty(), addresses, Optional.empty())));
        this.known = told.or(() -> here).map(each -> tls.map(each::with).orElse(each));
    }

    private static Optional<KnownMembers> known(Path data) {
        Optional<KnownMembers> written = KnownMembers.read(data);
        try {
            StoppedNode node = StoppedNode.of(data); // fails if a node is running there
            return written.or(() ->
                    Optional.of(node).filter(each -> !each.node().isEmpty()).map(KnownMembers::of));
        } catch (CorruptDataException e) {
            return written;
        }
    }

    /**
     * Asks the other nodes whether the folder can be emptied safely.
     *
     * @return the reason why it is unsafe, or empty if it is safe
     */
    public Optional<String> objection() {
        if (known.isEmpty()) {
            return Optional.of("the folder doesn't say who the other nodes are: name them with --peers");
        }
        KnownMembers here = known.get();
        SortedMap<NodeId, InetSocketAddress> others = new TreeMap<>();
        here.addresses().forEach((id, address) -> others.put(id, address.unresolved()));
        others.remove(here.self());
        if (others.isEmpty()) {
            return Optional.of("no other node is known that holds this library");
        }
        Optional<SecurePorts> secure = here.tls().map(folder -> ports(folder, here));
        try (var io = new IoLoop(secure)) {
            var survey = new MemberSurvey(here.self(), here.cluster(), io);
            SortedMap<NodeId, Answer> answers = survey.ask(others);
            answers.putAll(survey.ask(elsewhere(here, others, answers)));
            return objection(here, answers);
        } finally {
            secure.ifPresent(SecurePorts::close);
        }
    }

    /** Returns the voters that joined or moved after this node stopped, according to the other nodes' responses. */
    static SortedMap<NodeId, InetSocketAddress> elsewhere(
            KnownMembers here, SortedMap<NodeId, InetSocketAddress> asked, SortedMap<NodeId, Answer> answers) {
        SortedMap<NodeId, InetSocketAddress> others = new TreeMap<>();
        for (Member member : newest(answers.values().stream().filter(each -> isOf(here, each)))
                .members()) {
            if (member.isVoter()
                    && !member.address().isEmpty()
                    && !member.id().equals(here.self())
                    && !answers.containsKey(member.id())) {
                others.put(
                        member.id(),
                        HostPort.parse("a member's address", member.address()).unresolved());
            }
        }
        others.entrySet().removeAll(asked.entrySet());
        return others;
    }

    private static Membership newest(Stream<Answer> answers) {
        return answers.map(Answer::members)
                .max(Comparator.comparingLong(MembershipAt::index))
                .map(MembershipAt::membership)
                .orElse(Membership.NONE);
    }

    private static SecurePorts ports(Path folder, KnownMembers here) {
        Set<String> hosts =
                here.addresses().values().stream().map(HostPort::host).collect(Collectors.toSet());
        try {
            return new SecurePorts(new TlsFolder(folder), true, () -> hosts);
        } catch (IllegalArgumentException e) {
            throw FatalCondition.usage("--tls: " + e.getMessage());
        }
    }

    /** Returns why a rebuild is unsafe, based on the other nodes' responses, or empty if it is safe. */
    static Optional<String> objection(KnownMembers here, SortedMap<NodeId, Answer> answers) {
        if (answers.isEmpty()) {
            return Optional.of("none of the other nodes answers, so nobody is known to hold this library");
        }
        List<NodeId> strangers = answers.entrySet().stream()
                .filter(each -> !isOf(here, each.getValue()))
                .map(Map.Entry::getKey)
                .toList();
        if (!strangers.isEmpty()) {
            return Optional.of(strangers + " belong to cluster "
                    + answers.get(strangers.getFirst()).cluster() + ", the folder to "
                    + here.cluster().map(id -> "cluster " + id).orElse("one that it doesn't name")
                    + ": they may hold another library");
        }
        Membership members = newest(answers.values().stream());
        int voters = members.voters().size();
        List<NodeId> left = members.voters().stream()
                .filter(id -> answers.containsKey(id) && !id.equals(here.self()))
                .toList();
        int needed = voters / 2 + 1;
        return left.size() >= needed
                ? Optional.empty()
                : Optional.of("the cluster needs this node: " + needed + " of its " + voters
                        + " voters must hold the library, and without this one only " + left + " do");
    }

    private static boolean isOf(KnownMembers here, Answer answer) {
        return answer.succeeds()
                || here.cluster().filter(answer.cluster()::equals).isPresent();
    }

    /** Deletes the node's log and state. */
    public void empty() {
        FailureExplainer.run(() -> FolderRebuild.of(data));
    }
}
