package dlsms.server.tools;

import dlsms.core.codec.CorruptDataException;
import dlsms.core.storage.FolderRebuild;
import dlsms.core.storage.StoppedNodeSummary;
import dlsms.engine.raft.Member;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.MembershipAt;
import dlsms.engine.raft.NodeId;
import dlsms.engine.transport.IoLoop;
import dlsms.engine.transport.MemberSurvey;
import dlsms.engine.transport.MemberSurvey.Answer;
import dlsms.net.tls.SecurePorts;
import dlsms.net.tls.TlsFolder;
import dlsms.server.config.ConfigReader;
import dlsms.server.config.HostPort;
import dlsms.server.exit.FailureExplainer;
import dlsms.server.exit.FatalCondition;
import dlsms.server.folder.KnownMembers;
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

    private final Path dataDir;
    private final Optional<KnownMembers> knownMembers;

    /**
     * Reads the stopped node's information about the other members.
     *
     * @param peers the {@code --peers} value; empty to use the addresses stored in the data folder
     * @param tls the node's key folder; empty to use the path stored in the data folder
     * @throws FatalCondition if the folder has no data or is in use by a running node
     */
    public RebuildTool(Path dataDir, Optional<String> peers, Optional<Path> tls) {
        this.dataDir = dataDir;
        Optional<KnownMembers> local = FailureExplainer.run(() -> knownMembers(dataDir));
        Optional<KnownMembers> configured = peers.map(ConfigReader::peers)
                .map(addresses -> local.map(each -> each.withAddresses(addresses))
                        .orElseGet(() -> new KnownMembers(
                                new NodeId("rebuild"), Optional.empty(), addresses, Optional.empty())));
        this.knownMembers = configured
                .or(() -> local)
                .map(each -> tls.map(each::withTlsFolder).orElse(each));
    }

    private static Optional<KnownMembers> knownMembers(Path dataDir) {
        Optional<KnownMembers> written = KnownMembers.read(dataDir);
        try {
            StoppedNodeSummary node = StoppedNodeSummary.of(dataDir); // fails if a node is running there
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
    public Optional<String> findObstacle() {
        if (knownMembers.isEmpty()) {
            return Optional.of("the folder doesn't say who the other nodes are: name them with --peers");
        }
        KnownMembers local = knownMembers.get();
        SortedMap<NodeId, InetSocketAddress> others = new TreeMap<>();
        local.addresses().forEach((id, address) -> others.put(id, address.unresolved()));
        others.remove(local.self());
        if (others.isEmpty()) {
            return Optional.of("no other node is known that holds this library");
        }
        Optional<SecurePorts> secure = local.tls().map(folder -> securePorts(folder, local));
        try (var io = new IoLoop(secure)) {
            var survey = new MemberSurvey(local.self(), local.cluster(), io);
            SortedMap<NodeId, Answer> answers = survey.ask(others);
            answers.putAll(survey.ask(unqueriedVoters(local, others, answers)));
            return findObstacle(local, answers);
        } finally {
            secure.ifPresent(SecurePorts::close);
        }
    }

    /** Returns the voters that joined or moved after this node stopped, according to the other nodes' responses. */
    static SortedMap<NodeId, InetSocketAddress> unqueriedVoters(
            KnownMembers local, SortedMap<NodeId, InetSocketAddress> queried, SortedMap<NodeId, Answer> answers) {
        SortedMap<NodeId, InetSocketAddress> others = new TreeMap<>();
        for (Member member : latestMembership(answers.values().stream().filter(each -> isSameCluster(local, each)))
                .members()) {
            if (member.isVoter()
                    && !member.address().isEmpty()
                    && !member.id().equals(local.self())
                    && !answers.containsKey(member.id())) {
                others.put(
                        member.id(),
                        HostPort.parse("a member's address", member.address()).unresolved());
            }
        }
        others.entrySet().removeAll(queried.entrySet());
        return others;
    }

    private static Membership latestMembership(Stream<Answer> answers) {
        return answers.map(Answer::members)
                .max(Comparator.comparingLong(MembershipAt::index))
                .map(MembershipAt::membership)
                .orElse(Membership.NONE);
    }

    private static SecurePorts securePorts(Path folder, KnownMembers local) {
        Set<String> hosts =
                local.addresses().values().stream().map(HostPort::host).collect(Collectors.toSet());
        try {
            return new SecurePorts(new TlsFolder(folder), true, () -> hosts);
        } catch (IllegalArgumentException e) {
            throw FatalCondition.usage("--tls: " + e.getMessage());
        }
    }

    /** Returns why a rebuild is unsafe, based on the other nodes' responses, or empty if it is safe. */
    static Optional<String> findObstacle(KnownMembers local, SortedMap<NodeId, Answer> answers) {
        if (answers.isEmpty()) {
            return Optional.of("none of the other nodes answers, so nobody is known to hold this library");
        }
        List<NodeId> foreignNodes = answers.entrySet().stream()
                .filter(each -> !isSameCluster(local, each.getValue()))
                .map(Map.Entry::getKey)
                .toList();
        if (!foreignNodes.isEmpty()) {
            return Optional.of(foreignNodes + " belong to cluster "
                    + answers.get(foreignNodes.getFirst()).cluster() + ", the folder to "
                    + local.cluster().map(id -> "cluster " + id).orElse("one that it doesn't name")
                    + ": they may hold another library");
        }
        Membership members = latestMembership(answers.values().stream());
        int voters = members.voters().size();
        List<NodeId> remaining = members.voters().stream()
                .filter(id -> answers.containsKey(id) && !id.equals(local.self()))
                .toList();
        int needed = voters / 2 + 1;
        return remaining.size() >= needed
                ? Optional.empty()
                : Optional.of("the cluster needs this node: " + needed + " of its " + voters
                        + " voters must hold the library, and without this one only " + remaining + " do");
    }

    private static boolean isSameCluster(KnownMembers local, Answer answer) {
        return answer.isSuccessor()
                || local.cluster().filter(answer.cluster()::equals).isPresent();
    }

    /** Deletes the node's log and state. */
    public void wipe() {
        FailureExplainer.run(() -> FolderRebuild.deleteDatabases(dataDir));
    }
}
