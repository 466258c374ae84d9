package dlsms.feature.loans;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.http.WebNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the metrics that count pending work for staff: draw numbers to enter and overdue keys. */
class LoanBacklogTest {

    @Test
    void backlogCountsPendingDrawsAndOverdueKeysUntilResolved(@TempDir Path folder) throws Exception {
        try (var node = WebNode.withSampleData(folder)) {
            var backlog = new LoanBacklog(node.testNode.gateway);
            var term = new AllocationFixture(node);
            String allocation = term.announce(term.lockers("L01"));
            term.apply(1, allocation, List.of(1));
            term.later(Duration.ofHours(49));
            assertCounts(backlog, 1, 0);
            for (int desk = 1; desk <= 2; desk++) {
                term.byDesk(desk, allocation + ":enterNumber", "{'number':'%s'}".formatted(AllocationFixture.NUMBER));
            }
            term.by(1, allocation + ":accept", "{}");
            term.staff("/v1/loans/1:handOver", "{'key':'K1'}");
            term.later(Duration.ofDays(160));
            assertCounts(backlog, 0, 1);
            term.staff("/v1/loans/1:takeBack", "{}");
            term.later(Duration.ofMinutes(1));
            assertCounts(backlog, 0, 0);
        }
    }

    @Test
    void lateFrozenAllocationIsNotPendingUntilItsSubstituteNumberIsDue(@TempDir Path folder) throws Exception {
        try (var node = WebNode.withSampleData(folder)) {
            var term = new AllocationFixture(node);
            term.lockers("L01-L02");
            term.apply(1, term.announce(List.of(1)), List.of(1));
            term.later(Duration.ofHours(25));
            term.apply(2, term.announce(List.of(2)), List.of(2));

            node.testNode.clock.advance(Duration.ofHours(49)); // simulates downtime at the second allocation's deadline
            term.later(Duration.ZERO);

            assertCounts(new LoanBacklog(node.testNode.gateway), 1, 0);
        }
    }

    private static void assertCounts(LoanBacklog backlog, int numbers, int keys) {
        await().untilAsserted(() -> {
            backlog.countIfDue();
            assertThat(List.of(backlog.awaitingNumber(), backlog.overdueKeys())).containsExactly(numbers, keys);
        });
    }
}
