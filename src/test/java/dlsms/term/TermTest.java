package dlsms.term;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.value.Level;
import dlsms.term.judge.Finding;
import dlsms.term.judge.Promise;
import dlsms.tier.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs a few short terms, and checks that the judge finds broken promises.
 *
 * <p>It fails if a booking rule is never in force for a reservation, or if a command never changes anything, unless
 * {@code TermCoverage} lists it with a reason.
 *
 * <p>A term's seed determines its seats, rooms, gates, opening hours and booking rules.
 */
class TermTest {

    private static final int DAYS = 7;
    private static final int SEEDS_MAX = 40;

    /** Seeds of each style of rules that together use everything. If a change makes them miss, more are tried. */
    private static final List<Integer> COVERING_SEEDS = List.of(1, 2, 3, 4, 5, 6, 8, 11, 12, 13, 33, 46);

    private static final int COVERAGE_SEEDS_MAX = 150;

    /** A seed that the longer test doesn't need. */
    private static final int SHORT_TERM_SEED = SEEDS_MAX + 1;

    @Test
    void promisesHoldInAShortTerm() {
        assertNoFindings(SimulatedTerm.run(TermSpec.of(SHORT_TERM_SEED, Level.NEWEST, DAYS)));
    }

    @Test
    @Tier.All
    void promisesHoldInShortTermsThatUseEveryRuleAndCommand() {
        var coverage = new TermCoverage();
        COVERING_SEEDS.forEach(seed -> assertNoFindings(coverage.run(TermSpec.of(seed, Level.NEWEST, DAYS))));
        for (long seed = 1; seed <= COVERAGE_SEEDS_MAX && !coverage.unused().isEmpty(); seed++) {
            assertNoFindings(coverage.run(TermSpec.of(seed, Level.NEWEST, DAYS)));
        }
        assertThat(coverage.unused())
                .as("never used; add it to RuleMix or to the people, or give a reason in TermCoverage")
                .isEmpty();
    }

    @Test
    void rulesAndCommandsMustBeUsedUnlessTheyAreListed() {
        var coverage = new TermCoverage();

        coverage.run(TermSpec.of(1, Level.NEWEST, 0));

        assertThat(coverage.unused())
                .contains("pause_days", "LeaveDraw", "seats together")
                .doesNotContain("SetBookingRules", "SetWebhook");
    }

    private static void assertNoFindings(SimulatedTerm term) {
        term.judge.findings().stream().findFirst().ifPresent(finding -> {
            throw new AssertionError(TermShrinker.explain(term, finding));
        });
    }

    @Test
    @Tier.Release
    void promisesHoldInWholeTerms() {
        var summary = new Summary();
        LongStream.rangeClosed(1, 10)
                .forEach(seed -> summary.run(TermSpec.of(seed, Level.NEWEST, TermSpec.WHOLE_TERM_DAYS)));

        assertThat(summary.hasPassed()).as(summary::text).isTrue();
    }

    @Test
    void seedDeterminesTheTerm() {
        TermSpec spec = TermSpec.of(1, Level.NEWEST, 2);

        assertThat(SimulatedTerm.run(spec).service.state().hash())
                .isEqualTo(SimulatedTerm.run(spec).service.state().hash());
    }

    /** The first seed is one that shows the defect. If a change makes it miss, the next ones are tried. */
    @ParameterizedTest
    @Tier.Release
    @CsvSource({
        "DEAF_GATES, NO_UNFAIR_PENALTY, 1, 7",
        "OMITTED_STEPS, NO_UNFAIR_PENALTY, 2, 7",
        "INTERRUPTED_STAYS_COUNT, LOSSES_COST_NOTHING, 3, 14",
        "UNCHECKED_EXTENSIONS, LIMITS_HOLD, 1, 7",
        "IGNORED_NEEDS, GIVEN_SEATS_ARE_USABLE, 1, 7",
        "NEEDLESS_WAITING, NO_SEAT_IS_WASTED, 2, 3",
        "VANISHING_ENTRIES, REQUESTS_ARE_ANSWERED, 2, 7",
        "SILENT_CANCELLATIONS, MESSAGES_ARE_TRUE, 1, 7",
        "NO_MOVES_TO_OTHER_AREAS, TAKEN_SEATS_ARE_REPLACED, 4, 7"
    })
    void judgeFindsAPlantedDefect(Defect defect, Promise promise, long firstSeed, int days) {
        assertFound(defect, promise, firstSeed, days);
    }

    @ParameterizedTest
    @Tier.Release
    @CsvSource({
        "UNCONFIRMED_OFFERS, a seat is lost at a deadline that its user was not told, 2",
        "OFFERS_EXPIRE_AT_NIGHT, an entry is lost while its reader sleeps, 17",
        "IGNORED_MAIL_QUEUE, an entry is lost while its email is queued, 26"
    })
    void judgeFindsWhatAReaderOfEmailsLoses(Defect defect, String summary, long firstSeed) {
        assertFound(defect, finding -> finding.summary().equals(summary), firstSeed, DAYS);
    }

    @Test
    @Tier.Release
    void judgeFindsUnequalChancesInAWholeTerm() {
        assertFound(Defect.FORGOTTEN_LOSSES, Promise.EQUAL_CHANCES, 33, TermSpec.WHOLE_TERM_DAYS);
    }

    private static void assertFound(Defect defect, Promise promise, long firstSeed, int days) {
        assertFound(defect, finding -> finding.promise() == promise, firstSeed, days);
    }

    private static void assertFound(Defect defect, Predicate<Finding> expected, long firstSeed, int days) {
        OptionalLong seed = LongStream.range(firstSeed, firstSeed + SEEDS_MAX)
                .filter(each ->
                        SimulatedTerm.run(TermSpec.of(each, Level.NEWEST, days).with(defect)).judge.findings().stream()
                                .anyMatch(expected))
                .findFirst();
        assertThat(seed).isPresent();
        System.out.println(defect + " is found with seed " + seed.getAsLong());
    }

    @Test
    void failureIsReducedToTheStoryOfAFewPeople() {
        SimulatedTerm term = LongStream.range(1, 1 + SEEDS_MAX)
                .mapToObj(seed ->
                        SimulatedTerm.run(TermSpec.of(seed, Level.NEWEST, 2).with(Defect.NEEDLESS_WAITING)))
                .filter(each -> !each.judge.findings().isEmpty())
                .findFirst()
                .orElseThrow();

        String story = TermShrinker.explain(term, term.judge.findings().getFirst());

        // People are listed with their kind in parentheses, and the library's activities without.
        assertThat(story.lines().findFirst().orElseThrow().split(", "))
                .hasSizeLessThanOrEqualTo(4)
                .filteredOn(participant -> participant.endsWith(")"))
                .hasSizeBetween(1, 2);
        assertThat(story).contains("WaitlistJoined", "BROKEN: promise 5", "bin/simulate --term --seed ");
    }

    @Test
    void judgeImportsNothingFromTheRules() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("src/test/java/dlsms/term/judge"))) {
            assertThat(files)
                    .isNotEmpty()
                    .allSatisfy(file -> assertThat(file).content().doesNotContain("dlsms.core.rules"));
        }
    }
}
