package dlsms.core.model;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.SeatChange;
import dlsms.core.model.value.SeatId;
import dlsms.core.rules.Library;
import org.junit.jupiter.api.Test;

class SeatTextTest {

    private static final SeatId SEAT = new SeatId(1);

    private final Library library = Library.open();

    private void note(String text) {
        var change = SeatChange.builder().text(SeatText.NOTE, text).build();
        library.does(new LibraryCommand.ChangeSeat(SEAT, change, LibraryCommand.WhenReserved.REFUSE));
    }

    private SeatDetails details() {
        return library.state.seat(SEAT).orElseThrow().details();
    }

    @Test
    void seatNoteIsKeptUntilItIsCleared() {
        long before = library.state.hash();
        note(" The socket is below the desk. ");
        assertThat(details().texts()).containsEntry(SeatText.NOTE, "The socket is below the desk.");
        assertThat(library.state.hash()).isNotEqualTo(before);
        library.does(new LibraryCommand.ChangeSeat(
                SEAT, SeatChange.builder().label("A-1").build(), LibraryCommand.WhenReserved.REFUSE));
        assertThat(details().texts()).containsKey(SeatText.NOTE);
        note("");
        assertThat(details()).isEqualTo(SeatDetails.DEFAULT);
    }
}
