package dlsms.core.model;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.SeatChange;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.SeatId;
import dlsms.core.rules.Library;
import java.util.List;
import java.util.Optional;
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

    @Test
    void seatNotesNeedLevelTwo() {
        var change =
                SeatChange.builder().label("A-1").text(SeatText.NOTE, "Cold").build();
        assertThat(new LibraryCommand.ChangeSeat(SEAT, change, LibraryCommand.WhenReserved.REFUSE).requiredLevel())
                .isEqualTo(Level.TWO);
        var list = new LibraryCommand.ImportSeats(
                List.of(new LibraryCommand.SeatRow(Optional.empty(), "Main", "Hall", change)));
        assertThat(list.requiredLevel()).isEqualTo(Level.ONE);
        assertThat(list.restrictToLevel(Level.ONE).seats().getFirst().change())
                .isEqualTo(SeatChange.builder().label("A-1").build());
        assertThat(list.restrictToLevel(Level.TWO)).isEqualTo(list);
    }
}
