package dlsms.core.rules.eligibility;

import static dlsms.core.rules.Campus.DESK;
import static dlsms.core.rules.Campus.accepted;
import static dlsms.core.rules.Campus.refused;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.BookingRule;
import dlsms.core.model.BookingRules;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.RuleTerms;
import dlsms.core.model.Scope;
import dlsms.core.model.state.RuleBook;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.Campus;
import dlsms.core.rules.Library;
import dlsms.core.rules.Student;
import dlsms.feature.settings.RuleFiles;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests rules that apply on certain days, and the timestamps of rule changes. */
class DatedRulesTest {

    private static final Scope SILENT = new Scope("Main", "Silent");
    private static final String WEEK = "first_day: '2026-03-09', last_day: '2026-03-15'";

    private final Campus campus = new Campus();
    private final Student ann = campus.ann;

    private RuleBook.EffectiveRules inEffect(Scope scope, String day) {
        return campus.library.state.rules().resolve(scope, LocalDate.parse(day));
    }

    private int minutesMax(Scope scope, String day) {
        return inEffect(scope, day).rules().value(BookingRule.MINUTES_MAX).orElseThrow();
    }

    @Test
    void datedRulesApplyOnlyOnTheirDatesAndLeaveOtherRulesInEffect() {
        campus.sets("[{minutes_max: 240, minutes_min: 30}, {" + WEEK + ", minutes_max: 60}]");
        accepted(ann.reserves(DESK, campus.from("2026-03-08 09:00", "13:00")));
        refused(Refusal.LONGER_THAN_ALLOWED, ann.reserves(DESK, campus.from("2026-03-09 00:00", "02:00")));
        refused(Refusal.TOO_SHORT, ann.reserves(DESK, campus.from("2026-03-09 09:00", "09:15")));
        refused(Refusal.LONGER_THAN_ALLOWED, ann.reserves(DESK, campus.from("2026-03-15 23:59", "02:00")));
        accepted(ann.reserves(DESK, campus.from("2026-03-16 00:00", "04:00")));
    }

    @Test
    void reservationFollowsTheRulesForItsStartDate() {
        campus.sets("{" + WEEK + ", minutes_max: 60}");
        Reservation night = accepted(ann.reserves(DESK, campus.from("2026-03-08 23:00", "01:00")));
        campus.waitsUntil("2026-03-08 23:00");
        accepted(ann.checksIn(night));
        campus.waitsUntil("2026-03-09 00:30");
        accepted(ann.changesEnd(night, campus.at("03:00")));
    }

    @Test
    void fewerWeekdaysWinAmongTheRulesForTheSameDates() {
        campus.sets("{weekdays: ['SUNDAY'], minutes_max: 30}");
        campus.sets("{weekdays: ['SUNDAY', 'SATURDAY'], minutes_max: 60}");
        campus.sets("{weekdays: ['FRIDAY', 'SATURDAY'], minutes_max: 90}");
        campus.sets("{minutes_max: 240}");
        campus.sets("{" + WEEK + ", weekdays: ['SATURDAY'], minutes_max: 45}");
        campus.sets("{" + WEEK + ", minutes_max: 120}");
        RuleBook book = campus.library.state.rules();
        Map.of("05", 240, "06", 90, "07", 90, "08", 30, "13", 120, "14", 45, "15", 120, "16", 240, "22", 30)
                .forEach((day, minutes) -> assertThat(Stream.of(
                                        inEffect(SILENT, "2026-03-" + day).rules(),
                                        book.at(SILENT, LocalDate.parse("2026-03-" + day)),
                                        book.at(SILENT, campus.at("2026-03-" + day + " 12:00")))
                                .map(rules -> rules.get(BookingRule.MINUTES_MAX)))
                        .as(day)
                        .containsOnly(minutes));
    }

    @Test
    void weekdaysInAnyOrderNameTheSameRulesAndAllSevenNameTheRegularOnes() {
        campus.sets("[{minutes_max: 240}, {weekdays: ['SATURDAY', 'SUNDAY'], minutes_max: 60}]");
        campus.sets("{weekdays: ['SUNDAY', 'SATURDAY', 'SUNDAY']}");
        campus.sets("{weekdays: " + List.of(DayOfWeek.values()) + ", minutes_max: 120}");
        assertThat(campus.library.state.rules().all()).hasSize(1);
        assertThat(minutesMax(SILENT, "2026-03-07")).isEqualTo(120);
    }

    @Test
    void weekdaysArePartOfTheStateHash() {
        var other = new Campus();
        campus.sets("{weekdays: ['SATURDAY'], minutes_max: 60}");
        other.sets("{weekdays: ['SUNDAY'], minutes_max: 60}");
        assertThat(campus.library.state.hash()).isNotEqualTo(other.library.state.hash());
    }

    @Test
    void extensionFollowsTheRulesForTheReservationsWeekday() {
        campus.sets("{weekdays: ['SATURDAY'], minutes_max: 60}");
        Reservation saturday = accepted(ann.reserves(DESK, campus.from("2026-03-07 09:00", "10:00")));
        refused(Refusal.LONGER_THAN_ALLOWED, ann.changesEnd(saturday, campus.at("2026-03-07 11:00")));
    }

    @Test
    void branchQuotaAfterMidnightIgnoresOtherBranches() {
        campus.sets("[{day_minutes_max: 240}, {branch: 'Main', " + WEEK + ", day_minutes_max: 120}]");
        accepted(ann.reserves(Campus.ANNEX_DESK, campus.from("2026-03-09 14:00", "15:00")));

        Outcome night = ann.reserves(DESK, new Slot(campus.at("2026-03-08 23:00"), campus.at("2026-03-09 01:30")));

        assertThat(night).isInstanceOf(Outcome.Reserved.class);
    }

    @Test
    void laterPeriodWinsAndTiesGoToTheShorterPeriod() {
        campus.sets("{first_day: '2026-03-09', last_day: '2026-03-10', minutes_max: 30}");
        campus.sets("{" + WEEK + ", minutes_max: 60}");
        campus.sets("{first_day: '2026-03-01', last_day: '2026-03-31', minutes_max: 120}");
        campus.sets("{minutes_max: 240}");
        assertThat(Stream.of("02-28", "03-08", "03-10", "03-11", "03-16", "04-01")
                        .map(day -> minutesMax(SILENT, "2026-" + day)))
                .containsExactly(240, 120, 30, 60, 120, 240);
    }

    @Test
    void areaAndGroupRulesOverrideDatedRules() {
        campus.sets("{branch: 'Main', " + WEEK + ", minutes_max: 60}");
        campus.sets("[{branch: 'Main', area: 'Groups', minutes_max: 120}, {group: 'doctoral', minutes_max: 480}]");
        assertThat(minutesMax(SILENT, "2026-03-09")).isEqualTo(60);
        assertThat(minutesMax(new Scope("Main", "Groups"), "2026-03-09")).isEqualTo(120);
        assertThat(minutesMax(SILENT.of("doctoral"), "2026-03-09")).isEqualTo(480);
    }

    @Test
    void datedRulesAreReplacedAndRemovedIndependentlyOfUndatedRules() {
        campus.sets("[{minutes_max: 240}, {" + WEEK + ", minutes_max: 60}, {" + WEEK + ", minutes_max: 90}]");
        assertThat(campus.library.state.rules().all()).hasSize(2);
        refused(Refusal.LONGER_THAN_ALLOWED, ann.reserves(DESK, campus.from("2026-03-09 09:00", "11:00")));
        campus.sets("{" + WEEK + "}");
        assertThat(campus.library.state.rules().all()).hasSize(1);
        accepted(ann.reserves(DESK, campus.from("2026-03-09 09:00", "11:00")));
    }

    @Test
    void datedRulesCanDisableListValuedAndBooleanRules() {
        campus.sets("{groups_excluded: 'guest', reservation_needed: true}");
        campus.sets("{" + WEEK + ", groups_excluded: '', reservation_needed: false}");
        ann.joins("guest");
        refused(Refusal.NOT_FOR_GROUP, ann.sitsDown(DESK, campus.at("12:00")));
        refused(Refusal.RESERVATION_NEEDED, campus.ben.sitsDown(DESK, campus.at("12:00")));
        campus.waitsUntil("2026-03-09 08:00");
        accepted(ann.sitsDown(DESK, campus.at("12:00")));
    }

    @Test
    void ruleTimestampChangesOnlyWhenItsValueChanges() {
        campus.sets("{minutes_max: 240, minutes_min: 30, slots: '08:00-12:00', mealtimes: '12:00-13:00'}");
        campus.waitsUntil("10:00");
        campus.sets("{minutes_max: 240, minutes_min: 15, slots: '8:00 - 12:00', mealtimes: '12:00-14:00',"
                + " away_minutes: 20, explanation: 'Many wait.'}");
        BookingRules source = inEffect(SILENT, "2026-03-02").sources().get(BookingRule.MINUTES_MAX);
        assertThat(source.terms().explanation()).isEqualTo("Many wait.");
        assertThat(source.since())
                .isEqualTo(Map.of(
                        BookingRule.MINUTES_MAX, campus.at("08:00"),
                        BookingRule.SLOTS, campus.at("08:00"),
                        BookingRule.MINUTES_MIN, campus.at("10:00"),
                        BookingRule.MEALTIMES, campus.at("10:00"),
                        BookingRule.AWAY_MINUTES, campus.at("10:00")));
    }

    @Test
    void storedRuleWithoutATimestampGetsNoneWhileItIsUnchanged() {
        var old = Library.open();
        var values = new TreeMap<>(Map.of(BookingRule.MINUTES_MAX, 240));
        old.state.restore(new BookingRules(1, Scope.ALL, values, RuleTerms.NONE, new TreeMap<>()));
        old.does(RuleFiles.commands("{minutes_max: 240, minutes_min: 30}").getFirst());
        assertThat(old.state
                        .rules()
                        .get(Scope.ALL, RuleTerms.NONE)
                        .orElseThrow()
                        .since())
                .containsOnlyKeys(BookingRule.MINUTES_MIN);
    }
}
