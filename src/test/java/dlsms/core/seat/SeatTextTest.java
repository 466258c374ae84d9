package dlsms.core.seat;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.rules.Library;
import dlsms.core.seat.command.SeatChange;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.Level;
import dlsms.core.seat.value.SeatId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SeatTextTest {

    private static final SeatId SEAT = new SeatId(1);

    private final Library library = Library.open();

    private void note(String text) {
        var change = SeatChange.builder().text(SeatText.NOTE, text).build();
        library.does(new SeatCommand.ChangeSeat(SEAT, change, SeatCommand.WhenReserved.REFUSE));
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
        library.does(new SeatCommand.ChangeSeat(
                SEAT, SeatChange.builder().label("A-1").build(), SeatCommand.WhenReserved.REFUSE));
        assertThat(details().texts()).containsKey(SeatText.NOTE);
        note("");
        assertThat(details()).isEqualTo(SeatDetails.USUAL);
    }

    @Test
    void seatNotesNeedLevelTwo() {
        var change =
                SeatChange.builder().label("A-1").text(SeatText.NOTE, "Cold").build();
        assertThat(new SeatCommand.ChangeSeat(SEAT, change, SeatCommand.WhenReserved.REFUSE).since())
                .isEqualTo(Level.TWO);
        var list =
                new SeatCommand.ImportSeats(List.of(new SeatCommand.SeatRow(Optional.empty(), "Main", "Hall", change)));
        assertThat(list.since()).isEqualTo(Level.ONE);
        assertThat(list.storedAt(Level.ONE).seats().getFirst().change())
                .isEqualTo(SeatChange.builder().label("A-1").build());
        assertThat(list.storedAt(Level.TWO)).isEqualTo(list);
    }
}
