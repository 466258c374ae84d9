package dlsms.core.rules.administration;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.BookingRule;
import dlsms.core.model.BookingRules;
import dlsms.core.model.Outcome;
import dlsms.core.model.Scope;
import dlsms.core.rules.Campus;
import dlsms.feature.settings.RuleFiles;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks which rules are reported as allowing no reservation. */
class RuleConflictsTest {

    private final Campus campus = new Campus();

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            minutes_min: 120, minutes_max: 60
            minutes_min: 120, day_minutes_max: 60
            minutes_min: 120, week_minutes_max: 60
            minutes_min: 120, month_minutes_max: 60
            minutes_min: 120, term_minutes_max: 60
            minutes_min: 70, minutes_max: 110, length_step_minutes: 60
            minutes_max: 60, slots: '09:00-11:00'
            minutes_min: 180, slots: '09:00-11:00, 12:00-14:00'
            start_step_minutes: 120, slots: '09:00-11:00'
            ahead_hours_max: 1, reserve_before_minutes: 120
            ahead_hours_max: 24, reserve_before_days: 2
            ahead_days_max: 0, reserve_before_minutes: 1440
            ahead_days_max: 1, reserve_before_days: 2
            only_for_now: true, reserve_before_days: 1
            only_for_now: true, reserve_before_minutes: 1, reservation_needed: true
            groups_only: 'law', groups_excluded: 'law'
            """)
    void namesExactlyTheRulesThatContradictEachOther(String rules) {
        List<RuleConflicts.Conflict> conflicts = conflictsAfter("{" + rules + "}");

        assertThat(conflicts).hasSize(1);
        assertThat(conflicts.getFirst().rules())
                .hasSize(rules.split(": ").length - 1)
                .allMatch(rule -> rules.contains(rule.field()));
        assertThat(campus.ann.reserves(Campus.DESK, campus.from("09:00", "11:00")))
                .isInstanceOf(Outcome.Rejected.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{minutes_min: 60, minutes_max: 60}",
                "{minutes_min: 180, slots: '09:00-11:00, 11:00-13:00'}",
                "{minutes_min: 180, slots: '00:00-02:00, 22:00-24:00'}",
                "{only_for_now: true, minutes_max: 60, slots: '09:00-11:00'}",
                "{only_for_now: true, reserve_before_minutes: 1}",
                "{ahead_days_max: 1, reserve_before_days: 1}",
                "{groups_only: 'law, arts', groups_excluded: 'law'}"
            })
    void tightRulesAreNoConflict(String rules) {
        assertThat(conflictsAfter(rules)).isEmpty();
    }

    @Test
    void findsAConflictWithANarrowerScopeOnLaterDays() {
        campus.sets("{branch: 'Main', area: 'Rooms', group: 'law', first_day: '2026-06-01', last_day: '2026-06-30',"
                + " weekdays: [6], minutes_min: 120}");

        assertThat(conflictsAfter("{minutes_max: 60, day_minutes_max: 600}"))
                .containsExactly(new RuleConflicts.Conflict(
                        List.of(BookingRule.MINUTES_MIN, BookingRule.MINUTES_MAX),
                        new Scope("Main", "Rooms", "law"),
                        Optional.of(LocalDate.parse("2026-06-06"))));
        assertThat(conflictsAfter("{branch: 'Annex', minutes_min: 30}")).isEmpty();
        assertThat(conflictsAfter("{branch: 'Annex', minutes_min: 90}")).hasSize(1);
    }

    private List<RuleConflicts.Conflict> conflictsAfter(String json) {
        var changed =
                (Outcome.Changed) campus.library.does(RuleFiles.commands(json).getFirst());
        return RuleConflicts.find(campus.library.state, List.of((BookingRules) changed.record()), campus.library.now());
    }
}
