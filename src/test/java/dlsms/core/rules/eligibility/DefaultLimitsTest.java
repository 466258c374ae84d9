package dlsms.core.rules.eligibility;

import static dlsms.core.rules.Campus.ANNEX_DESK;
import static dlsms.core.rules.Campus.DESK;
import static dlsms.core.rules.Campus.OTHER_DESK;
import static dlsms.core.rules.Campus.accepted;
import static dlsms.core.rules.Campus.anyIn;
import static dlsms.core.rules.Campus.refused;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.value.Assignment;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.StaffRole;
import dlsms.core.rules.Campus;
import dlsms.core.rules.Student;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests the limits of a library that has set no rule. */
class DefaultLimitsTest {

    private final Campus campus = new Campus();
    private final Student ann = campus.ann;
    private final Slot morning = campus.from("08:00", "12:00");

    private Slot daysLater(int days) {
        return new Slot(
                morning.start().plus(Duration.ofDays(days)), morning.end().plus(Duration.ofDays(days)));
    }

    @Test
    void noWayOfGettingASeatGivesASecondOne() {
        Reservation later = accepted(ann.reserves(OTHER_DESK, campus.from("12:00", "13:00")));
        Reservation first = accepted(ann.reserves(DESK, morning));

        refused(Refusal.HAS_SEAT_THEN, ann.reserves(ANNEX_DESK, morning));
        refused(Refusal.HAS_SEAT_THEN, ann.reservesSeveral(OTHER_DESK, daysLater(1), morning));
        refused(Refusal.HAS_SEAT_THEN, ann.reservesAny(morning, anyIn("Groups")));
        refused(Refusal.HAS_SEAT_THEN, ann.sitsDown(ANNEX_DESK, morning.end()));
        refused(Refusal.HAS_SEAT_THEN, ann.changesEnd(first, campus.at("13:00")));
        var earlier = Optional.of(campus.from("11:00", "12:00"));
        refused(
                Refusal.HAS_SEAT_THEN,
                ann.does(new LibraryCommand.Move(later.id(), OTHER_DESK, Optional.empty(), earlier)));
        refused(Refusal.HAS_SEAT_THEN, ann.does(new LibraryCommand.Reserve(ann.id(), ANNEX_DESK, morning, true)));
    }

    @Test
    void hundredReservationsCanBeOpen() {
        ann.reservesSeveral(
                DESK, IntStream.range(0, 100).mapToObj(this::daysLater).toArray(Slot[]::new));

        assertThat(campus.open(ann)).hasSize(100);
        refused(Refusal.TOO_MANY_OPEN, ann.reserves(ANNEX_DESK, daysLater(100)));
    }

    @Test
    void deskStaffAreLimitedOnlyForThemselves() {
        var desk = Optional.of(new Assignment(StaffRole.DESK, List.of("Main"), false));
        campus.library.does(new LibraryCommand.ChangeUser(ann.id(), UserChange.NONE.withAssignment(desk)));

        accepted(ann.reserves(DESK, morning));
        refused(Refusal.HAS_SEAT_THEN, ann.reserves(OTHER_DESK, morning));
        accepted(ann.does(new LibraryCommand.Reserve(campus.ben.id(), DESK, daysLater(1))));
        accepted(ann.does(new LibraryCommand.Reserve(campus.ben.id(), OTHER_DESK, daysLater(1))));

        campus.sets("{limits_for_desk_staff: false}");
        accepted(ann.reserves(OTHER_DESK, morning));
    }

    @Test
    void otherRulesLeaveTheDefaultsAndAValueReplacesThem() {
        campus.sets("{minutes_max: 300}");
        accepted(ann.reserves(DESK, morning));
        refused(Refusal.HAS_SEAT_THEN, ann.reserves(OTHER_DESK, morning));

        campus.sets("{seats_at_a_time_max: 2}");
        accepted(ann.reserves(OTHER_DESK, morning));
    }

    @Test
    void limitsBeginWithTheUpgradeAndCancelNothing() {
        var old = new Campus(Level.OLDEST);
        old.sets("{minutes_max: 300}");
        accepted(old.ann.reserves(DESK, morning));
        Reservation second = accepted(old.ann.reserves(OTHER_DESK, morning));

        old.library.does(new LibraryCommand.RaiseLevel(Level.NEWEST, 0));

        refused(Refusal.HAS_SEAT_THEN, old.ann.reserves(ANNEX_DESK, morning));
        accepted(old.ann.checksIn(second));
        assertThat(old.open(old.ann)).hasSize(2);
    }
}
