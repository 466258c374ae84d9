package dlsms.term;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.value.Level;
import dlsms.term.judge.Finding;
import dlsms.tier.Tier;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Shows that the judge's single checks can fail, by running terms until each has found its fault. */
@Tier.Release
class JudgeTest {

    private static final int DAYS = 14;
    private static final int SEEDS_MAX = 300;

    @ParameterizedTest
    @CsvSource({
        "DEAF_GATES, a penalty for a no-show that did not happen",
        "INTERRUPTED_STAYS_COUNT, a stay that was taken away counts towards day_reservations_max",
        "IGNORED_REASONS, a winner whose seat is taken away must queue behind the losers",
        "IGNORED_TURNOVERS, two users without the turnover between them",
        "OMITTED_STEPS, a seat is lost at a deadline that its user was not told",
        "SILENT_LOSS_OF_ACCESS, a reserved desk stops being accessible without a word",
        "SHORT_BREAKS, a seat is lost before its check-in deadline",
        "UNCARRIED_BREAKS, a seat is lost during a break that began in the previous reservation",
        "UNNOTICED_REOPENINGS, a seat whose closure or report has ended is not offered",
        "KEPT_OFFERS, a seat that is free after the time to answer is not offered",
        "OVERLONG_NIGHT_OFFERS, a seat that is free after the time to answer is not offered",
        "IGNORED_MAIL_QUEUE, a seat is lost while its email is queued",
        "STRICT_QUOTAS, week_minutes_max refuses what it allows"
    })
    void findsAPlantedFault(Defect defect, String summary) {
        assertFinds(defect, List.of(summary));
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

        assertFinds(Defect.UNCHECKED_REQUESTS, summaries);
    }

    private static void assertFinds(Defect defect, List<String> summaries) {
        var missing = new ArrayList<>(summaries);
        for (long seed = 1; seed <= SEEDS_MAX && !missing.isEmpty(); seed++) {
            for (Finding finding : SimulatedTerm.run(
                            TermSpec.of(seed, Level.NEWEST, DAYS).with(defect))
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
