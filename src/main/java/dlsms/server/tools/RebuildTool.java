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

    /** Whether the database has no cluster id yet. If so, the other nodes' cluster id is assumed. */
    private final boolean hasNoLibrary;

    /**
     * Reads the stopped node's information about the other members.
     *
     * @param peers the {@code --peers} value; empty to use the addresses stored in the data folder
     * @param tls the node's key folder; empty to use the path stored in the data folder
     * @throws FatalCondition if the folder has no data or is in use by a running node
     */
    public RebuildTool(Path dataDir, Optional<String> peers, Optional<Path> tls) {
        this.dataDir = dataDir;
        Optional<StoppedNodeSummary> node = FailureExplainer.run(() -> readNode(dataDir));
        this.hasNoLibrary = node.filter(each -> each.cluster().isEmpty()).isPresent();
        Optional<KnownMembers> localMembers = KnownMembers.read(dataDir)
                .or(() -> node.filter(each -> !each.node().isEmpty()).map(KnownMembers::of))
                .map(each -> node.flatMap(StoppedNodeSummary::cluster)
                        .map(each::withClusterId)
                        .orElse(each));
        Optional<KnownMembers> configuredMembers = peers.map(ConfigReader::parsePeers)
                .map(addresses -> localMembers
                        .map(each -> each.withAddresses(addresses))
                        .orElseGet(() -> new KnownMembers(
                                new NodeId("rebuild"), Optional.empty(), addresses, Optional.empty())));
        this.knownMembers = configuredMembers
                .or(() -> localMembers)
                .map(each -> tls.map(each::withTlsFolder).orElse(each));
    }

    /** Returns empty if the database is unreadable, and fails if a node is running on it. */
    private static Optional<StoppedNodeSummary> readNode(Path dataDir) {
        try {
            return Optional.of(StoppedNodeSummary.of(dataDir));
        } catch (CorruptDataException e) {
            return Optional.empty();
        }
    }

    /**
     * Asks the other nodes whether the folder can be emptied safely.
     *
     * @return the reason why it is unsafe, or empty if it is safe
     */
    public Optional<String> findUnsafeReason() {
        if (knownMembers.isEmpty()) {
            return Optional.of("the folder doesn't say who the other nodes are: name them with --peers");
        }
        KnownMembers localMembers = knownMembers.get();
        SortedMap<NodeId, InetSocketAddress> otherNodes = new TreeMap<>();
        localMembers.addresses().forEach((id, address) -> otherNodes.put(id, address.toUnresolvedAddress()));
        otherNodes.remove(localMembers.self());
        if (otherNodes.isEmpty()) {
            return Optional.of("no other node is known that holds this library");
        }
        Optional<SecurePorts> securePorts =
                localMembers.tls().map(folder -> createSecurePorts(folder, knownMembers.get()));
        try (var io = new IoLoop(securePorts)) {
            var survey = new MemberSurvey(localMembers.self(), localMembers.clusterId(), io);
            SortedMap<NodeId, Answer> answers = survey.ask(otherNodes);
            if (hasNoLibrary && !answers.isEmpty()) {
                localMembers = localMembers.withClusterId(
                        answers.firstEntry().getValue().cluster());
            }
            answers.putAll(survey.ask(findUnqueriedVoters(localMembers, otherNodes, answers)));
            return findUnsafeReason(localMembers, answers);
        } finally {
            securePorts.ifPresent(SecurePorts::close);
        }
    }

    /** Returns the voters that joined or moved after this node stopped, according to the other nodes' responses. */
    static SortedMap<NodeId, InetSocketAddress> findUnqueriedVoters(
            KnownMembers localMembers,
            SortedMap<NodeId, InetSocketAddress> queriedNodes,
            SortedMap<NodeId, Answer> answers) {
        SortedMap<NodeId, InetSocketAddress> otherNodes = new TreeMap<>();
        for (Member member : latestMembership(
                        answers.values().stream().filter(each -> isSameCluster(localMembers, each)))
                .members()) {
            if (member.isVoter()
                    && !member.address().isEmpty()
                    && !member.id().equals(localMembers.self())
                    && !answers.containsKey(member.id())) {
                otherNodes.put(
                        member.id(),
                        HostPort.parse("a member's address", member.address()).toUnresolvedAddress());
            }
        }
        otherNodes.entrySet().removeAll(queriedNodes.entrySet());
        return otherNodes;
    }

    private static Membership latestMembership(Stream<Answer> answers) {
        return answers.map(Answer::members)
                .max(Comparator.comparingLong(MembershipAt::index))
                .map(MembershipAt::membership)
                .orElse(Membership.NONE);
    }

    private static SecurePorts createSecurePorts(Path folder, KnownMembers localMembers) {
        Set<String> hosts =
                localMembers.addresses().values().stream().map(HostPort::host).collect(Collectors.toSet());
        try {
            return new SecurePorts(new TlsFolder(folder), true, () -> hosts);
        } catch (IllegalArgumentException e) {
            throw FatalCondition.usage("--tls: " + e.getMessage());
        }
    }

    /** Returns why a rebuild is unsafe, based on the other nodes' responses, or empty if it is safe. */
    static Optional<String> findUnsafeReason(KnownMembers localMembers, SortedMap<NodeId, Answer> answers) {
        if (answers.isEmpty()) {
            return Optional.of("none of the other nodes answers, so nobody is known to hold this library");
        }
        List<NodeId> foreignNodes = answers.entrySet().stream()
                .filter(each -> !isSameCluster(localMembers, each.getValue()))
                .map(Map.Entry::getKey)
                .toList();
        if (!foreignNodes.isEmpty()) {
            return Optional.of(foreignNodes + " belong to cluster "
                    + answers.get(foreignNodes.getFirst()).cluster() + ", the folder to "
                    + localMembers.clusterId().map(id -> "cluster " + id).orElse("one that it doesn't name")
                    + ": they may hold another library");
        }
        Membership members = latestMembership(answers.values().stream());
        int voterCount = members.voters().size();
        List<NodeId> remainingVoters = members.voters().stream()
                .filter(id -> answers.containsKey(id) && !id.equals(localMembers.self()))
                .toList();
        int quorumSize = voterCount / 2 + 1;
        return remainingVoters.size() >= quorumSize
                ? Optional.empty()
                : Optional.of("the cluster needs this node: " + quorumSize + " of its " + voterCount
                        + " voters must hold the library, and without this one only " + remainingVoters + " do");
    }

    private static boolean isSameCluster(KnownMembers localMembers, Answer answer) {
        return answer.isSuccessor()
                || localMembers.clusterId().filter(answer.cluster()::equals).isPresent();
    }

    /** Deletes the node's log and state. */
    public void wipe() {
        FailureExplainer.run(() -> FolderRebuild.deleteDatabases(dataDir));
    }
}
