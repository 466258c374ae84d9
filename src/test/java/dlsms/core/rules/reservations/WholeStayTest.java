package dlsms.core.rules.reservations;

import static dlsms.core.rules.Campus.DESK;
import static dlsms.core.rules.Campus.OTHER_DESK;
import static dlsms.core.rules.Campus.ROOM;
import static dlsms.core.rules.Campus.TABLE;
import static dlsms.core.rules.Campus.accepted;
import static dlsms.core.rules.Campus.refused;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.hours.LocalDays;
import dlsms.core.hours.ZoneOffsets;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Reservation.Status;
import dlsms.core.model.ReservationFigures;
import dlsms.core.model.value.Figure;
import dlsms.core.rules.Campus;
import dlsms.core.rules.Library;
import dlsms.core.rules.Student;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that rules and reports treat a moved or resumed reservation as one stay. The clock starts at 08:00. */
class WholeStayTest {

    private final Campus campus = new Campus();
    private final Library library = campus.library;
    private final Student ann = campus.ann;

    private Reservation sitsUntil(String end) {
        return accepted(ann.sitsDown(DESK, campus.at(end)));
    }

    /** Returns the numbers of all, used and cancelled reservations in a report. */
    private List<Long> report() {
        var sums = new TreeMap<Figure, Long>();
        var figures = new ReservationFigures(
                LocalDays.of(ZoneOffsets.UTC),
                library.now(),
                (day, figure, key, amount) -> sums.merge(figure, amount, Long::sum));
        library.reservations().forEach(each -> figures.add(each, each.slot().start()));
        return Stream.of(Figure.RESERVATIONS, Figure.USED, Figure.CANCELLED)
                .map(figure -> sums.getOrDefault(figure, 0L))
                .toList();
    }

    @Test
    void movingAwayAndBackDoesNotRestartTheMaximumLength() {
        campus.sets("""
                {"branch": "Main", "area": "Silent", "minutes_max": 60}""");
        Reservation desk = sitsUntil("09:00");
        campus.waitsUntil("08:30");
        Reservation back = accepted(ann.moves(accepted(ann.moves(desk, OTHER_DESK)), DESK));
        refused(Refusal.LONGER_THAN_ALLOWED, ann.changesEnd(back, campus.at("09:30")));

        Reservation unlimited = accepted(ann.changesEnd(accepted(ann.moves(back, TABLE)), campus.at("09:30")));
        refused(Refusal.LONGER_THAN_ALLOWED, ann.moves(unlimited, DESK));
    }

    @Test
    void restOfAStayMayBeShorterThanTheMinimum() {
        campus.sets("""
                {"minutes_min": 60}""");
        Reservation desk = sitsUntil("09:00");
        campus.waitsUntil("08:50");

        assertThat(accepted(ann.moves(desk, OTHER_DESK)).staySlot()).isEqualTo(desk.slot());
    }

    @Test
    void reportCountsAStayOnce() {
        Reservation planned = accepted(ann.reserves(DESK, campus.from("09:00", "12:00")));
        accepted(ann.cancels(planned));
        Reservation moved = accepted(ann.moves(accepted(ann.undoes(planned)), OTHER_DESK));
        campus.waitsUntil("09:00");
        accepted(ann.checksIn(moved));
        campus.waitsUntil("10:00");
        accepted(ann.moves(moved, TABLE));

        assertThat(report()).containsExactly(1L, 1L, 0L);
    }

    @Test
    void useRemainsWhenStaffCancel() {
        Reservation desk = sitsUntil("12:00");
        campus.waitsUntil("09:00");
        assertThat(accepted(library.cancel(desk)).status()).isEqualTo(Status.CANCELLED);

        assertThat(report()).containsExactly(1L, 1L, 0L);
        refused(Refusal.CANNOT_UNDO, ann.undoes(desk));
    }

    @ParameterizedTest
    @ValueSource(strings = {"day", "week"})
    void undoneCheckOutCountsOnceTowardsAQuota(String period) {
        campus.sets("{\"%s_reservations_max\": 2}".formatted(period));
        campus.uses(ann, DESK, campus.from("08:00", "09:00"));
        Reservation desk = sitsUntil("12:00");
        campus.waitsUntil("10:00");
        accepted(ann.checksOut(desk));

        Reservation resumed = accepted(ann.undoes(desk));
        assertThat(resumed.status()).isEqualTo(Status.CHECKED_IN);
        assertThat(resumed.staySlot()).isEqualTo(desk.slot());

        campus.waitsUntil("12:00");
        campus.sets("{\"%s_reservations_max\": 3}".formatted(period));
        campus.uses(ann, DESK, campus.from("12:00", "13:00"));
        assertThat(ann.sitsDown(DESK, campus.at("14:00"))).isInstanceOf(Outcome.Rejected.class);
    }

    @Test
    void undoKeepsTheApprovalAndTheGuestsAnswers() {
        campus.sets("""
                {"branch": "Main", "area": "Rooms", "approval_hours": 48, "confirmations_min": 1}""");
        Reservation room = accepted(ann.reserves(ROOM, campus.from("14:00", "16:00"), campus.ben));
        accepted(campus.ben.confirms(room));
        Reservation approved = accepted(campus.decides(room, true));
        accepted(ann.cancels(room));

        assertThat(accepted(ann.undoes(room)).party()).isEqualTo(approved.party());
    }

    @Test
    void undoIgnoresTheDeadlineForReserving() {
        campus.sets("""
                {"reserve_before_minutes": 60}""");
        Reservation desk = accepted(ann.reserves(DESK, campus.from("10:00", "12:00")));
        campus.waitsUntil("09:10");
        accepted(ann.cancels(desk));
        Reservation resumed = accepted(ann.undoes(desk));

        accepted(ann.cancels(resumed));
        campus.waitsUntil("09:30");
        accepted(ann.undoes(resumed));
    }

    @Test
    void checkOutCannotBeUndoneBeforeItsTimeAfterTheClockWasSetBack() {
        Reservation desk = sitsUntil("12:00");
        campus.waitsUntil("10:00");
        accepted(ann.checksOut(desk));
        library.waitUntil(campus.at("09:00"));

        refused(Refusal.CANNOT_UNDO, ann.undoes(desk));
    }

    @Test
    void undoGivesNoMoreTimeToCheckIn() {
        Reservation desk = accepted(ann.reserves(DESK, campus.from("08:00", "12:00")));
        campus.waitsUntil("08:14");
        accepted(ann.cancels(desk));
        Reservation resumed = accepted(ann.undoes(desk));
        assertThat(resumed.checkInDeadline()).contains(campus.at("08:15"));

        accepted(ann.cancels(resumed));
        refused(Refusal.CANNOT_UNDO, ann.undoes(desk));
        campus.waitsUntil("08:15");
        refused(Refusal.CANNOT_UNDO, ann.undoes(resumed));
    }

    @Test
    void undoChecksTheSeatTheLimitsAndThePresenceAgain() {
        Reservation desk = sitsUntil("12:00");
        campus.waitsUntil("09:00");
        accepted(ann.checksOut(desk));
        refused(Refusal.NOT_ALLOWED, campus.ben.undoes(desk));

        campus.sets("""
                {"presence": "code"}""");
        refused(Refusal.CODE_NEEDED, ann.undoes(desk));
        campus.sets("""
                {"day_minutes_max": 240}""");
        accepted(ann.reserves(TABLE, campus.from("14:00", "15:00")));
        refused(Refusal.DAY_TOO_LONG, ann.undoes(desk));
        accepted(campus.ben.sitsDown(DESK, campus.at("10:00")));
        refused(Refusal.SEAT_TAKEN, ann.undoes(desk));
    }
}
