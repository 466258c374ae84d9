package dlsms.core.rules.reservations;

import static dlsms.core.rules.Campus.ANNEX_DESK;
import static dlsms.core.rules.Campus.DESK;
import static dlsms.core.rules.Campus.TABLE;
import static dlsms.core.rules.Campus.accepted;
import static dlsms.core.rules.Campus.refused;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.rules.Campus;
import dlsms.core.rules.Student;
import org.junit.jupiter.api.Test;

/** Checks that changing a reservation cannot bypass the rules for new reservations. */
class ChangeBypassTest {

    private final Campus campus = new Campus();
    private final Student ann = campus.ann;

    @Test
    void extensionUsesTheLimitsForTheReservationDate() {
        campus.sets("{first_day: '2026-03-09', last_day: '2026-03-15', day_minutes_max: 120}");
        Reservation made = accepted(ann.reserves(DESK, campus.from("2026-03-09 09:00", "11:00")));
        refused(Refusal.DAY_TOO_LONG, ann.changesEnd(made, campus.at("2026-03-09 18:00")));
        campus.waitsUntil("2026-03-09 08:00");
        Reservation later = accepted(ann.reserves(DESK, campus.from("2026-03-16 09:00", "11:00")));
        accepted(ann.changesEnd(later, campus.at("2026-03-16 18:00")));
    }

    @Test
    void userInAnExcludedGroupCanCheckInButNotExtend() {
        Reservation made = accepted(ann.reserves(DESK, campus.from("08:00", "09:00")));
        campus.sets("{groups_only: 'doctoral'}");
        accepted(ann.checksIn(made));
        refused(Refusal.ONLY_FOR_GROUPS, ann.changesEnd(made, campus.at("20:00")));
    }

    @Test
    void shorteningAReservationDoesNotAllowAnEarlyExtension() {
        campus.sets("{minutes_max: 120, extra_minutes: 60, extend_within_minutes: 15}");
        Reservation there = accepted(ann.sitsDown(DESK, campus.at("10:00")));
        accepted(ann.changesEnd(there, campus.at("08:10")));
        assertThat(refused(Refusal.TOO_EARLY_TO_EXTEND, ann.changesEnd(there, campus.at("11:00")))
                        .possibleFrom())
                .contains(campus.at("09:45"));
        accepted(ann.changesEnd(there, campus.at("10:00")));
        campus.waitsUntil("09:45");
        accepted(ann.changesEnd(there, campus.at("11:00")));
    }

    @Test
    void movingFromAnotherBranchDoesNotBypassTheReservationDeadline() {
        campus.sets("{branch: 'Main', reserve_before_minutes: 60}");
        Reservation made = accepted(ann.reserves(ANNEX_DESK, campus.from("08:10", "12:00")));
        refused(Refusal.TOO_LATE_TO_RESERVE, ann.moves(made, DESK));
        campus.waitsUntil("08:10");
        accepted(ann.checksIn(made));
        campus.sets("{branch: 'Main', area: 'Groups', reserve_before_minutes: 60, reservation_needed: true}");
        refused(Refusal.TOO_LATE_TO_RESERVE, ann.moves(made, TABLE));
        accepted(ann.moves(made, DESK)); // allowed, because Ann could take this desk without a reservation
    }
}
