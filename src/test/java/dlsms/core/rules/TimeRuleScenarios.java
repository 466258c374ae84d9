package dlsms.core.rules;

import static dlsms.core.rules.Campus.ANNEX_DESK;
import static dlsms.core.rules.Campus.DESK;
import static dlsms.core.rules.Campus.OTHER_DESK;
import static dlsms.core.rules.Campus.OTHER_TABLE;
import static dlsms.core.rules.Campus.TABLE;
import static dlsms.core.rules.Campus.accepted;
import static dlsms.core.rules.Campus.refused;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.value.Slot;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Scenarios for the rule sets in docs/using/rules that restrict times, including attempts to bypass them. */
final class TimeRuleScenarios {

    static final Map<String, Consumer<Campus>> ALL = Map.of(
            "fixed-slots", campus -> new TimeRuleScenarios(campus).fixedSlots(),
            "weekend-shifts", campus -> new TimeRuleScenarios(campus).weekendShifts(),
            "sitting-down-only", campus -> new TimeRuleScenarios(campus).sittingDownOnly(),
            "half-hours-and-growing-pauses", campus -> new TimeRuleScenarios(campus).halfHoursAndGrowingSuspensions(),
            "two-meal-breaks", campus -> new TimeRuleScenarios(campus).twoMealBreaks(),
            "twenty-a-term", campus -> new TimeRuleScenarios(campus).twentyATerm(),
            "walking-in-is-free", campus -> new TimeRuleScenarios(campus).walkingInIsFree(),
            "extend-in-the-last-hour", campus -> new TimeRuleScenarios(campus).extendInTheLastHour(),
            "limits-for-a-month", campus -> new TimeRuleScenarios(campus).limitsForAMonth());

    private final Campus campus;
    private final Student ann;
    private final Student ben;

    private TimeRuleScenarios(Campus campus) {
        this.campus = campus;
        this.ann = campus.ann;
        this.ben = campus.ben;
    }

    private void fixedSlots() {
        assertThat(refused(Refusal.NOT_A_SLOT, ann.reserves(DESK, campus.from("09:00", "13:00")))
                        .possibleFrom())
                .contains(campus.at("13:00"));
        refused(Refusal.NOT_A_SLOT, ann.reserves(DESK, campus.from("13:00", "17:00")));
        refused(Refusal.LONGER_THAN_ALLOWED, ann.reserves(DESK, campus.from("13:00", "22:00")));
        Reservation afternoon = accepted(ann.reserves(DESK, campus.from("13:00", "18:00")));
        refused(Refusal.NOT_A_SLOT, ann.changesEnd(afternoon, campus.at("15:00")));
        refused(Refusal.NOT_A_SLOT, ann.changesEnd(afternoon, campus.at("19:00")));
        refused(Refusal.LONGER_THAN_ALLOWED, ann.changesEnd(afternoon, campus.at("22:00")));
        refused(Refusal.LENGTH_BETWEEN_STEPS, ann.moves(afternoon, TABLE));

        refused(Refusal.START_BETWEEN_STEPS, ben.reserves(TABLE, campus.from("11:00", "13:00")));
        refused(Refusal.LENGTH_BETWEEN_STEPS, ben.reserves(TABLE, campus.from("10:00", "13:00")));
        Reservation table = accepted(ben.reserves(TABLE, campus.from("10:00", "14:00")));
        refused(Refusal.NOT_A_SLOT, ben.moves(table, OTHER_DESK));

        campus.waitsUntil("09:20");
        refused(Refusal.NOT_A_SLOT, ann.sitsDown(DESK, campus.at("12:00")));
        Reservation there = accepted(ann.sitsDown(DESK, campus.at("13:00")));
        campus.waitsUntil("09:50");
        there = accepted(ann.moves(there, OTHER_DESK));
        accepted(ann.changesEnd(there, campus.at("11:10"))); // after check-in, Ann may leave at any time
        refused(Refusal.DAY_HAS_ENOUGH, ann.reserves(DESK, campus.from("18:00", "22:00")));
    }

    private void halfHoursAndGrowingSuspensions() {
        refused(Refusal.LENGTH_BETWEEN_STEPS, ann.reserves(DESK, campus.from("09:00", "09:47")));
        refused(Refusal.START_BETWEEN_STEPS, ann.reserves(DESK, campus.from("09:17", "09:47")));
        Reservation made = accepted(ann.reserves(DESK, campus.from("09:00", "10:00")));
        refused(Refusal.LENGTH_BETWEEN_STEPS, ann.changesEnd(made, campus.at("09:47")));
        refused(Refusal.LENGTH_BETWEEN_STEPS, ann.changesEnd(made, campus.at("10:10")));
        accepted(ann.changesEnd(made, campus.at("10:30")));
        accepted(ann.cancels(made));

        campus.waitsUntil("09:07");
        refused(Refusal.LENGTH_BETWEEN_STEPS, ben.sitsDown(TABLE, campus.at("09:47")));
        Reservation there = accepted(ben.sitsDown(TABLE, campus.at("09:37")));
        accepted(ben.changesEnd(there, campus.at("10:00")));

        for (int days : List.of(7, 14, 30, 30)) {
            missCheckIn();
            missCheckIn();
            Instant over = campus.library.now().plus(Duration.ofDays(days));
            assertThat(refused(Refusal.PAUSED, ann.sitsDown(DESK, campus.at("18:00")))
                            .possibleFrom())
                    .contains(over);
            campus.waitsUntil(over);
        }
    }

    /** Makes Ann reserve a seat for tomorrow and miss the check-in. */
    private void missCheckIn() {
        Instant start = campus.at("09:00").plus(Duration.ofDays(1));
        accepted(ann.reserves(DESK, new Slot(start, start.plus(Duration.ofHours(1)))));
        campus.waitsUntil(start.plus(Duration.ofMinutes(15)));
    }

    private void twoMealBreaks() {
        Reservation there = accepted(ann.sitsDown(DESK, campus.at("22:00")));
        takeBreak(there, "10:30", "10:50");
        takeBreak(there, "11:00", "12:30");
        takeBreak(there, "13:00", "13:20");
        takeBreak(there, "17:00", "18:30");
        assertThat(ann.details().noShows()).isEmpty();

        campus.waitsUntil("19:00");
        accepted(ann.stepsAway(there));
        campus.waitsUntil("19:15");
        accepted(ann.stepsAway(there)); // starting the break again does not extend it
        campus.library.waitUntil(campus.at("19:20")); // no tick has released the seat yet
        refused(Refusal.CANNOT_CANCEL, ann.cancels(there));
        assertThat(ann.details().noShows()).hasSize(1);

        Reservation givenBack = accepted(ann.sitsDown(DESK, campus.at("22:00")));
        accepted(ann.stepsAway(givenBack));
        campus.waitsUntil("19:39");
        accepted(ann.cancels(givenBack));
        assertThat(ann.details().noShows()).as("she gave the seat back in time").hasSize(1);

        accepted(ann.stepsAway(accepted(ann.sitsDown(DESK, campus.at("22:00")))));
        campus.waitsUntil("19:59");
        refused(Refusal.PAUSED, ann.sitsDown(DESK, campus.at("22:00")));
    }

    /** Starts a break for Ann, checks its deadline, and checks her in again one minute before it. */
    private void takeBreak(Reservation there, String leaves, String mustBeBack) {
        campus.waitsUntil(leaves);
        assertThat(accepted(ann.stepsAway(there)).checkInDeadline()).contains(campus.at(mustBeBack));
        campus.waitsUntil(campus.at(mustBeBack).minusSeconds(60));
        accepted(ann.checksIn(there));
    }

    private void twentyATerm() {
        refused(Refusal.TOO_LATE_TO_RESERVE, ann.reserves(DESK, campus.from("08:04", "09:00")));
        refused(Refusal.TOO_LATE_TO_RESERVE, ann.reserves(DESK, campus.from("08:00", "09:00")));
        accepted(ann.cancels(accepted(ann.reserves(DESK, campus.from("08:05", "09:00")))));
        Reservation made = accepted(ann.reserves(DESK, campus.from("09:00", "11:00")));
        Reservation bens = accepted(ben.reserves(TABLE, campus.from("09:00", "11:00")));
        campus.waitsUntil("08:30");
        accepted(ben.cancels(bens));
        campus.waitsUntil("08:57");
        refused(Refusal.TOO_LATE_TO_CANCEL, ann.cancels(made));
        refused(Refusal.TOO_LATE_TO_CANCEL, ann.changesEnd(made, campus.at("09:01")));
        refused(Refusal.TOO_LATE_TO_CANCEL, ann.moves(made, ANNEX_DESK));
        Reservation moved = accepted(ann.moves(made, OTHER_DESK));
        refused(Refusal.TOO_LATE_TO_CANCEL, ann.cancels(moved));
        campus.waitsUntil("09:00");
        accepted(ann.checksIn(moved));
        campus.waitsUntil("09:10");
        accepted(ann.cancels(moved)); // used, so it counts as the first of the term's 20 reservations

        for (int day = 1; day < 20; day++) {
            campus.uses(ann, DESK, Library.hours(48 * day, 48 * day + 1));
        }
        Slot lastDay = campus.from("2026-04-30 09:00", "10:00");
        assertThat(refused(Refusal.TERM_HAS_ENOUGH, ann.reserves(DESK, lastDay)).possibleFrom())
                .contains(campus.at("2026-05-01 00:00"));
        refused(Refusal.TERM_HAS_ENOUGH, ann.sitsDown(DESK, campus.at("18:00")));
        refused(Refusal.TERM_HAS_ENOUGH, ann.moves(accepted(ann.reserves(ANNEX_DESK, lastDay)), DESK));
        accepted(ann.reserves(DESK, campus.from("2026-05-01 09:00", "10:00")));
    }

    private void walkingInIsFree() {
        Reservation walkedIn = accepted(ann.sitsDown(DESK, campus.at("11:00")));
        accepted(ann.changesEnd(walkedIn, campus.at("12:00")));
        campus.waitsUntil("09:00");
        accepted(ann.moves(walkedIn, OTHER_DESK));
        campus.waitsUntil("12:00");

        refused(Refusal.WEEK_TOO_LONG, ann.reserves(DESK, campus.from("14:00", "15:30")));
        Reservation made = accepted(ann.reserves(DESK, campus.from("14:00", "15:00")));
        refused(Refusal.WEEK_TOO_LONG, ann.reserves(DESK, campus.from("12:00", "13:00")));
        refused(Refusal.WEEK_TOO_LONG, ann.changesEnd(made, campus.at("16:00")));
        Reservation elsewhere = accepted(ann.reserves(ANNEX_DESK, campus.from("20:00", "22:00")));
        refused(Refusal.WEEK_TOO_LONG, ann.moves(elsewhere, DESK));
        campus.waitsUntil("14:00");
        accepted(ann.checksIn(made));
        campus.waitsUntil("14:30");
        Reservation moved = accepted(ann.moves(made, OTHER_DESK));
        refused(Refusal.WEEK_TOO_LONG, ann.changesEnd(moved, campus.at("15:30")));
        campus.waitsUntil("14:59");
        accepted(ann.cancels(moved)); // only the unused last minute is refunded
        refused(Refusal.WEEK_TOO_LONG, ann.reserves(DESK, campus.from("2026-03-08 09:00", "09:02")));

        accepted(ann.sitsDown(DESK, campus.at("19:00")));
        accepted(ann.reserves(DESK, campus.from("2026-03-09 09:00", "10:00")));
    }

    private void extendInTheLastHour() {
        refused(Refusal.ONLY_FOR_NOW, ann.reserves(DESK, campus.from("08:10", "12:00")));
        refused(Refusal.ONLY_FOR_NOW, ann.reservesSeveral(DESK, Library.hours(0, 4), Library.hours(4, 8)));
        refused(Refusal.LONGER_THAN_ALLOWED, ann.sitsDown(DESK, campus.at("13:00")));
        Reservation there = accepted(ann.reserves(DESK, campus.from("08:00", "12:00")));
        accepted(ann.checksIn(there));
        refused(Refusal.HAS_SEAT_THEN, ann.sitsDown(OTHER_DESK, campus.at("12:00")));
        Reservation bens = accepted(ben.sitsDown(TABLE, campus.at("12:00")));

        campus.waitsUntil("10:59");
        assertThat(refused(Refusal.TOO_EARLY_TO_EXTEND, ann.changesEnd(there, campus.at("14:00")))
                        .possibleFrom())
                .contains(campus.at("11:00"));
        Reservation moved = accepted(ben.moves(bens, OTHER_TABLE));
        refused(Refusal.TOO_EARLY_TO_EXTEND, ben.changesEnd(moved, campus.at("14:00")));

        campus.waitsUntil("11:00");
        accepted(ann.changesEnd(there, campus.at("14:00")));
        refused(Refusal.TOO_EARLY_TO_EXTEND, ann.changesEnd(there, campus.at("16:00")));
        campus.waitsUntil("13:00");
        refused(Refusal.LONGER_THAN_ALLOWED, ann.changesEnd(there, campus.at("16:01")));
        ben.waitsFor(DESK);
        refused(Refusal.OTHERS_WAIT, ann.changesEnd(there, campus.at("16:00")));
    }

    private void limitsForAMonth() {
        campus.uses(ann, TABLE, campus.from("08:00", "16:00"));
        campus.waitsUntil("2026-03-12 08:00");
        Reservation there = accepted(ann.sitsDown(TABLE, campus.at("16:00")));
        refused(Refusal.MONTH_TOO_LONG, ann.changesEnd(there, campus.at("16:30")));
        campus.waitsUntil("12:00");
        Reservation moved = accepted(ann.moves(there, OTHER_TABLE));
        refused(Refusal.MONTH_TOO_LONG, ann.changesEnd(moved, campus.at("16:30")));
        campus.waitsUntil("15:00");
        accepted(ann.cancels(moved)); // one of the month's 16 hours is left
        Slot lastDay = campus.from("2026-03-31 09:00", "11:00");
        assertThat(refused(Refusal.MONTH_TOO_LONG, ann.reserves(TABLE, lastDay)).possibleFrom())
                .contains(campus.at("2026-04-01 00:00"));
        accepted(ann.reserves(TABLE, campus.from("2026-03-31 09:00", "10:00")));
        accepted(ann.reserves(TABLE, campus.from("2026-04-01 06:00", "22:00")));

        for (int i = 0; i < 29; i++) {
            Instant start = campus.library.now().plus(Duration.ofHours(8));
            campus.uses(ann, DESK, new Slot(start, start.plus(Duration.ofHours(1))));
        }
        campus.library.allowManySeats();
        Slot evening = campus.from("2026-03-31 18:00", "20:00");
        refused(Refusal.MONTH_HAS_ENOUGH, ann.reservesSeveral(DESK, lastDay, evening));
        Reservation last = accepted(ann.moves(accepted(ann.reserves(DESK, evening)), OTHER_DESK));
        refused(
                Refusal.MONTH_HAS_ENOUGH,
                ann.sitsDown(DESK, campus.library.now().plus(Duration.ofHours(1))));
        accepted(ann.cancels(last));
        accepted(ann.reserves(DESK, lastDay));
    }

    private void weekendShifts() {
        accepted(ann.reserves(DESK, campus.from("2026-03-06 08:00", "13:00")));
        refused(Refusal.NOT_A_SLOT, ann.reserves(DESK, campus.from("2026-03-07 08:00", "13:00")));
        accepted(ann.reserves(DESK, campus.from("2026-03-07 09:00", "14:00")));
        accepted(ann.reserves(DESK, campus.from("2026-03-08 14:00", "19:00")));
        refused(Refusal.NOT_A_SLOT, ann.reserves(DESK, campus.from("2026-03-09 09:00", "14:00")));
    }

    private void sittingDownOnly() {
        for (String start : List.of("08:00", "08:01", "09:00", "2026-03-03 09:00")) {
            Slot slot = campus.from(start, "11:00");
            refused(Refusal.ONLY_SITTING_DOWN, ann.reserves(DESK, slot));
            refused(Refusal.ONLY_SITTING_DOWN, ann.reservesAny(slot, Campus.anyIn("Silent")));
        }
        Reservation first = accepted(ann.sitsDown(DESK, campus.at("10:00")));
        campus.waitsUntil("09:00");
        accepted(ann.changesEnd(first, campus.at("11:00")));
        refused(Refusal.LONGER_THAN_ALLOWED, ann.changesEnd(first, campus.at("12:30")));
        Reservation moved = accepted(ann.moves(first, Campus.TABLE));
        campus.waitsUntil("09:30");
        accepted(ann.checksOut(moved));
        campus.waitsUntil("09:32");
        assertThat(accepted(ann.undoes(moved)).status()).isEqualTo(Reservation.Status.CHECKED_IN);
    }
}
