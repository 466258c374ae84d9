package dlsms.core.rules.eligibility;

import static dlsms.core.rules.Campus.DESK;
import static dlsms.core.rules.Campus.TABLE;
import static dlsms.core.rules.Campus.accepted;
import static dlsms.core.rules.Campus.refused;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.AccountHistory;
import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Outcome;
import dlsms.core.model.PeriodUsage;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.User;
import dlsms.core.rules.Campus;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a limit for some weekdays counts only those. The clock starts on Monday, 2 March, at 08:00. */
class WeekdayQuotasTest {

    private static final String WORKDAYS = "weekdays: ['MONDAY', 'TUESDAY', 'WEDNESDAY', 'THURSDAY', 'FRIDAY']";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "week_minutes_max: 240",
                "week_reservations_max: 1",
                "month_minutes_max: 240",
                "month_reservations_max: 1",
                "term_minutes_max: 240",
                "term_reservations_max: 1",
                "open_reservations_max: 1"
            })
    void saturdayDoesNotCountInEitherOrder(String limit) {
        var campus = new Campus();
        campus.sets("{" + WORKDAYS + ", " + limit + "}");
        accepted(campus.ben.reserves(TABLE, campus.from("2026-03-03 08:00", "10:00")));
        accepted(campus.ben.reserves(TABLE, campus.from("2026-03-07 08:00", "16:00")));
        accepted(campus.ann.reserves(DESK, campus.from("2026-03-07 08:00", "16:00")));

        accepted(campus.ann.reserves(DESK, campus.from("2026-03-03 08:00", "10:00")));
        assertThat(campus.ann.reserves(DESK, campus.from("2026-03-04 08:00", "11:00")))
                .isInstanceOf(Outcome.Rejected.class);
    }

    @Test
    void finishedAndMissedTimeCountsTowardsItsOwnWeekdays() {
        var campus = new Campus();
        campus.sets("{week_minutes_max: 120, no_shows_use_quota: true}");
        campus.sets("{" + WORKDAYS + ", week_minutes_max: 240}");
        campus.uses(campus.ann, DESK, campus.from("08:00", "10:00"));
        accepted(campus.ann.reserves(DESK, campus.from("11:00", "13:00")));
        campus.waitsUntil("14:00");

        refused(Refusal.WEEK_TOO_LONG, campus.ann.reserves(DESK, campus.from("2026-03-03 08:00", "09:00")));
        accepted(campus.ann.reserves(DESK, campus.from("2026-03-07 08:00", "10:00")));
    }

    @Test
    void areaWithItsOwnSaturdayQuotaSharesTheGeneralOneOnOtherDays() {
        var campus = new Campus();
        campus.sets("{week_minutes_max: 120}");
        campus.sets("{branch: 'Main', area: 'Groups', weekdays: ['SATURDAY'], week_minutes_max: 60}");
        accepted(campus.ann.reserves(TABLE, campus.from("08:00", "10:00")));

        refused(Refusal.WEEK_TOO_LONG, campus.ann.reserves(DESK, campus.from("2026-03-07 08:00", "10:00")));
    }

    @Test
    void openReservationOutsideTheDatesOfTheOnlyQuotaDoesNotCount() {
        var campus = new Campus();
        campus.sets("{first_day: '2026-03-04', last_day: '2026-03-31', week_minutes_max: 120}");
        accepted(campus.ann.reserves(DESK, campus.from("08:00", "16:00")));

        accepted(campus.ann.reserves(DESK, campus.from("2026-03-04 08:00", "10:00")));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void stayThatIsResumedCountsOnce(boolean hasWeekday) {
        var campus = new Campus();
        campus.sets("{" + WORKDAYS + ", week_reservations_max: 2}");
        Reservation first = accepted(campus.ann.sitsDown(DESK, campus.at("10:00")));
        campus.waitsUntil("09:00");
        accepted(campus.ann.checksOut(first));
        if (!hasWeekday) {
            removeWeekdayFromTotals(campus);
        }
        accepted(campus.ann.undoes(first));
        campus.waitsUntil("10:00");

        accepted(campus.ann.reserves(DESK, campus.from("11:00", "12:00")));
        refused(Refusal.WEEK_HAS_ENOUGH, campus.ann.reserves(DESK, campus.from("13:00", "14:00")));
    }

    /** Moves Ann's use to a total without a weekday, as existing libraries may have stored it. */
    private static void removeWeekdayFromTotals(Campus campus) {
        User before = campus.library.state.user(campus.ann.id()).orElseThrow();
        PeriodUsage usage = before.details().history().uses().getFirst();
        PeriodUsage.Bucket bucket = usage.buckets().firstKey();
        PeriodUsage withoutWeekday = PeriodUsage.of(
                PeriodUsage.Bucket.withoutWeekday(bucket.area()),
                usage.period(),
                usage.firstDay(),
                usage.buckets().get(bucket));
        User after = before.with(before.details().with(AccountHistory.NONE.with(withoutWeekday)));
        campus.library.state.apply(LibraryEvent.Changed.updated(Cause.USE_COUNTED, before, after));
    }
}
