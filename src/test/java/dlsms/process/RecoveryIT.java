package dlsms.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.tier.Tier;
import dlsms.wire.library.GetStatusResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests restarts, address changes, and disaster recovery with the exact commands of docs/runbook.md. Each test starts
 * from the cluster that the previous test left.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tier.Release
class RecoveryIT {

    private static final Duration SOON = Duration.ofSeconds(90);
    private static final List<String> OPTIONS = List.of("--sample-data");

    private static final List<RealCluster> prepared = new ArrayList<>();
    private static Path folder;
    private static RealCluster cluster;

    @RegisterExtension
    static final SharedClusterSteps steps = new SharedClusterSteps(() -> cluster);

    @BeforeAll
    static void start() {
        folder = RealCluster.newFolder("Recovery");
        cluster = onNewPorts(3).startAll();
    }

    @AfterAll
    static void stop() {
        prepared.forEach(each -> each.nodes().forEach(RealNode::kill)); // first, because they share their data
        prepared.forEach(RealCluster::close);
    }

    /** Creates nodes that use the data folders of the previous nodes but new ports. */
    private static RealCluster onNewPorts(int size) {
        prepared.add(
                RealCluster.prepare(folder, Collections.nCopies(size, NodeEnvironment.onLoopback(folder)), OPTIONS));
        return prepared.getLast();
    }

    @Test
    @Order(1)
    void nodeThatRestartsAloneStillHasItsLog() {
        var leader = cluster.awaitLeader();
        IntStream.range(0, 20).forEach(i -> cluster.operator(leader).submit("kept " + i));
        var agreed = AgreedLog.of(cluster);
        var alone = cluster.nodesExcept(leader).getFirst();

        cluster.nodes().forEach(RealNode::kill);
        alone.launch();
        alone.awaitReady();

        await("its log, read from its own disk").ignoreExceptions().untilAsserted(() -> {
            cluster.operator(alone).reconnect();
            assertThat(AgreedLog.heldBy(cluster.operator(alone), agreed.lastIndex()))
                    .isEqualTo(agreed);
        });
        cluster.launchStopped();
        AgreedLog.of(cluster).assertExtends(agreed);
    }

    @Test
    @Order(2)
    void clusterRestartsAfterAllNodesChangeAddress() {
        String answer =
                cluster.operator(cluster.node(0)).submit("before the move").getResult();
        var agreed = AgreedLog.of(cluster);
        agreed.assertContains("before the move", answer);
        cluster.nodes().forEach(RealNode::kill);

        cluster = onNewPorts(3).startAll();
        cluster.operator(cluster.node(1)).submit("after the move");
        AgreedLog.of(cluster).assertExtends(agreed);
        awaitAddresses(cluster, cluster.nodes());
    }

    @Test
    @Order(3)
    void oneNodeChangesAddressWhileTheOthersKeepRunning() {
        int follower = cluster.awaitLeader() == cluster.node(0) ? 1 : 0;
        cluster.node(follower).kill();
        cluster.operator(cluster.awaitLeader()).submit("while it is away");

        var elsewhere = onNewPorts(3);
        var moved = elsewhere.node(follower);
        moved.launch();
        moved.awaitReady();
        var leader = cluster.operator(cluster.awaitLeader());
        await("it follows")
                .atMost(SOON)
                .ignoreExceptions()
                .until(() -> elsewhere
                        .operator(moved)
                        .status()
                        .getLeaderId()
                        .equals(leader.status().getLeaderId()));
        await("the log says where it is")
                .atMost(SOON)
                .ignoreExceptions()
                .until(() -> addresses(leader).contains(moved.peerAddress()));
        moved.kill();
    }

    private static void awaitAddresses(RealCluster cluster, List<RealNode> nodes) {
        var expected = nodes.stream().map(RealNode::peerAddress).toList();
        await("the log says where they are")
                .atMost(SOON)
                .ignoreExceptions()
                .until(() -> addresses(cluster.operator(cluster.node(0))).equals(expected));
    }

    private static List<String> addresses(NodeClient node) {
        return node.status().getMembersList().stream()
                .map(member -> member.getAddress())
                .toList();
    }

    @Test
    @Order(4)
    void oneOfThreeNodesRecoversAndReturningOldNodesDoNotDisruptIt() throws IOException {
        assertRecoversWithout(2);
    }

    @Test
    @Order(5)
    void twoOfFiveNodesRecoverAndReturningOldNodesDoNotDisruptThem() throws IOException {
        cluster.nodes().forEach(RealNode::kill);
        folder = RealCluster.newFolder("Recovery");
        cluster = onNewPorts(5).startAll();
        assertRecoversWithout(3);
    }

    private static void assertRecoversWithout(int lost) throws IOException {
        var leader = cluster.awaitLeader();
        var dead = cluster.nodesExcept(leader).subList(0, lost);
        var left = cluster.nodes().stream().filter(node -> !dead.contains(node)).toList();
        String answer = cluster.operator(leader).submit("before the fire").getResult();
        AgreedLog.of(cluster).assertContains("before the fire", answer);
        assertThat(refused(left.getFirst(), "n1=1.1")).as("while it runs").isEqualTo(4);
        cluster.nodes().forEach(RealNode::kill);

        recover(left);
        left.forEach(RealNode::launch);
        left.forEach(RealNode::awaitReady);

        var views = cluster.awaitSameState();
        assertThat(views)
                .hasSize(left.size())
                .extracting(GetStatusResponse::getStateHash)
                .containsOnly(views.getFirst().getStateHash());
        assertThat(cluster.operator(left.getFirst()).submit("after the fire").getSuccess())
                .isTrue();
        assertThat(login(cluster, left.getLast())).as("what was there is there").isNotEmpty();
        awaitVoters(cluster.operator(left.getFirst()), left);

        assertThatTheyDisturbNobody(cluster, dead, cluster.operator(left.getLast()));
    }

    private static void assertThatTheyDisturbNobody(RealCluster cluster, List<RealNode> dead, NodeClient left) {
        dead.forEach(RealNode::launch);
        await("they end").atMost(SOON).until(() -> dead.stream().noneMatch(RealNode::isRunning));
        assertThat(dead).extracting(RealNode::awaitExit).containsOnly(16);
        assertThat(left.submit("they have woken up").getSuccess()).isTrue();
        assertThat(cluster.awaitSameState()).hasSize(cluster.nodes().size() - dead.size());
    }

    private static String login(RealCluster cluster, RealNode node) {
        return cluster.operator(node)
                .accounts()
                .login(dlsms.wire.library.LoginRequest.newBuilder()
                        .setStudentId("S2021001")
                        .setPassword("password123")
                        .build())
                .getToken();
    }

    private static void awaitVoters(NodeClient node, List<RealNode> voters) {
        await("all survivors vote")
                .atMost(SOON)
                .ignoreExceptions()
                .until(() -> node.status().getMembersList().stream()
                        .filter(member -> member.getRole().equals("voter"))
                        .map(member -> member.getId())
                        .toList()
                        .equals(voters.stream().map(RealNode::id).toList()));
    }

    /** Follows the runbook: queries each surviving node, then runs the recovery on each. */
    private static void recover(List<RealNode> left) throws IOException {
        List<String> commands = runbook();
        assertThat(commands).hasSize(2);
        var positions = left.stream()
                .map(node -> run(node, commands.getFirst(), ""))
                .map(said -> said.lines().findFirst().orElseThrow())
                .toList();
        String survivors = String.join(",", positions);
        if (left.size() > 1) {
            assertThat(refused(left.getFirst(), positions.getLast()))
                    .as("half a list")
                    .isEqualTo(2);
        }
        assertThat(refused(left.getFirst(), survivors + ",n9=1.1"))
                .as("an unknown name")
                .isEqualTo(2);
        assertThat(run(left.getFirst(), commands.getFirst(), ""))
                .as("unchanged")
                .startsWith(positions.getFirst());
        left.forEach(node -> run(node, commands.getLast(), survivors));
    }

    private static List<String> runbook() throws IOException {
        return Files.readAllLines(Path.of("docs/runbook.md")).stream()
                .filter(line -> line.startsWith("$ bin/dlsms recover "))
                .map(line -> line.substring("$ ".length()))
                .toList();
    }

    private static String run(RealNode node, String command, String survivors) {
        List<String> words = Arrays.stream(command.split(" +"))
                .skip(1)
                .map(word -> word.equals("/var/lib/dlsms") ? node.data().toString() : word)
                .map(word -> word.matches("n1=.*,n2=.*") ? survivors : word)
                .toList();
        var result = Tool.run("bin/dlsms", words);
        assertThat(result.exitCode()).as(result.output()).isZero();
        return result.output();
    }

    private static int refused(RealNode node, String survivors) {
        var words = Stream.of("recover", "--data", node.data().toString(), "--survivors", survivors, "--yes");
        return Tool.run("bin/dlsms", words.toList()).exitCode();
    }
}
