package dlsms.core.rules.eligibility;

import static dlsms.core.rules.Campus.DESK;
import static dlsms.core.rules.Campus.TABLE;
import static dlsms.core.rules.Campus.accepted;
import static dlsms.core.rules.Campus.refused;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.value.Level;
import dlsms.core.rules.Campus;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that a limit for some weekdays counts only those. The clock starts on Monday, 2 March, at 08:00. */
class WeekdayQuotasTest {

    private static final String WORKDAYS = "weekdays: ['MONDAY', 'TUESDAY', 'WEDNESDAY', 'THURSDAY', 'FRIDAY']";

    @ParameterizedTest
    @CsvSource({
        "FOUR, week_minutes_max: 240, false",
        "FOUR, open_reservations_max: 1, false",
        "FIVE, week_minutes_max: 240, true",
        "FIVE, week_reservations_max: 1, true",
        "FIVE, month_minutes_max: 240, true",
        "FIVE, month_reservations_max: 1, true",
        "FIVE, term_minutes_max: 240, true",
        "FIVE, term_reservations_max: 1, true",
        "FIVE, open_reservations_max: 1, true"
    })
    void saturdayDoesNotCountInEitherOrder(Level level, String limit, boolean isAccepted) {
        var campus = new Campus(level);
        campus.sets("{" + WORKDAYS + ", " + limit + "}");
        accepted(campus.ben.reserves(TABLE, campus.from("2026-03-03 08:00", "10:00")));
        accepted(campus.ben.reserves(TABLE, campus.from("2026-03-07 08:00", "16:00")));
        accepted(campus.ann.reserves(DESK, campus.from("2026-03-07 08:00", "16:00")));

        Outcome outcome = campus.ann.reserves(DESK, campus.from("2026-03-03 08:00", "10:00"));
        assertThat(outcome instanceof Outcome.Reserved).isEqualTo(isAccepted);
        assertThat(campus.ann.reserves(DESK, campus.from("2026-03-04 08:00", "11:00")))
                .isInstanceOf(Outcome.Rejected.class);
    }

    @ParameterizedTest
    @CsvSource({"FOUR, false", "FIVE, true"})
    void finishedAndMissedTimeCountsTowardsItsOwnWeekdays(Level level, boolean isAccepted) {
        var campus = new Campus(level);
        campus.sets("{week_minutes_max: 120, no_shows_use_quota: true}");
        campus.sets("{" + WORKDAYS + ", week_minutes_max: 240}");
        campus.uses(campus.ann, DESK, campus.from("08:00", "10:00"));
        accepted(campus.ann.reserves(DESK, campus.from("11:00", "13:00")));
        campus.waitsUntil("14:00");

        refused(Refusal.WEEK_TOO_LONG, campus.ann.reserves(DESK, campus.from("2026-03-03 08:00", "09:00")));
        Outcome outcome = campus.ann.reserves(DESK, campus.from("2026-03-07 08:00", "10:00"));
        assertThat(outcome instanceof Outcome.Reserved).isEqualTo(isAccepted);
    }

    @ParameterizedTest
    @CsvSource({"FOUR, true", "FIVE, false"})
    void areaWithItsOwnSaturdayQuotaSharesTheGeneralOneOnOtherDays(Level level, boolean isAccepted) {
        var campus = new Campus(level);
        campus.sets("{week_minutes_max: 120}");
        campus.sets("{branch: 'Main', area: 'Groups', weekdays: ['SATURDAY'], week_minutes_max: 60}");
        accepted(campus.ann.reserves(TABLE, campus.from("08:00", "10:00")));

        Outcome outcome = campus.ann.reserves(DESK, campus.from("2026-03-07 08:00", "10:00"));
        assertThat(outcome instanceof Outcome.Reserved).isEqualTo(isAccepted);
    }

    @ParameterizedTest
    @CsvSource({"FOUR, false", "FIVE, true"})
    void openReservationOutsideTheDatesOfTheOnlyQuotaDoesNotCount(Level level, boolean isAccepted) {
        var campus = new Campus(level);
        campus.sets("{first_day: '2026-03-04', last_day: '2026-03-31', week_minutes_max: 120}");
        accepted(campus.ann.reserves(DESK, campus.from("08:00", "16:00")));

        Outcome outcome = campus.ann.reserves(DESK, campus.from("2026-03-04 08:00", "10:00"));
        assertThat(outcome instanceof Outcome.Reserved).isEqualTo(isAccepted);
    }

    @ParameterizedTest
    @CsvSource({"FOUR", "FIVE"})
    void stayThatIsResumedCountsOnceAlsoAcrossTheUpgrade(Level level) {
        var campus = new Campus(level);
        campus.sets("{" + WORKDAYS + ", week_reservations_max: 2}");
        Reservation first = accepted(campus.ann.sitsDown(DESK, campus.at("10:00")));
        campus.waitsUntil("09:00");
        accepted(campus.ann.checksOut(first));
        if (level != Level.NEWEST) {
            campus.library.upgrade();
        }
        accepted(campus.ann.undoes(first));
        campus.waitsUntil("10:00");

        accepted(campus.ann.reserves(DESK, campus.from("11:00", "12:00")));
        refused(Refusal.WEEK_HAS_ENOUGH, campus.ann.reserves(DESK, campus.from("13:00", "14:00")));
    }
}
