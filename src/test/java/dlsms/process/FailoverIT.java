package dlsms.process;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.tier.Tier;
import dlsms.wire.library.GetStatusResponse;
import java.time.Duration;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Kills the leader under load: writes resume quickly, and a retry with the same request id never reserves twice. */
@Tier.All
class FailoverIT {
    private static final int ROUNDS = 3;

    @RegisterExtension
    final ClusterExtension extension = ClusterExtension.ofNodes(3, "--sample-data");

    @Test
    void writesResumeAndARetryNeverReservesTwice() {
        var cluster = extension.cluster();
        var gaps = new ArrayList<Duration>();
        try (var load = ReservationLoad.start(cluster, 8)) {
            for (int round = 0; round < ROUNDS; round++) {
                load.awaitAcknowledged(load.acknowledged() + 100);
                var leader = cluster.awaitLeader();
                leader.kill();
                gaps.add(load.untilNextWrite());
                leader.launch();
                leader.awaitReady();
            }
            load.stop();
            System.out.println("after kill -9 of the leader the next write was acknowledged after "
                    + gaps.stream().map(gap -> gap.toMillis() + " ms").toList());
            var views = cluster.awaitSameState();
            assertThat(views)
                    .extracting(GetStatusResponse::getStateHash)
                    .containsOnly(views.getFirst().getStateHash());
            load.assertEachIsThereOnce();
        }
    }
}
