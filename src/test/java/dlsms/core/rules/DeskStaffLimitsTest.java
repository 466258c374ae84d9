package dlsms.core.rules;

import static dlsms.core.rules.Campus.DESK;
import static dlsms.core.rules.Campus.OTHER_DESK;
import static dlsms.core.rules.Campus.TABLE;
import static dlsms.core.rules.Campus.accepted;
import static dlsms.core.rules.Campus.anyIn;
import static dlsms.core.rules.Campus.refused;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Assignment;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.StaffRole;
import dlsms.core.rules.eligibility.BookingRuleChecks;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests that {@code limits_for_desk_staff} makes desk staff students for their own seats, and only for those. */
class DeskStaffLimitsTest {

    private final Campus campus = new Campus();
    private final Student clerk = employed(campus.ann, StaffRole.DESK);
    private final Student manager = employed(campus.cem, StaffRole.MANAGER);
    private final Student ben = campus.ben;
    private final Slot allDay = campus.from("09:00", "21:00");

    private Student employed(Student student, StaffRole role) {
        var assignment = new Assignment(role, List.of("Main"), false);
        campus.library.does(
                new LibraryCommand.ChangeUser(student.id(), UserChange.NONE.withAssignment(Optional.of(assignment))));
        return student;
    }

    @Test
    void limitsApplyToEveryWayOfGettingASeat() {
        campus.sets("{minutes_max: 60, limits_for_desk_staff: true}");
        refused(Refusal.LONGER_THAN_ALLOWED, clerk.reserves(DESK, allDay));
        refused(Refusal.LONGER_THAN_ALLOWED, clerk.reservesSeveral(DESK, allDay));
        refused(Refusal.LONGER_THAN_ALLOWED, clerk.reservesAny(allDay, anyIn("Silent")));
        refused(Refusal.LONGER_THAN_ALLOWED, clerk.sitsDown(DESK, allDay.end()));
        Reservation own = accepted(clerk.reserves(DESK, campus.from("09:00", "10:00")));
        refused(Refusal.LONGER_THAN_ALLOWED, clerk.changesEnd(own, allDay.end()));
    }

    @Test
    void proofOfPresenceAndDeadlinesApplyOnlyToTheirOwnReservations() {
        campus.sets("{presence: 'desk', cancel_before_minutes: 30, limits_for_desk_staff: true}");
        Reservation own = accepted(clerk.reserves(DESK, allDay));
        Reservation bens = accepted(ben.reserves(OTHER_DESK, allDay));
        campus.waitsUntil("09:00");
        refused(Refusal.TOO_LATE_TO_CANCEL, clerk.cancels(own));
        assertThat(clerk.checksIn(own)).isEqualTo(ben.checksIn(bens)).isInstanceOf(Outcome.Rejected.class);
        accepted(clerk.checksIn(bens));
        accepted(manager.checksIn(own));
    }

    @Test
    void managersAndReservationsForOthersStayExempt() {
        campus.sets("{minutes_max: 60, limits_for_desk_staff: true}");
        accepted(manager.reserves(DESK, allDay));
        accepted(clerk.does(new LibraryCommand.Reserve(ben.id(), OTHER_DESK, allDay)));
    }

    @Test
    void ruleBindsMovesFromAndToItsPlace() {
        campus.sets("[{minutes_max: 60, limits_for_desk_staff: false},"
                + " {branch: 'Main', area: 'Silent', limits_for_desk_staff: true}]");
        Reservation outside = accepted(clerk.reserves(TABLE, allDay));
        refused(Refusal.LONGER_THAN_ALLOWED, clerk.moves(outside, DESK));

        Reservation inside = accepted(clerk.reserves(DESK, campus.from("2026-03-03 09:00", "10:00")));
        var longer = Optional.of(campus.from("2026-03-03 09:00", "21:00"));
        refused(
                Refusal.LONGER_THAN_ALLOWED,
                clerk.does(new LibraryCommand.Move(inside.id(), TABLE, Optional.empty(), longer)));
    }

    @Test
    void searchRefusesWhatTheRulesWouldRefuse() {
        campus.sets("[{minutes_max: 60, limits_for_desk_staff: false},"
                + " {branch: 'Main', area: 'Silent', limits_for_desk_staff: true}]");
        assertThat(searches(clerk, "Silent")).isPresent();
        assertThat(searches(clerk, "Groups")).isEmpty();
        assertThat(searches(manager, "Silent")).isEmpty();
    }

    private Optional<Outcome.Rejected> searches(Student who, String area) {
        LibraryState state = campus.library.state;
        return BookingRuleChecks.check(
                state, new Scope("Main", area), state.user(who.id()), allDay, campus.library.now());
    }
}
