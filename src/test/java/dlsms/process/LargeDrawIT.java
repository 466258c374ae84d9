package dlsms.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.core.lot.DrawProgram;
import dlsms.core.model.Cause;
import dlsms.tier.Tier;
import dlsms.wire.library.GetStatusResponse;
import dlsms.wire.v1.Draw;
import dlsms.wire.v1.ListAuditEntriesRequest;
import dlsms.wire.v1.ListAuditEntriesResponse;
import io.grpc.StatusRuntimeException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A large allocation is drawn while people reserve and two leaders die. */
@Tier.Release
class LargeDrawIT {

    @Test
    void allNodesAndThePythonProgramComputeTheSameDraw(@TempDir Path folder) throws Exception {
        try (var large = new LargeDraw(Duration.ofMinutes(-1));
                var load = ReservationLoad.start(large.cluster, 2)) {
            RealCluster cluster = large.cluster;

            RealNode first = cluster.awaitLeader();
            load.awaitBusy();
            assertThat(LargeDraw.enterNumber(large.staffClient(1, first))).isFalse();
            first.kill();
            RealNode second = cluster.awaitLeader();
            load.awaitBusy();
            assertThat(LargeDraw.enterNumber(large.staffClient(2, second))).isTrue();
            second.kill(); // it has not yet notified all waitlisted applicants
            load.untilNextWrite();
            load.stop();
            cluster.launchStopped();
            cluster.awaitLeader();

            await("all who wait are told")
                    .atMost(Duration.ofMinutes(1))
                    .pollInterval(Duration.ofMillis(500))
                    .ignoreException(StatusRuntimeException.class)
                    .until(() ->
                            countWaitlistNotices(cluster.operator(first)) == LargeDraw.APPLICANTS - LargeDraw.LOCKERS);
            assertThat(cluster.awaitSameState().stream()
                            .map(GetStatusResponse::getStateHash)
                            .distinct())
                    .hasSize(1);
            Draw draw = large.draw(first);
            assertThat(cluster.nodes()).allMatch(node -> large.draw(node).equals(draw));
            assertThat(draw.getAllocation().getOfferedCount()).isEqualTo(LargeDraw.LOCKERS);
            assertThat(DrawProgram.run(folder, DrawProgram.json(draw)))
                    .contains(LargeDraw.APPLICANTS + " tickets agree");
            load.assertEachWriteAppliedOnce();
        }
    }

    /** Counts the audit events that notify an applicant of being waitlisted. */
    private static int countWaitlistNotices(NodeClient operator) {
        var request = ListAuditEntriesRequest.newBuilder()
                .setQuery(Cause.APPLICATION_WAITS.auditName())
                .setPageSize(1_000);
        int count = 0;
        do {
            ListAuditEntriesResponse page = operator.audit().listAuditEntries(request.build());
            count += page.getEntriesCount();
            request.setPageToken(page.getNextPageToken());
        } while (!request.getPageToken().isEmpty());
        return count;
    }
}
