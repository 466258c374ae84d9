package dlsms.core.rules.draw;

import static dlsms.core.rules.Campus.accepted;
import static dlsms.core.rules.Campus.anyIn;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.DrawPriority;
import dlsms.core.model.Guest;
import dlsms.core.model.PartyRequest;
import dlsms.core.model.Reservation;
import dlsms.core.model.User;
import dlsms.core.model.command.DrawCommand;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.Campus;
import dlsms.core.rules.Library;
import dlsms.core.rules.SeatChanges;
import dlsms.core.rules.Student;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks that a win returns its priority exactly if the library or a fault ends it before it was of use. */
class DrawPriorityTest {

    private static final int LOSSES = 3;

    private final Campus campus = new Campus();
    private final Library library = campus.library;
    private final Student ann = campus.ann;
    private final Slot tuesday = campus.from("2026-03-03 10:00", "18:00");

    @BeforeEach
    void seatsAreDrawn() {
        campus.sets("{daily_draw: true, ahead_days_max: 1, ahead_from: '18:00', check_in_early_minutes: 30}");
    }

    @Test
    void cancellationByStaffAfterAnEarlyCheckInReturnsThePriority() {
        Reservation won = annWins();
        campus.waitsUntil("2026-03-03 09:35");
        accepted(ann.checksIn(won));

        library.cancel(won);

        assertThat(losses(ann)).isEqualTo(LOSSES);
    }

    @Test
    void checkOutByStaffWithAReasonReturnsThePriority() {
        Reservation won = annWins();
        campus.waitsUntil(tuesday.start());
        accepted(ann.checksIn(won));
        campus.waitsUntil("10:10");

        library.does(Library.STAFF.withReason("Exam"), new LibraryCommand.End(won.id()));

        assertThat(losses(ann)).isEqualTo(LOSSES);
    }

    @Test
    void withdrawnNoShowReturnsThePriorityIfTheSeatIsGone() {
        Reservation won = annWins();
        campus.waitsUntil("2026-03-03 10:20");
        accepted(campus.ben.sitsDown(won.seat(), tuesday.end()));
        assertThat(losses(ann)).isZero();

        campus.passes(ann, true, "10:05");

        assertThat(losses(ann)).isEqualTo(LOSSES);
    }

    @Test
    void shortenedWinThatWasUsedDoesNotReturnThePriority() {
        Reservation won = annWins();
        library.does(new LibraryCommand.ChangeSeat(
                won.seat(),
                SeatChanges.closed(campus.from("2026-03-03 17:00", "20:00"), "Repairs"),
                LibraryCommand.WhenReserved.CANCEL));
        campus.waitsUntil(tuesday.start());
        accepted(ann.checksIn(won));
        campus.waitsUntil("16:55");

        accepted(ann.cancels(won));

        assertThat(losses(ann)).isZero();
    }

    @Test
    void cancelledRoomOfACircleCostsNobodyTheirPriority() {
        List<Student> friends = List.of(ann, campus.ben, campus.cem);
        for (int at = 0; at < friends.size(); at++) {
            Student host = friends.get(at);
            Guest next = Guest.invited(friends.get((at + 1) % friends.size()).id(), false);
            hasLost(host);
            host.does(new DrawCommand.EnterDraw(
                    host.criteria(tuesday, anyIn("")).with(new PartyRequest(1, List.of(next))), List.of()));
        }
        campus.draws();

        library.cancel(library.reservations().getFirst());

        assertThat(friends).allMatch(friend -> losses(friend) == LOSSES);
    }

    private Reservation annWins() {
        hasLost(ann);
        ann.entersDraw(tuesday, anyIn(""));
        campus.draws();
        return campus.open(ann).getFirst();
    }

    private void hasLost(Student student) {
        User user = library.state.user(student.id()).orElseThrow();
        library.state.restore(user.with(user.details().history().with(new DrawPriority(LOSSES, 0, List.of()))));
    }

    private static int losses(Student student) {
        return student.details().history().drawLosses();
    }
}
