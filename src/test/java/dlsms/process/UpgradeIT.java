package dlsms.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.cli.EmbeddedTool;
import dlsms.core.model.value.Level;
import dlsms.server.exit.ExitCode;
import dlsms.servers.RealPostgres;
import dlsms.tier.Tier;
import dlsms.wire.library.GetStatusResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Runs the previous release, built from the git history, in one cluster with current nodes. */
class UpgradeIT {

    private static final Path TODAY = Path.of("").toAbsolutePath();
    private static final Duration SOON = Duration.ofSeconds(60);

    private static final int LOG_ENTRIES_MAX = 300;

    /** The log stays short of its limit, so that it still begins with the commands that founded the cluster. */
    @Test
    @Tier.All
    void fiveNodesAreUpgradedUnderLoadAndThenAnEmptyNodeJoins() {
        Path released = ReleasedVersion.PREVIOUS.home();
        try (var cluster = RealCluster.prepare("UpgradeIT", 5, List.of("--sample-data"))) {
            start(cluster, released);
            try {
                SeatSettingsData data = SeatSettingsData.addTo(cluster);
                upgradeUnderLoad(cluster, released);
                data.assertKept();
                LibrarySettingsData.addTo(OperatorCalls.ofLeader(cluster));
                addEmptyNode(cluster);
                assertSameStates(cluster);
            } catch (RuntimeException | AssertionError e) {
                System.err.println(cluster.tailOfLogs());
                throw e;
            }
        }
    }

    @Test
    @Tier.Release
    void upgradeCanBeRolledBackUntilTheLevelRises() {
        Path released = ReleasedVersion.PREVIOUS.home();
        try (var postgres = RealPostgres.start("UpgradeIT");
                var cluster = RealCluster.prepare("UpgradeIT", 5, options(postgres))) {
            start(cluster, released);
            FilledCluster.fill(cluster);
            try {
                FilledLoans.fill(cluster, "released");
                StaysInProgress stays = StaysInProgress.begin(cluster);
                SeatSettingsData data = SeatSettingsData.addTo(cluster);
                upgradeAndGoBack(cluster, released);
                data.assertKept();
                upgradePermanently(cluster, released);
                stays.assertContinued();
                data.assertKept();
                assertProjectionContinued(cluster, postgres);
            } catch (RuntimeException | AssertionError e) {
                System.err.println(cluster.tailOfLogs());
                throw e;
            }
        }
    }

    private static void start(RealCluster cluster, Path released) {
        cluster.nodes().forEach(node -> cluster.switchVersion(node, released));
        cluster.startAll();
        awaitLevel(cluster, ReleasedVersion.PREVIOUS.level);
    }

    /** Upgrades one node and rolls it back, and then upgrades all nodes. */
    private static void upgradeUnderLoad(RealCluster cluster, Path released) {
        try (var load = ReservationLoad.start(cluster, 2)) {
            load.awaitAcknowledged(50);
            move(cluster, 0, TODAY, load);
            move(cluster, 0, released, load);
            for (int node = 0; node < cluster.nodes().size(); node++) {
                move(cluster, node, TODAY, load);
            }
            awaitLevel(cluster, Level.NEWEST.number());
            load.awaitAcknowledged(load.acknowledged() + 20);
            load.stop();
            assertSameStates(cluster);
            load.assertNoCallFailed();
            load.assertEachWriteAppliedOnce();
        }
    }

    private static void addEmptyNode(RealCluster cluster) {
        RealNode added = cluster.add("n6");
        added.launch();
        added.awaitReady();
        assertThat(dlsms(cluster, "member", "add", added.plan().peer()).exitCode())
                .isZero();
        awaitSnapshot(added);
    }

    private static void awaitSnapshot(RealNode node) {
        await("a snapshot is installed")
                .atMost(SOON)
                .until(() -> node.tailOfLog(1_000).contains("event=snapshot-installed"));
    }

    private static void awaitLevel(RealCluster cluster, int level) {
        await("all nodes are at level " + level)
                .atMost(SOON)
                .untilAsserted(() -> assertThat(cluster.operators())
                        .extracting(operator -> operator.status().getLevel())
                        .containsOnly(level));
    }

    private static List<String> options(RealPostgres postgres) {
        return List.of("--sample-data", "--log-entries-max", "" + LOG_ENTRIES_MAX, "--postgres", postgres.uri());
    }

    /** Asserts that the rows projected by the released version are intact, and that none were rewritten or skipped. */
    private static void assertProjectionContinued(RealCluster cluster, RealPostgres postgres) {
        var found = dlsms(cluster, "projection", "verify");
        assertThat(found.exitCode()).isZero();
        assertThat(found.output()).contains("the same at index ");
        assertThat(postgres.queryValue("SELECT epoch FROM projection.position")).contains("1");
        assertThat(postgres.queryValue("SELECT count(*) FROM projection.audit_log WHERE event = 'Gap'"))
                .contains("0");
    }

    private static void upgradeAndGoBack(RealCluster cluster, Path released) {
        try (var load = ReservationLoad.start(cluster, 4)) {
            move(cluster, 0, TODAY, load);
            await("the upgraded node answers in time")
                    .atMost(SOON)
                    .untilAsserted(
                            () -> assertThat(dlsms(cluster, "upgrade", "hold").exitCode())
                                    .isZero());
            upgradeBySnapshot(cluster, load);
            for (int node = 2; node < 5; node++) {
                move(cluster, node, TODAY, load);
            }
            await("all nodes know that the level is held")
                    .atMost(SOON)
                    .untilAsserted(() -> assertThat(cluster.operators())
                            .extracting(NodeClient::status)
                            .allSatisfy(status ->
                                    assertThat(status.getUpgradeHeld()).isTrue())
                            .allSatisfy(
                                    status -> assertThat(status.getLevel()).isEqualTo(ReleasedVersion.PREVIOUS.level)));
            eraseWhileHeld(cluster);
            FilledLoans.fill(cluster, "held");
            for (int node = 0; node < 4; node++) {
                move(cluster, node, released, load);
            }
            load.stop();
            assertSameStates(cluster); // four released nodes and one current node
            load.assertEachWriteAppliedOnce();
        }
        move(cluster, 4, released);
        assertSameStates(cluster);
    }

    /** Restarts a node as the current version without its data. The log is compacted, so the node needs a snapshot. */
    private static void upgradeBySnapshot(RealCluster cluster, ReservationLoad load) {
        load.awaitAcknowledged(2 * LOG_ENTRIES_MAX); // the log keeps twice as many entries while a node is down
        cluster.wipe(cluster.node(1));
        cluster.node(1).launch();
        cluster.node(1).awaitReady();
        awaitSnapshot(cluster.node(1));
    }

    /** Erases accounts while the level is held; the released version must reach the same state. */
    private static void eraseWhileHeld(RealCluster cluster) {
        assertThat(dlsms(cluster, "accounts", "unused", "12").exitCode()).isZero();
        assertThat(dlsms(cluster, "user", "erase", "L1", "--yes").exitCode()).isZero();
    }

    private static void upgradePermanently(RealCluster cluster, Path released) {
        for (int node = 0; node < 5; node++) {
            move(cluster, node, TODAY);
        }
        assertThat(dlsms(cluster, "upgrade", "release").exitCode()).isZero();
        awaitLevel(cluster, Level.NEWEST.number());
        assertThat(dlsms(cluster, "upgrade", "hold").exitCode()).isEqualTo(ExitCode.CLUSTER_REFUSED.number());
        assertThat(dlsms(cluster, "accounts", "unused", "12").output()).contains("after 12 months", "about to end: 0");
        // A rollback is no longer possible: the released version refuses the data and leaves it unchanged.
        cluster.node(4).terminate();
        var old = cluster.switchVersion(cluster.node(4), released);
        old.launch();
        assertThat(old.awaitExit()).isEqualTo(ExitCode.NODE_TOO_OLD.number());
        cluster.switchVersion(old, TODAY).launch();
        cluster.node(4).awaitReady();
        assertSameStates(cluster);
    }

    /** Switches a node to another version while the load keeps running. */
    private static void move(RealCluster cluster, int node, Path home, ReservationLoad load) {
        move(cluster, node, home);
        load.awaitAcknowledged(load.acknowledged() + 50);
    }

    private static void move(RealCluster cluster, int node, Path home) {
        assertThat(cluster.node(node).terminate()).isZero();
        cluster.switchVersion(cluster.node(node), home).launch();
        cluster.node(node).awaitReady();
        cluster.awaitLeader();
    }

    private static void assertSameStates(RealCluster cluster) {
        List<GetStatusResponse> states = cluster.awaitSameState();
        assertThat(states)
                .hasSameSizeAs(cluster.nodes())
                .extracting(GetStatusResponse::getStateHash)
                .containsOnly(states.getFirst().getStateHash());
    }

    private static Tool.Result dlsms(RealCluster cluster, String... arguments) {
        var all = new ArrayList<>(List.of(arguments));
        all.add("--nodes");
        all.add(cluster.nodes().stream()
                .map(node -> node.host() + ":" + node.grpcPort())
                .collect(Collectors.joining(",")));
        all.add("--token-file");
        all.add(cluster.nodes().getFirst().operatorTokenFile().toString());
        var result = EmbeddedTool.run(all);
        System.out.println(result.output());
        return result;
    }
}
