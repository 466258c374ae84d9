package dlsms.core.rules.penalties;

import static dlsms.core.rules.Campus.DESK;
import static dlsms.core.rules.Campus.OTHER_DESK;
import static dlsms.core.rules.Campus.OTHER_ROOM;
import static dlsms.core.rules.Campus.ROOM;
import static dlsms.core.rules.Campus.TABLE;
import static dlsms.core.rules.Campus.accepted;
import static dlsms.core.rules.Campus.refused;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.SeatDetails;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.SeatChange;
import dlsms.core.model.value.SeatId;
import dlsms.core.rules.Campus;
import dlsms.core.rules.Library;
import dlsms.core.rules.Student;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a shortened stay counts again once it has its time back. The clock starts at 08:00. */
class RegainedTimeTest {

    private final Campus campus = new Campus();

    @ParameterizedTest
    @CsvSource({"13:00, true", "14:00, false", "15:00, false"})
    void stayIsWaivedUntilItReachesItsOldEnd(String newEnd, boolean isWaived) {
        campus.sets("{day_reservations_max: 1, no_shows_max: 1}");
        Reservation stay = reservesAndLosesTheEnd(DESK);
        accepted(campus.ann.changesEnd(stay, campus.at(newEnd)));

        assertThat(mayReserveAnother(campus.ann)).isEqualTo(isWaived);
        campus.waitsUntil("10:15");
        assertThat(campus.ann.details().pausedUntil().isEmpty()).isEqualTo(isWaived);
    }

    @Test
    void timeLostToAClosureCanBeRegainedAtAnotherSeat() {
        campus.sets("{day_reservations_max: 1}");
        Reservation stay = accepted(campus.ann.sitsDown(DESK, campus.at("14:00")));
        closes("12:00", "14:00");
        campus.waitsUntil("09:00");
        Reservation moved = accepted(campus.ann.moves(stay, OTHER_DESK));
        assertThat(moved.details().interrupted()).isTrue();
        accepted(campus.ann.changesEnd(moved, campus.at("14:00")));

        assertThat(mayReserveAnother(campus.ann)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"day_reservations_max", "week_reservations_max"})
    void waivedReservationCannotBeSpentAndRegained(String quota) {
        campus.sets("{" + quota + ": 1}");
        Reservation stay = reservesAndLosesTheEnd(DESK);
        assertThat(mayReserveAnother(campus.ann)).isTrue();

        refused(
                quota.startsWith("day") ? Refusal.DAY_HAS_ENOUGH : Refusal.WEEK_HAS_ENOUGH,
                campus.ann.changesEnd(stay, campus.at("14:00")));
    }

    @Test
    void firstOfTwoCutsSetsTheEndToRegain() {
        Reservation stay = reservesAndLosesTheEnd(DESK);
        shortens(stay, "11:00");

        assertThat(isInterrupted(campus.ann.changesEnd(stay, campus.at("12:00"))))
                .isTrue();
        assertThat(isInterrupted(campus.ann.changesEnd(stay, campus.at("14:00"))))
                .isFalse();
    }

    @Test
    void extensionDoesNotGiveALostStartBack() {
        Reservation stay = reservesAndLosesTheEnd(DESK);
        closes("10:00", "10:30");
        shortens(stay, "11:30");

        assertThat(isInterrupted(campus.ann.changesEnd(stay, campus.at("14:00"))))
                .isTrue();
    }

    @Test
    void timeCanBeRegainedAfterAnUndoAndByRescheduling() {
        Reservation stay = reservesAndLosesTheEnd(DESK);
        accepted(campus.ann.cancels(stay));
        Reservation resumed = accepted(campus.ann.undoes(stay));
        assertThat(resumed.details().interrupted()).isTrue();

        assertThat(isInterrupted(campus.ann.does(new LibraryCommand.Move(
                        resumed.id(), OTHER_DESK, Optional.empty(), Optional.of(campus.from("10:00", "14:00"))))))
                .isFalse();
    }

    @Test
    void meetingCountsForItsGuestsAgain() {
        campus.sets("{day_reservations_max: 1, limits_for_guests: true}");
        Reservation room = accepted(campus.ann.reserves(ROOM, campus.from("08:00", "14:00"), campus.ben));
        accepted(campus.ben.confirms(room));
        accepted(campus.ann.checksIn(room));
        shortens(room, "12:00");
        campus.waitsUntil("09:00");
        accepted(campus.ann.changesEnd(accepted(campus.ann.moves(room, OTHER_ROOM)), campus.at("14:00")));
        campus.waitsUntil("14:00");

        assertThat(mayReserveAnother(campus.ben)).isFalse();
    }

    private Reservation reservesAndLosesTheEnd(SeatId seat) {
        Reservation stay = accepted(campus.ann.reserves(seat, campus.from("10:00", "14:00")));
        shortens(stay, "12:00");
        return stay;
    }

    private void shortens(Reservation stay, String end) {
        accepted(campus.library.does(
                Library.STAFF.withReason("Exam"), new LibraryCommand.ChangeEnd(stay.id(), campus.at(end))));
    }

    private void closes(String from, String until) {
        SeatChange closing = SeatChange.builder()
                .closing(new SeatDetails.Closure(campus.from(from, until), "Repairs"))
                .build();
        assertThat(campus.library.does(
                        new LibraryCommand.ChangeSeat(DESK, closing, LibraryCommand.WhenReserved.CANCEL)))
                .isInstanceOf(Outcome.Changed.class);
    }

    private static boolean isInterrupted(Outcome outcome) {
        return accepted(outcome).details().interrupted();
    }

    private boolean mayReserveAnother(Student student) {
        return student.reserves(TABLE, campus.from("16:00", "18:00")) instanceof Outcome.Reserved;
    }
}
