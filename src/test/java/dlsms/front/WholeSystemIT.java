package dlsms.front;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dlsms.process.NodeClient;
import dlsms.process.PythonClientRunner;
import dlsms.process.RealCluster;
import dlsms.process.RealNode;
import dlsms.process.ReservationLoad;
import dlsms.process.Tool;
import dlsms.tier.Tier;
import dlsms.wire.library.GetStatusResponse;
import io.grpc.Status;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the services of compose.yaml as local processes: five nodes, nginx, PostgreSQL and Redis. */
@Tier.Release
class WholeSystemIT {
    private static final int WRITES = 50;
    private static final Duration CONNECTED_WITHIN = Duration.ofSeconds(60);
    // The transient errors that a client without retries may get while there is no leader.
    private static final Set<Status.Code> PASSING =
            EnumSet.of(Status.Code.UNAVAILABLE, Status.Code.DEADLINE_EXCEEDED, Status.Code.RESOURCE_EXHAUSTED);

    private static Image image;

    @TempDir
    Path folder;

    private ComposedSystem system;

    @BeforeAll
    static void buildImage() {
        assumeTrue(Nginx.isThere(), "no nginx here");
        image = Image.build(RealCluster.newFolder("image"));
    }

    @AfterAll
    static void removeImage() {
        if (image != null) {
            RealCluster.deleteContents(image.home());
        }
    }

    @AfterEach
    void end() {
        if (system != null) {
            system.close();
        }
    }

    private void walk(boolean sendsToken) {
        PythonClientRunner.prepare(folder).ifPresent(client -> {
            var address = "127.0.0.1:" + system.nginx().grpcPort();
            var result = client.run(address, system.cluster().operatorToken(), sendsToken);
            assertThat(result.exitCode())
                    .as(() -> result.output() + system.tailOfLogs())
                    .isZero();
            assertThat(result.output()).contains("every step as expected");
        });
    }

    /** The nodes use the checkout's launcher, because its class archives exist and the image's take long to build. */
    @Test
    void systemWithTokensSurvivesALeaderKillUnderLoad() {
        system = new ComposedSystem(
                image,
                Path.of("bin/dlsms").toAbsolutePath(),
                Map.of("DLSMS_SAMPLE_DATA", "true"),
                System.getenv().getOrDefault("DLSMS_JAVA_OPTS", ""));
        assertServesAndSurvives(true);
    }

    /** These nodes run with exactly the launcher, class archives and JVM options of production. */
    @Test
    void trainedImageServesTheOriginalClientWithoutATokenAndSurvivesALeaderKill() {
        var trained = Tool.run(image.home().resolve("bin/train").toString(), List.of(), Image.environment());
        assertThat(trained.exitCode()).as(trained.output()).isZero();
        var variables = Map.of("DLSMS_SAMPLE_DATA", "true", "DLSMS_ALLOW_UNAUTHENTICATED", "true");
        system = new ComposedSystem(image, image.home().resolve("bin/dlsms"), variables, "");
        assertServesAndSurvives(false);
    }

    private void assertServesAndSurvives(boolean sendsToken) {
        for (RealNode node : system.cluster().nodes()) {
            await(node.id() + " is healthy").atMost(CONNECTED_WITHIN).until(() -> system.isHealthy(node.id()));
            await(node.id() + " is connected to Redis")
                    .atMost(CONNECTED_WITHIN)
                    .until(() -> system.metrics(node.id()).contains("\ndlsms_cache_redis_connected 1"));
        }
        walk(sendsToken);
        assertLogged("event=login-refused user=1 from=\"127.0.0.1\" via=127.0.0.1:");
        try (var watch = new HealthWatcher(system.nginx().grpcPort(), 5)) {
            killLeaderUnderLoad();
            // Only the stream to the killed node may have ended.
            assertThat(watch.ends()).as(watch.ends().toString()).hasSizeLessThanOrEqualTo(1);
        }
        assertThat(system.nginx().log()).contains("event=call").doesNotContain("[alert]", "[emerg]");
        backUp();
    }

    private void assertLogged(String line) {
        assertThat(system.cluster().nodes())
                .anyMatch(node -> node.tailOfLog(1_000).contains(line));
    }

    private void killLeaderUnderLoad() {
        var clients = IntStream.range(0, 4).mapToObj(i -> system.client()).toList();
        try (var load = ReservationLoad.start(clients, system.cluster().operators(), clients.size());
                var plain = system.client();
                var impatient = new PlainClient(plain, load)) {
            killLeader(load);
            load.stop();
            assertRefusedWithReasons(impatient);
            var views = system.cluster().awaitSameState();
            assertThat(views)
                    .extracting(GetStatusResponse::getStateHash)
                    .containsOnly(views.getFirst().getStateHash());
            load.assertEachWriteAppliedOnce();
            compareWithPostgres();
        } finally {
            clients.forEach(NodeClient::close);
        }
    }

    // Stops the client first, because its writes would keep the nodes from ever having identical logs.
    private void assertRefusedWithReasons(PlainClient impatient) {
        var refused = impatient.stop();
        assertThat(impatient.answered()).isPositive();
        assertThat(refused).allSatisfy(each -> {
            assertThat(PASSING).contains(each.code());
            assertThat(each.reason()).as(each.text()).isNotEmpty();
        });
    }

    private void killLeader(ReservationLoad load) {
        load.awaitMore(WRITES);
        var leader = system.cluster().awaitLeader();
        load.awaitBusy();
        leader.kill();
        load.untilNextWrite();
        assertThat(system.isHealthy(leader.id())).isFalse();
        load.awaitMore(WRITES);
        leader.launch();
        leader.awaitReady();
        await("the healthy check of " + leader.id()).until(() -> system.isHealthy(leader.id()));
    }

    private void compareWithPostgres() {
        var result = tool("projection", "verify");
        assertThat(result.exitCode())
                .as(() -> result.output() + system.tailOfLogs())
                .isZero();
    }

    // Runs the image's command-line tool through nginx.
    private Tool.Result tool(String... words) {
        var arguments = new ArrayList<>(List.of(words));
        arguments.addAll(List.of("--nodes", "127.0.0.1:" + system.nginx().grpcPort()));
        arguments.addAll(List.of(
                "--token-file", system.cluster().node(0).operatorTokenFile().toString()));
        return system.tool(arguments);
    }

    private void backUp() {
        var result = tool("backup", folder.resolve("backup").toString());
        assertThat(result.exitCode()).as(result.output()).isZero();
        assertThat(folder.resolve("backup")).isNotEmptyFile();
        assertLogged("by=\"operator\" from=\"127.0.0.1\" via=127.0.0.1:");
    }
}
