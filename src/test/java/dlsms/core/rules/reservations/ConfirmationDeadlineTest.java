package dlsms.core.rules.reservations;

import static dlsms.core.rules.Campus.ROOM;
import static dlsms.core.rules.Campus.accepted;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Party;
import dlsms.core.model.Reservation;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.rules.Campus;
import dlsms.core.rules.SeatChanges;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the guests' deadline after staff have changed the start of a pending meeting. */
class ConfirmationDeadlineTest {

    private final Campus campus = new Campus();

    @ParameterizedTest
    @ValueSource(strings = {"09:00", "12:00"})
    void onlyTheDeadlineChangesWhenStaffReschedule(String start) {
        Reservation room = reserveWith("{confirmations_min: 1, approval_hours: 24}");
        accepted(campus.decides(room, true));

        assertThat(reschedule(room, start).party())
                .extracting(Party::confirmBy, Party::confirmationsNeeded, Party::approved)
                .containsExactly(Optional.of(campus.at(start)), 1, true);
    }

    @Test
    void deadlineThatDoesNotDependOnTheStartIsKept() {
        Reservation room = reserveWith("{confirmations_min: 1, confirm_minutes: 60}");
        campus.waitsUntil("08:30");

        assertThat(reschedule(room, "12:00").party()).isEqualTo(room.party());
    }

    @Test
    void guestsCanConfirmUntilTheStartThatAClosureLeaves() {
        Reservation room = reserveWith("{confirmations_min: 1}");
        campus.library.does(new LibraryCommand.ChangeSeat(
                ROOM, SeatChanges.closed(campus.from("09:00", "12:00"), "Paint"), LibraryCommand.WhenReserved.CANCEL));
        campus.waitsUntil("11:55");

        accepted(campus.ben.confirms(room));
    }

    private Reservation reserveWith(String rules) {
        campus.sets(rules);
        return accepted(campus.ann.reserves(ROOM, campus.from("10:00", "14:00"), campus.ben));
    }

    private Reservation reschedule(Reservation room, String start) {
        var move = new LibraryCommand.Move(room.id(), ROOM, Optional.empty(), Optional.of(campus.from(start, "14:00")));
        return accepted(campus.library.does(move));
    }
}
