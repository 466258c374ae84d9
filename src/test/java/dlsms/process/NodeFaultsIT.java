package dlsms.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonParser;
import dlsms.cli.EmbeddedTool;
import dlsms.tier.Tier;
import dlsms.wire.library.GetStatusResponse;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Kills, stops and restarts the nodes of one cluster under one load. After each test, all nodes must have the same
 * state, with every acknowledged write exactly once. Whether a restart changes the leader depends on the machine's
 * load, so {@code ReturningNodeTest} checks that in simulated time.
 */
@Tier.All
class NodeFaultsIT {

    private static final int WRITES = 30;
    private static final int WATCHERS = 20;
    private static final Duration LONG_PAUSE = Duration.ofSeconds(6);
    private static final String BRANCH = "/v1/branches/Main%20Library/";
    private static final String NO_MAJORITY = "1 of 3 nodes answers, 2 are needed";

    private static RealCluster cluster;
    private static ReservationLoad load;
    private static boolean hasRepeatedAStart;

    @RegisterExtension
    static final SharedClusterSteps steps = new SharedClusterSteps(() -> cluster);

    @BeforeAll
    static void start() {
        cluster = RealCluster.start("NodeFaultsIT", 3, List.of("--sample-data"));
        load = ReservationLoad.start(cluster, 6);
        load.stop();
    }

    @BeforeEach
    void resumeLoad() {
        load.resume();
        load.awaitMore(WRITES);
    }

    @AfterEach
    void assertThatNoWriteIsLostOrRepeated() {
        load.stop();
        cluster.launchStopped();
        var views = cluster.awaitSameState();
        assertThat(views)
                .extracting(GetStatusResponse::getStateHash)
                .containsOnly(views.getFirst().getStateHash());
        load.assertEachWriteAppliedOnce();
    }

    @AfterAll
    static void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    /** Hashing a large state pauses a node for longer than the usual timeout of one attempt. */
    @Test
    @Tier.Release
    void statusWaitsForTheHashOfAPausedNode() throws InterruptedException {
        RealNode leader = cluster.awaitLeader();
        RealNode follower = cluster.nodesExcept(leader).getFirst();
        follower.signal("STOP");
        var status = CompletableFuture.supplyAsync(
                () -> dlsms("status", "--hash", "--json", "--timeout", "120"), Thread::startVirtualThread);
        try {
            Thread.sleep(LONG_PAUSE);
        } finally {
            follower.signal("CONT");
        }
        String output = status.join().output();
        assertThat(Pattern.compile("\"state_hash\":\"[0-9a-f]+\"")
                        .matcher(output)
                        .results())
                .as(output)
                .hasSize(3);
    }

    @Test
    void writesResumeAfterTheLeaderIsKilledAndARetryNeverReservesTwice() {
        var leader = cluster.awaitLeader();
        load.awaitBusy();
        leader.kill();
        load.untilNextWrite();
        load.awaitMore(WRITES);
    }

    @Test
    void watchersOfAKilledNodeResumeOnAnotherWithoutLostOrRepeatedEvents() throws Exception {
        var watched = cluster.awaitLeader();
        var token = cluster.operatorToken();
        var seen = new LiveWatcher.SharedObservations(new ConcurrentHashMap<>(), new CopyOnWriteArrayList<>());
        var client = HttpClient.newHttpClient();
        var watchers = IntStream.range(0, WATCHERS)
                .mapToObj(i -> new LiveWatcher(client, token, streams(watched, i), seen))
                .toList();
        var threads = watchers.stream().map(Thread::startVirtualThread).toList();
        try {
            await("all watch the same node")
                    .until(() -> watchers.stream().allMatch(watcher -> watcher.streamsOpened() == 1));
            load.awaitMore(2 * WRITES);
            watched.kill();
            await("all watch another node")
                    .until(() -> watchers.stream().allMatch(watcher -> watcher.streamsOpened() == 2));
            load.awaitMore(2 * WRITES);
            load.stop();
            cluster.awaitSameState();
            var last = seats(client, cluster.awaitLeader(), token);
            await("all have the final state")
                    .until(() -> watchers.stream()
                            .allMatch(watcher -> watcher.latest().seats().equals(last)));
            assertThat(seen.violations()).isEmpty();
        } finally {
            threads.forEach(Thread::interrupt);
            client.shutdownNow();
        }
    }

    /** Returns the stream URLs of all nodes, starting with the node that will be killed. */
    private static List<URI> streams(RealNode first, int watcher) {
        var others = new ArrayList<>(cluster.nodesExcept(first));
        Collections.rotate(others, watcher);
        return Stream.concat(Stream.of(first), others.stream())
                .map(node -> uri(node, BRANCH + "live"))
                .toList();
    }

    private static String seats(HttpClient client, RealNode node, String token) throws Exception {
        var request = HttpRequest.newBuilder(uri(node, BRANCH + "seats?page_size=1000"))
                .header("Authorization", "Bearer " + token)
                .build();
        var answer = JsonParser.parseString(
                client.send(request, BodyHandlers.ofString()).body());
        return answer.getAsJsonObject().getAsJsonArray("seats").asList().toString();
    }

    private static URI uri(RealNode node, String path) {
        return URI.create("http://" + node.host() + ":" + node.httpPort() + path);
    }

    @Test
    @Tier.Release
    void inARollingRestartEachNodeExitsWithZeroAndKnowsTheLeaderOnceReady() {
        var leaderFirst = Stream.concat(Stream.of(cluster.awaitLeader()), cluster.nodes().stream());
        for (RealNode node : leaderFirst.distinct().toList()) {
            load.awaitBusy();
            assertThat(node.terminate()).as(node.id()).isZero();
            load.awaitMore(WRITES / 3);
            assertStartsFullyReady(node);
        }
    }

    /** The last node stops without a quorum, and the first one must become ready without it. */
    @Test
    @Tier.Release
    void allNodesExitWithZeroAndStartAgainOneAfterTheOther() {
        cluster.nodes()
                .forEach(node -> assertThat(node.terminate()).as(node.id()).isZero());
        assertThat(restart(cluster.node(0))).endsWith(" lacks=leader");
        restart(cluster.node(1));
        assertStartsFullyReady(cluster.node(2));
        load.awaitMore(WRITES);
    }

    /** One start may be repeated, because connecting to the others can take too long on a busy machine. */
    private static void assertStartsFullyReady(RealNode node) {
        String line = restart(node);
        if (line.endsWith(" lacks=leader") && !hasRepeatedAStart) {
            hasRepeatedAStart = true;
            node.terminate();
            line = restart(node);
        }
        assertThat(line).doesNotContain("lacks=");
    }

    /** Returns the node's READY line. */
    private static String restart(RealNode node) {
        node.launch();
        node.awaitReady();
        return node.outLines().getFirst();
    }

    @Test
    @Tier.Release
    void nodeExitsWithZeroOnSigtermDuringStartup() throws InterruptedException {
        load.stop();
        var node = cluster.node(0);
        node.terminate();
        for (int millis : List.of(600, 1000)) {
            node.launch();
            Thread.sleep(millis);
            assertThat(node.terminate())
                    .as("ended %d ms after it was started", millis)
                    // The JVM itself exits with 143 if the signal arrives before our code runs, as on a slow machine.
                    .isIn(0, 143);
        }
    }

    @Test
    @Tier.Release
    void allCommandsReportAMissingMajorityWithoutWaitingForTheirTimeout() {
        load.stop();
        awaitGoodStatus();
        var left = cluster.node(2);
        var lost = lines(left, "event=majority-lost");
        cluster.nodes().subList(0, 2).forEach(RealNode::kill);
        await().until(() -> cluster.operator(left).status().getVoters().getMajorityLost());

        awaitRefused("submit", "hello");
        awaitRefused("seat add", "--branch", "A", "--area", "B");
        awaitRefused("member remove", "n1");
        awaitRefused("retention");

        // Retry on exit code 9: on a busy machine, the node may not answer within the status command's timeout.
        var status = await().until(() -> dlsms("status"), said -> said.exitCode() != 9);
        assertThat(status.exitCode()).isEqualTo(15);
        assertThat(status.output()).endsWith("dlsms status: " + NO_MAJORITY + " (away: n1, n2)\n");
        assertThat(lines(left, "event=majority-lost")).as("once").isEqualTo(lost + 1);

        long returned = lines(left, "event=majority-returned");
        cluster.launchStopped();
        cluster.awaitLeader();
        assertThat(dlsms("submit", "hello").exitCode()).isZero();
        awaitGoodStatus();
        assertThat(lines(left, "event=majority-returned")).isEqualTo(returned + 1);
    }

    private static long lines(RealNode node, String event) {
        return node.tailOfLog(Integer.MAX_VALUE)
                .lines()
                .filter(line -> line.contains(event))
                .count();
    }

    private static void awaitGoodStatus() {
        await().untilAsserted(() -> assertThat(dlsms("status").exitCode()).isZero());
    }

    /** Retries the command, because the tool correctly reports "may have been done" if the node answers too late. */
    private static void awaitRefused(String command, String... arguments) {
        var words = new ArrayList<>(List.of(command.split(" ")));
        words.addAll(List.of(arguments));
        words.addAll(List.of("--timeout", "3600")); // the test fails if the tool waits for this timeout
        var said = await().until(
                        () -> dlsms(words.toArray(String[]::new)),
                        each -> !each.output().contains("may have been done"));
        assertThat(said).isEqualTo(new Tool.Result(15, "dlsms " + command + ": Not done: " + NO_MAJORITY + "\n"));
    }

    private static Tool.Result dlsms(String... words) {
        var nodes = cluster.nodes();
        var arguments = new ArrayList<>(List.of(words));
        arguments.add("--nodes");
        arguments.add(
                nodes.stream().map(node -> node.host() + ":" + node.grpcPort()).collect(Collectors.joining(",")));
        arguments.add("--data");
        arguments.add(nodes.getLast().data().toString());
        return EmbeddedTool.run(arguments);
    }
}
