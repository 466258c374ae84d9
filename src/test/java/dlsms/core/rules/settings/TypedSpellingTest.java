package dlsms.core.rules.settings;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatText;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.SeatChange;
import dlsms.core.model.value.Level;
import dlsms.core.rules.Library;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TypedSpellingTest {

    @Test
    void signsAreKeptInNamesAndNotesButNotInTheId() {
        Library library = Library.open();
        SeatChange change =
                SeatChange.builder().label("1").text(SeatText.NOTE, " 12  m²").build();

        library.does(new LibraryCommand.ImportSeats(
                List.of(new LibraryCommand.SeatRow(Optional.empty(), "Oak", "2ª planta", change))));

        Seat seat = List.copyOf(library.state.seats()).getLast();
        assertThat(seat.area()).isEqualTo("2a planta");
        assertThat(seat.details().texts()).containsEntry(SeatText.NOTE, "12 m²");
        assertThat(library.state.places().detailsOf(Scope.of(seat)).displayName())
                .isEqualTo("2ª planta");
    }

    @Test
    void joinersAreKeptFromLevelSeven() {
        String note = "میز\u200cها 👩\u200d💻 ❤\ufe0f";

        assertThat(storedNote(Library.open(), note + "\u200b")).isEqualTo(note);
        assertThat(storedNote(Library.openAt(Level.SIX), note)).isEqualTo("میزها 👩💻 ❤");
    }

    private static String storedNote(Library library, String note) {
        SeatChange change =
                SeatChange.builder().label("1").text(SeatText.NOTE, note).build();
        library.does(new LibraryCommand.ImportSeats(
                List.of(new LibraryCommand.SeatRow(Optional.empty(), "Oak", "Hall", change))));
        return List.copyOf(library.state.seats()).getLast().details().texts().get(SeatText.NOTE);
    }
}
