package dlsms.feature.messages.delivery;

import static dlsms.core.rules.Campus.accepted;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.BookingRule;
import dlsms.core.model.Reservation;
import dlsms.core.model.RuleTerms;
import dlsms.core.model.Scope;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.notification.RuleChange;
import dlsms.core.rules.Campus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks that {@link ChangedSteps} searches after a change of exactly those rules that can change a next step. */
class StepRulesTest {

    @ParameterizedTest
    @EnumSource(BookingRule.class)
    void ruleCausesASearchIfAndOnlyIfItCanChangeAStep(BookingRule rule) {
        List<Effect> effects = List.of(effectOf(rule, "{}"), effectOf(rule, "{no_shows_max: 3, presence: 'desk'}"));

        boolean changesAStep = effects.stream().anyMatch(Effect::changesAStep);
        assertThat(effects).extracting(Effect::causesSearch).containsOnly(changesAStep);
    }

    private record Effect(boolean causesSearch, boolean changesAStep) {}

    /** Sets the rule for a branch in which one student has yet to check in, and another is on a break. */
    private static Effect effectOf(BookingRule rule, String otherRules) {
        var campus = new Campus();
        campus.sets("{away_minutes: 20}");
        List<Reservation> open = List.of(
                accepted(campus.ann.reserves(Campus.DESK, campus.from("14:00", "16:00"))),
                accepted(campus.ben.stepsAway(accepted(campus.ben.sitsDown(Campus.OTHER_DESK, campus.at("12:00"))))));
        campus.sets(otherRules);
        List<RuleChange> changes = new ArrayList<>();
        campus.library.setEntryListener(entry -> RuleChange.of(entry).ifPresent(changes::add));
        LibraryState state = campus.library.state;

        campus.library.does(set(rule, state.seat(Campus.DESK).orElseThrow().branch()));

        RuleChange change = changes.getFirst();
        return new Effect(
                !ChangedSteps.candidates(state.timetable(), change).isEmpty(),
                !ChangedSteps.keepAffected(state, change, open).isEmpty());
    }

    private static LibraryCommand set(BookingRule rule, String branch) {
        var values = new TreeMap<BookingRule, Integer>();
        var texts = new TreeMap<BookingRule, String>();
        rule.textFormat()
                .ifPresentOrElse(
                        format -> texts.put(
                                rule,
                                switch (format) {
                                    case TIMES -> "08:00-13:00";
                                    case DAYS_OF_YEAR -> "04-01";
                                    case NUMBERS_OF_DAYS -> "14";
                                    case GROUPS -> "doctoral";
                                    case NETWORKS -> "192.0.2.0/24";
                                    case PRESENCE -> "code";
                                    case QUESTION -> "Why?";
                                }),
                        () -> values.put(rule, rule.max()));
        return new LibraryCommand.SetBookingRules(
                new Scope(branch, ""), values, new RuleTerms(texts, Optional.empty(), ""));
    }
}
