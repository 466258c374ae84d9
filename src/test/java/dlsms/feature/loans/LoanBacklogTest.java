package dlsms.feature.loans;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.http.WebNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The metrics count what waits for staff. */
class LoanBacklogTest {

    @Test
    void aNumberWaitsUntilTheDrawAndAKeyUntilItIsBack(@TempDir Path folder) throws Exception {
        try (var node = WebNode.withSampleData(folder)) {
            var backlog = new LoanBacklog(node.one.gateway);
            var term = new TermLibrary(node);
            String allocation = term.announce(term.lockers("L01"));
            term.apply(1, allocation, List.of(1));
            term.later(Duration.ofHours(49));
            counts(backlog, 1, 0);
            for (int desk = 1; desk <= 2; desk++) {
                term.byDesk(desk, allocation + ":enterNumber", "{'number':'%s'}".formatted(TermLibrary.NUMBER));
            }
            term.by(1, allocation + ":accept", "{}");
            term.staff("/v1/loans/1:handOver", "{'key':'K1'}");
            term.later(Duration.ofDays(160));
            counts(backlog, 0, 1);
            term.staff("/v1/loans/1:takeBack", "{}");
            term.later(Duration.ofMinutes(1));
            counts(backlog, 0, 0);
        }
    }

    @Test
    void aListThatWasFrozenAfterItsNumberDoesNotCountUntilTheSubstituteExists(@TempDir Path folder) throws Exception {
        try (var node = WebNode.withSampleData(folder)) {
            var term = new TermLibrary(node);
            term.lockers("L01-L02");
            term.apply(1, term.announce(List.of(1)), List.of(1));
            term.later(Duration.ofHours(25));
            term.apply(2, term.announce(List.of(2)), List.of(2));

            node.one.clock.forward(Duration.ofHours(49)); // as if no node had run when the second list closed
            term.later(Duration.ZERO);

            counts(new LoanBacklog(node.one.gateway), 1, 0);
        }
    }

    private static void counts(LoanBacklog backlog, int numbers, int keys) {
        await().untilAsserted(() -> {
            backlog.look();
            assertThat(List.of(backlog.awaitingNumber(), backlog.overdueKeys())).containsExactly(numbers, keys);
        });
    }
}
