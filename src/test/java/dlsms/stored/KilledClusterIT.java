package dlsms.stored;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.core.model.value.Level;
import dlsms.process.RealCluster;
import dlsms.process.RealNode;
import dlsms.process.ReleasedVersion;
import dlsms.process.Tool;
import dlsms.server.conversion.FolderConversion.Step;
import dlsms.server.conversion.KilledConversion;
import dlsms.tier.Tier;
import dlsms.wire.library.GetStatusResponse;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Starts the current version on the folders of clusters that each release left when it was killed under load. */
@Tier.Release
class KilledClusterIT {

    @Test
    void clusterOfThePreviousReleaseKeepsEveryAcknowledgedWrite() {
        assertOpens(ReleasedVersion.PREVIOUS);
    }

    static Stream<ReleasedVersion> otherReleases() {
        return Stream.of(ReleasedVersion.values()).filter(version -> version != ReleasedVersion.PREVIOUS);
    }

    @ParameterizedTest
    @MethodSource("otherReleases")
    void clusterOfAnotherReleaseKeepsEveryAcknowledgedWrite(ReleasedVersion version) {
        assertOpens(version);
    }

    private static void assertOpens(ReleasedVersion version) {
        KilledCluster fixture = KilledCluster.of(version);
        try (RealCluster cluster = fixture.prepareCopy("KilledClusterIT")) {
            printSummary(version, fixture, cluster);
            if (version.level < Level.OLDEST.number()) {
                convert(version, cluster);
            }
            cluster.startAll();
            try {
                await("all nodes are at the newest level")
                        .atMost(Duration.ofMinutes(1))
                        .until(() -> cluster.operators().stream()
                                .allMatch(operator -> operator.status().getLevel() == Level.NEWEST.number()));
                List<GetStatusResponse> states = cluster.awaitSameState();
                assertThat(states)
                        .hasSameSizeAs(KilledCluster.NODES)
                        .extracting(GetStatusResponse::getStateHash)
                        .doesNotContain("")
                        .containsOnly(states.getFirst().getStateHash());
                cluster.operators().forEach(fixture::assertAcknowledgedWritesAreOn);
            } catch (RuntimeException | AssertionError e) {
                System.err.println(cluster.tailOfLogs());
                throw e;
            }
        }
    }

    private static void printSummary(ReleasedVersion version, KilledCluster fixture, RealCluster cluster) {
        List<FolderContent> folders = cluster.nodes().stream()
                .map(node -> FolderContent.of(node.data()))
                .toList();
        System.out.printf(
                "level %d: %d acknowledged reservations, applied indexes %s, unapplied reservations %s%n",
                version.level,
                fixture.acknowledged().size(),
                folders.stream().map(FolderContent::appliedIndex).toList(),
                folders.stream().map(FolderContent::unappliedReservations).toList());
    }

    /** Follows the manual, but first lets the conversion be killed after each step before the switch. */
    private static void convert(ReleasedVersion version, RealCluster cluster) {
        String positions = cluster.nodes().stream()
                .map(node -> convert(node).output().lines().findFirst().orElseThrow())
                .collect(Collectors.joining(","));
        // Without --yes and a terminal, the one node that may convert stops at the question.
        List<RealNode> chosen = cluster.nodes().stream()
                .filter(node ->
                        !convert(node, "--positions", positions).output().contains("run this command on"))
                .toList();
        assertThat(chosen).hasSize(1);
        RealNode node = chosen.getFirst();
        FolderContent before = FolderContent.of(node.data());
        for (Step step : EnumSet.complementOf(EnumSet.of(Step.SWITCHED))) {
            KilledConversion.run(node.data(), positions, step);
            assertThat(FolderContent.of(node.data())).as("after %s", step).isEqualTo(before);
        }
        Tool.Result oldRelease = Tool.run(version.home() + "/bin/dlsms", List.of("verify", "--data", "" + node.data()));
        assertThat(oldRelease.exitCode()).as(oldRelease.output()).isZero();

        Tool.Result result = convert(node, "--positions", positions, "--yes");
        assertThat(result.exitCode()).as(result.output()).isZero();
        System.out.println(result.output());
    }

    private static Tool.Result convert(RealNode node, String... options) {
        Stream<String> command = Stream.of("convert", "--data", node.data().toString());
        return Tool.run("bin/dlsms", Stream.concat(command, Stream.of(options)).toList());
    }
}
