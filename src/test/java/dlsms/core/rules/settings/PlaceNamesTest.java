package dlsms.core.rules.settings;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Outcome;
import dlsms.core.model.PlaceDetails;
import dlsms.core.model.Policy;
import dlsms.core.model.Refusal;
import dlsms.core.model.Scope;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.SeatChange;
import dlsms.core.model.state.PlaceDirectory;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.SeatId;
import dlsms.core.rules.Library;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class PlaceNamesTest {

    private static final Scope MAIN = new Scope("Main", "");
    private static final Scope SILENT = new Scope("Main", "Silent");
    private static final Scope ATTIC = new Scope("Main", "Attic");

    private Library library = Library.open();

    @Test
    void commandsFindAPlaceByItsNameItsTranslationAndItsId() {
        rename(MAIN, "Central");
        rename(SILENT, "Great Hall");
        translate(SILENT, "Große Säle");

        assertThat(List.of(
                        addedTo("Central", "Great Hall"),
                        addedTo(" CENTRAL", "great\u00a0 hall"),
                        addedTo("Main", "GROSSE SA\u0308LE"),
                        addedTo("central", "silent")))
                .containsOnly(SILENT);
        assertThat(addedTo("Annex", "Great Hall")).isEqualTo(new Scope("Annex", "Great Hall"));
    }

    @Test
    void twoPlacesOfOneParentCannotHaveTheSameName() {
        addedTo("Main", "Attic");
        addedTo("Annex", "Loft");
        translate(SILENT, "Lesesaal");

        assertThat(rename(ATTIC, "silent")).isEqualTo(taken("silent"));
        assertThat(rename(ATTIC, "Lesesaal")).isEqualTo(taken("Lesesaal"));
        assertThat(translate(ATTIC, "Silent")).isEqualTo(taken("Silent"));
        assertThat(rename(MAIN, "Annex")).isEqualTo(taken("Annex"));
        assertThat(rename(ATTIC, "Loft")).isInstanceOf(Outcome.Changed.class);
        assertThat(rename(SILENT, "Lesesaal")).isInstanceOf(Outcome.Changed.class);
    }

    @Test
    void freedNameGoesToAnotherPlaceWhileTheIdKeepsItsPlace() {
        addedTo("Main", "Attic");
        rename(SILENT, "Great Hall");

        assertThat(rename(ATTIC, "Silent")).isInstanceOf(Outcome.Changed.class);

        assertThat(addedTo("Main", "Silent")).isEqualTo(SILENT);
        assertThat(directory().findByName(SILENT)).containsExactly(ATTIC);
        assertThat(rename(SILENT, "")).isEqualTo(taken("Silent"));
    }

    @Test
    void retiredAreaGivesUpItsNameAndCannotReturnWithIt() {
        addedTo("Main", "Attic");
        assertThat(setRetired(3, true)).isInstanceOf(Outcome.Changed.class);

        assertThat(rename(SILENT, "Attic")).isInstanceOf(Outcome.Changed.class);

        assertThat(directory().findByName(ATTIC)).containsExactly(SILENT);
        assertThat(setRetired(3, false)).isEqualTo(taken("Attic"));
        assertThat(addSeat("Main", "Attic")).isEqualTo(taken("Attic"));
    }

    @Test
    void levelSixKnowsOnlyIdsAndItsDuplicatesCanBeToldApartAndRenamed() {
        library = Library.openAt(Level.SIX);
        var second = new Scope("Main", "Great Hall");
        rename(SILENT, "Great Hall");
        assertThat(addedTo("Main", "Great Hall")).isEqualTo(second);

        library.state.restore(Level.SEVEN);

        assertThat(directory().findByName(second)).containsExactlyInAnyOrder(SILENT, second);
        assertThat(directory().name(SILENT)).isEqualTo("Great Hall (Silent)");
        assertThat(addedTo("Main", "Great Hall (Silent)")).isEqualTo(SILENT);
        assertThat(addedTo("Main", "Great Hall")).isEqualTo(second);
        assertThat(rename(SILENT, "Great Hall")).isInstanceOf(Outcome.Changed.class);
        assertThat(rename(second, "Gallery")).isInstanceOf(Outcome.Changed.class);
        assertThat(directory().name(SILENT)).isEqualTo("Great Hall");
    }

    @Test
    void restartedNodeFindsTheSamePlaces() {
        rename(SILENT, "Great Hall");

        library = library.restarted(Policy.DEFAULT);

        assertThat(addedTo("Main", "Great Hall")).isEqualTo(SILENT);
    }

    private PlaceDirectory directory() {
        return library.state.places().directory();
    }

    private static Outcome taken(String name) {
        return Refusal.PLACE_NAME_TAKEN.rejected("place", name);
    }

    private Outcome addSeat(String branch, String area) {
        return library.does(new LibraryCommand.AddSeat(branch, area, false, false, false));
    }

    private Scope addedTo(String branch, String area) {
        return Scope.of(((Outcome.SeatAdded) addSeat(branch, area)).seat());
    }

    private Outcome setRetired(int seat, boolean isRetired) {
        return library.does(new LibraryCommand.ChangeSeat(
                new SeatId(seat), SeatChange.builder().retired(isRetired).build(), LibraryCommand.WhenReserved.REFUSE));
    }

    private Outcome rename(Scope place, String name) {
        return library.does(new LibraryCommand.ChangePlace(place, change(Optional.of(name))));
    }

    private Outcome translate(Scope place, String name) {
        return library.does(new LibraryCommand.ChangePlace(
                place, change(Optional.empty()).with(new TreeMap<>(Map.of("de", name)))));
    }

    private static PlaceDetails.Change change(Optional<String> name) {
        return new PlaceDetails.Change(name, Optional.empty(), Optional.empty(), Optional.empty());
    }
}
