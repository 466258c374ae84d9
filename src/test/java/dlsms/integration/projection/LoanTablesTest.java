package dlsms.integration.projection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.NameRetentionCommand;
import dlsms.feature.cluster.Projections;
import dlsms.feature.loans.AllocationFixture;
import dlsms.feature.loans.LoanScenario;
import dlsms.http.WebNode;
import dlsms.service.Call;
import dlsms.service.FailureException;
import dlsms.tier.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the PostgreSQL rows of a draw and its loans, until retention removes first the names and then the records. */
@Tier.All
class LoanTablesTest {

    private final TestDatabases.Fresh database = TestDatabases.fresh();
    private WebNode node;

    @Test
    void loanRowsMatchTheStateBeforeAndAfterARebuild(@TempDir Path folder) throws Exception {
        try (WebNode started = WebNode.withPostgres(folder, database.url())) {
            node = started;
            var story = new LoanScenario(node, () -> {});
            story.untilFrozen();
            assertVerified();
            assertThat(database.rows("SELECT count(*), count(ticket), count(wishes) FROM applications"))
                    .containsExactly("4|0|0");
            story.drawAndMoveUp();
            story.lendDirectly();
            lendAndUseASeat(story.term);
            survivesARebuild();
            assertThat(database.rows("SELECT left_because FROM applications ORDER BY user_id"))
                    .containsExactly("LAPSED", "GAVE_BACK", "REMOVED", "DECLINED");
            assertThat(database.rows("SELECT user_id, key_state, num_nonnulls(last_used_at) FROM loans ORDER BY id"))
                    .containsExactly("2|RETURNED|0", "2|NOT_GIVEN|0", "4|LOST|0", "4|NOT_GIVEN|1");
            assertThat(story.term
                            .staffReads("/v1/users/2/personalData")
                            .get("audit_entries")
                            .toString())
                    .contains("PlaceOffered", "KeyGiven", "Flooded")
                    .doesNotContain("Not enrolled");
            checkRetention(story.term);
        }
    }

    private void lendAndUseASeat(AllocationFixture term) {
        LocalDate today = LocalDate.ofInstant(node.testNode.clock.now(), ZoneOffset.UTC);
        term.staff(AllocationFixture.AT_BRANCH + "/loanPlaces", "{'kind':'SEAT','seat_ids':[1]}");
        String loan = "{'place_id':4,'user':'4','first_day':'%s','last_day':'%s'}".formatted(today, today.plusDays(1));
        term.by(4, "/v1/loans/" + term.staff("/v1/loans", loan).get("id") + ":recordUse", "{}");
    }

    private void checkRetention(AllocationFixture term) {
        propose(new NameRetentionCommand.KeepNames(30));
        term.later(Duration.ofDays(200));
        Instant old = node.testNode.gateway.now().minus(Duration.ofDays(31));
        propose(new NameRetentionCommand.DropNames(old, List.of(), List.of(), List.of(), List.of()));
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(database.rows("SELECT event FROM audit_log"
                                + " WHERE coalesce(after, before)->>'user_id' IS NOT NULL OR reason <> ''"))
                        .isEmpty());
        survivesARebuild();
        String people = "SELECT count(*), count(user_id)"
                + " FROM (SELECT user_id FROM loans UNION ALL SELECT user_id FROM applications) kept";
        assertThat(database.rows(people)).containsExactly("8|0");
        assertThat(database.rows("SELECT count(last_used_at) FROM loans")).containsExactly("0");
        term.later(Duration.ofDays(400));
        survivesARebuild();
        assertThat(database.rows(people)).containsExactly("0|0");
        assertThat(database.rows("SELECT archived FROM allocations")).containsExactly("t");
    }

    private void propose(LibraryCommand command) {
        node.testNode.gateway.propose(Call.bySystem("", Duration.ofSeconds(20)), command);
    }

    private void survivesARebuild() {
        assertVerified();
        int epoch = epoch();
        projections().rebuild(false);
        await().atMost(Duration.ofMinutes(1)).until(() -> epoch() > epoch);
        assertVerified();
    }

    private int epoch() {
        return Integer.parseInt(
                database.rows("SELECT epoch FROM projection.position").getFirst());
    }

    /** Verifies the projection, retrying because verification is refused until PostgreSQL has its first rows. */
    private void assertVerified() {
        VerificationReport report = await().atMost(Duration.ofMinutes(1))
                .ignoreException(FailureException.class)
                .until(() -> projections().verify(true), Objects::nonNull);
        assertThat(report.differences()).isEmpty();
    }

    private Projections projections() {
        return node.testNode.upkeep.projections();
    }
}
