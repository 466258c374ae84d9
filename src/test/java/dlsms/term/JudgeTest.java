package dlsms.term;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.value.Level;
import dlsms.term.judge.Finding;
import dlsms.tier.Tier;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Shows that the judge's single checks can fail, by running terms until each has found its fault. */
@Tier.Release
class JudgeTest {

    private static final int DAYS = 14;
    private static final int SEEDS_MAX = 300;

    @Test
    void findsTheFaultsOfLevelFour() {
        assertFinds(
                Level.FOUR,
                Defect.NONE,
                List.of(
                        "a seat is lost before its check-in deadline",
                        "a penalty for cancelling at a reported seat",
                        "a penalty for a no-show that did not happen",
                        "a stay that was taken away counts towards day_reservations_max",
                        "an entry is spent although somebody else took the seat",
                        "a winner whose seat is taken away must queue behind the losers",
                        "week_minutes_max refuses what it allows",
                        "an accepted offer gives less than was offered",
                        "a reserved desk stops being accessible without a word",
                        "a seat that is free 15 minutes after a notification is not offered",
                        "a seat whose closure or report has ended is not offered",
                        "SetBookingRules makes a draw entry impossible without a word"));
    }

    @Test
    void findsTheFaultsOfLevelFive() {
        assertFinds(
                Level.FIVE,
                Defect.NONE,
                List.of(
                        "a seat is lost during a break that began in the previous reservation",
                        "a penalty for a no-show that did not happen"));
    }

    @Test
    void findsWinnersWhomACancellationByStaffLeavesBehind() {
        assertFinds(
                Level.NEWEST,
                Defect.IGNORED_REASONS,
                List.of("a winner whose seat is taken away must queue behind the losers"));
    }

    @Test
    void findsTheDeadlineThatOldTextsLeaveOut() {
        assertFinds(Level.NEWEST, Defect.OLD_TEXTS, List.of("a seat is lost at a deadline that its user was not told"));
    }

    @Test
    void findsLimitsThatAreNotEnforced() {
        List<String> summaries = List.of(
                "too many open reservations",
                "too many seats at a time",
                "more than open_minutes_max allows",
                "two stays without the gap between them",
                "a seat during a suspension or a block",
                "more than day_minutes_max allows",
                "more than day_reservations_max allows",
                "more than week_minutes_max allows",
                "more than week_reservations_max allows",
                "more than month_reservations_max allows",
                "more than term_minutes_max allows");

        assertFinds(Level.NEWEST, Defect.UNCHECKED_REQUESTS, summaries);
    }

    @Test
    void findsTurnoversThatAreNotKept() {
        assertFinds(Level.NEWEST, Defect.IGNORED_TURNOVERS, List.of("two users without the turnover between them"));
    }

    private static void assertFinds(Level level, Defect defect, List<String> summaries) {
        var missing = new ArrayList<>(summaries);
        for (long seed = 1; seed <= SEEDS_MAX && !missing.isEmpty(); seed++) {
            for (Finding finding : SimulatedTerm.run(
                            TermSpec.of(seed, level, DAYS).with(defect))
                    .judge
                    .findings()) {
                if (missing.remove(finding.summary())) {
                    System.out.println("seed " + seed + ": " + finding.kind());
                }
            }
        }
        assertThat(missing).isEmpty();
    }
}
