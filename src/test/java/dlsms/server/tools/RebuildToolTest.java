package dlsms.server.tools;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.value.Level;
import dlsms.engine.raft.Member;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.MembershipAt;
import dlsms.engine.raft.NodeId;
import dlsms.engine.transport.MemberSurvey.Answer;
import dlsms.server.config.ConfigReader;
import dlsms.server.folder.KnownMembers;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a node's folder may be emptied only if the other nodes have the data and a majority without it. */
class RebuildToolTest {

    private static final KnownMembers N1 = known("library");

    @Test
    void oneOfThreeNodesMayBeRebuilt() {
        assertThat(RebuildTool.findUnsafeReason(N1, answers("n2", "n3"))).isEmpty();
    }

    @Test
    void oneOfTwoNodesMayNotBeRebuilt() {
        var ofTwo = new TreeMap<>(answers("n2"));
        ofTwo.put(new NodeId("n2"), new Answer(members("n1", "n2"), "library", false, Level.NEWEST.number()));

        assertThat(RebuildTool.findUnsafeReason(N1, ofTwo)).get().asString().contains("2 of its 2 voters", "only [n2]");
    }

    @Test
    void rebuildIsRefusedWhileAnotherNodeIsDown() {
        assertThat(RebuildTool.findUnsafeReason(N1, answers("n3")))
                .get()
                .asString()
                .contains("2 of its 3 voters", "only [n3]");
    }

    /** The member list in the folder dates from the node's last run. */
    @Test
    void membersThatJoinedOrMovedLaterAreQueriedToo() {
        SortedMap<NodeId, InetSocketAddress> asked = new TreeMap<>();
        for (int number = 1; number <= 3; number++) {
            asked.put(new NodeId("n" + number), InetSocketAddress.createUnresolved("lib" + number, 9190));
        }
        var now = new Membership(Stream.of("n1@lib1:9190", "n2@lib2:9190", "n3@moved:9190", "n4@lib4:9190")
                .map(text -> text.split("@"))
                .map(part -> new Member(new NodeId(part[0]), part[1], Member.Role.VOTER, 0))
                .toList());
        SortedMap<NodeId, Answer> answers = new TreeMap<>();
        answers.put(new NodeId("n2"), new Answer(new MembershipAt(9, now), "library", false, Level.NEWEST.number()));

        assertThat(RebuildTool.findUnqueriedVoters(N1, asked, answers))
                .isEqualTo(Map.of(
                        new NodeId("n3"), InetSocketAddress.createUnresolved("moved", 9190),
                        new NodeId("n4"), InetSocketAddress.createUnresolved("lib4", 9190)));
        assertThat(RebuildTool.findUnqueriedVoters(known("another"), asked, answers))
                .isEmpty();
    }

    @Test
    void rebuildIsRefusedIfNoNodeAnswers() {
        assertThat(RebuildTool.findUnsafeReason(N1, new TreeMap<>()))
                .get()
                .asString()
                .contains("none of the other nodes");
    }

    @Test
    void emptyClusterWithTheSameNodesDoesNotCountAsACopy() {
        assertThat(RebuildTool.findUnsafeReason(known("of before"), answers("n2", "n3")))
                .get()
                .asString()
                .contains("[n2, n3] belong to cluster library", "cluster of before");
    }

    @Test
    void abandonedNodeMayBeRebuilt() {
        SortedMap<NodeId, Answer> successors = new TreeMap<>();
        successors.put(new NodeId("n2"), new Answer(members("n2"), "the next one", true, Level.NEWEST.number()));

        assertThat(RebuildTool.findUnsafeReason(N1, successors)).isEmpty();
    }

    @Test
    void knownMembersFileSurvivesARoundTrip(@TempDir Path folder) throws Exception {
        var written = N1.withAddresses(ConfigReader.parsePeers("n1@[::1]:9190,n2@lib2.example.org:9190"))
                .withTlsFolder(Path.of("/etc/dlsms/tls"));
        Files.writeString(folder.resolve(KnownMembers.FILE_NAME), written.format());

        assertThat(KnownMembers.read(folder)).contains(written);
        assertThat(KnownMembers.read(folder.resolve("none"))).isEmpty();
    }

    private static KnownMembers known(String cluster) {
        return new KnownMembers(new NodeId("n1"), Optional.of(cluster), new TreeMap<>(), Optional.empty());
    }

    private static SortedMap<NodeId, Answer> answers(String... answering) {
        SortedMap<NodeId, Answer> answers = new TreeMap<>();
        for (String id : answering) {
            answers.put(new NodeId(id), new Answer(members("n1", "n2", "n3"), "library", false, Level.NEWEST.number()));
        }
        return answers;
    }

    private static MembershipAt members(String... voters) {
        return new MembershipAt(
                7,
                new Membership(Arrays.stream(voters)
                        .map(id -> new Member(new NodeId(id), "", Member.Role.VOTER, 0))
                        .toList()));
    }
}
