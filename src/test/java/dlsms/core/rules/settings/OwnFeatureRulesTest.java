package dlsms.core.rules.settings;

import static dlsms.core.rules.Campus.accepted;
import static dlsms.core.rules.Campus.anyIn;
import static dlsms.core.rules.Campus.refused;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Outcome;
import dlsms.core.model.OwnFeatures;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.SeatFeature;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.OwnFeatureCommand;
import dlsms.core.model.command.SeatChange;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.Campus;
import dlsms.core.rules.Library;
import dlsms.core.rules.SeatChanges;
import dlsms.core.rules.Student;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class OwnFeatureRulesTest {

    private static final SeatFeature DOCK = new SeatFeature("own_dock");
    private static final SeatChange WITH_DOCK =
            SeatChange.builder().feature(DOCK, true).build();

    /** The three desks of the hall. Only the last one has the feature at first. */
    private static final SeatId FIRST = new SeatId(10);

    private static final SeatId SECOND = new SeatId(11);
    private static final SeatId DOCKED = new SeatId(12);

    private final Campus campus = new Campus();
    private final Library library = campus.library;
    private final Student ann = campus.ann;
    private final Student ben = campus.ben;
    private final Slot morning = campus.from("09:00", "13:00");

    @BeforeEach
    void furnish() {
        IntStream.range(0, 3).forEach(_ -> campus.addSeat("Main", "Hall"));
        set(DOCK, "Dock");
        campus.changes(DOCKED, WITH_DOCK);
    }

    private Outcome set(SeatFeature feature, String name) {
        return library.does(Library.STAFF, setCommand(feature, name));
    }

    private static LibraryCommand setCommand(SeatFeature feature, String name) {
        return new OwnFeatureCommand.SetSeatFeature(
                feature, new OwnFeatures.Names(name, new TreeMap<>(Map.of("de", name + " (de)"))));
    }

    private Outcome remove() {
        return library.does(Library.STAFF, new OwnFeatureCommand.RemoveSeatFeature(DOCK));
    }

    private List<SeatId> seatsOf(Student student) {
        return campus.open(student).stream().map(Reservation::seat).toList();
    }

    private static LibraryCommand importOf(SeatChange change) {
        return new LibraryCommand.ImportSeats(
                List.of(new LibraryCommand.SeatRow(Optional.empty(), "Main", "Hall", change)));
    }

    @Test
    void anySeatAndTheWaitlistGiveOnlySeatsWithTheFeature() {
        ann.reservesAny(morning, anyIn("Hall", "own_dock"));
        ben.does(new LibraryCommand.ReserveAny(ben.criteria(morning, anyIn("Hall", "own_dock")), 1, true));
        assertThat(seatsOf(ann)).containsExactly(DOCKED);
        assertThat(seatsOf(ben)).isEmpty();

        campus.cem.cancels(accepted(campus.cem.reserves(FIRST, morning)));
        assertThat(ben.offeredSeats()).isEmpty();
        assertThat(remove()).isEqualTo(Refusal.SEAT_FEATURE_REQUESTED.rejected(1));

        ann.cancels(campus.open(ann).getFirst());
        assertThat(ben.offeredSeats()).containsExactly(DOCKED);
    }

    @Test
    void drawEntrySurvivesARenamingAndPreventsTheRemoval() {
        campus.sets("{daily_draw: true, ahead_days_max: 1, ahead_from: '18:00'}");
        Duration day = Duration.ofDays(1);
        ann.entersDraw(new Slot(morning.start().plus(day), morning.end().plus(day)), anyIn("Hall", "own_dock"));

        set(DOCK, "USB-C dock");
        assertThat(remove()).isEqualTo(Refusal.SEAT_FEATURE_REQUESTED.rejected(1));
        campus.draws();

        assertThat(seatsOf(ann)).containsExactly(DOCKED);
        assertThat(library.state.ownFeatures().all().get(DOCK))
                .isEqualTo(new OwnFeatures.Names("USB-C dock", new TreeMap<>(Map.of("de", "USB-C dock (de)"))));
    }

    @Test
    void closureMovesAReservationToASeatWithTheFeatureInsteadOfTheNearest() {
        campus.changes(FIRST, WITH_DOCK);
        accepted(ann.reserves(FIRST, morning));

        library.does(new LibraryCommand.ChangeSeat(FIRST, Library.maintenance(true), LibraryCommand.WhenReserved.MOVE));

        assertThat(seatsOf(ann)).containsExactly(DOCKED);
    }

    @Test
    void onlyRetiredSeatsLoseAFeatureByItsRemoval() {
        campus.changes(
                SECOND, SeatChange.builder().feature(DOCK, true).retired(true).build());
        assertThat(remove()).isEqualTo(Refusal.SEAT_FEATURE_IN_USE.rejected(1));

        campus.changes(DOCKED, SeatChanges.unequipped(DOCK));
        assertThat(remove()).isInstanceOf(Outcome.Changed.class);

        assertThat(library.state.ownFeatures()).isEqualTo(OwnFeatures.NONE);
        assertThat(library.state.seats()).noneMatch(seat -> seat.features().contains("own_dock"));
        refused(Refusal.SEAT_FEATURE_UNKNOWN, remove());
    }

    @Test
    void undefinedFeatureIsRefusedEverywhere() {
        SeatChange withLamp = SeatChange.builder()
                .label("L")
                .feature(new SeatFeature("own_lamp"), true)
                .build();

        refused(
                Refusal.SEAT_FEATURE_UNKNOWN,
                library.does(new LibraryCommand.ChangeSeat(FIRST, withLamp, LibraryCommand.WhenReserved.REFUSE)));
        refused(Refusal.SEAT_FEATURE_UNKNOWN, library.does(importOf(withLamp)));
        refused(Refusal.SEAT_FEATURE_UNKNOWN, ann.reservesAny(morning, anyIn("Hall", "own_lamp"), anyIn("Hall")));
        refused(Refusal.SEAT_FEATURE_UNKNOWN, ann.entersDraw(morning, anyIn("Hall", "own_lamp")));
    }

    @Test
    void libraryHasAtMostThirtyFeaturesAndCanStillRenameThem() {
        IntStream.range(1, 30).forEach(number -> set(new SeatFeature("own_" + number), "Feature " + number));

        assertThat(set(new SeatFeature("own_30"), "Too many")).isEqualTo(Refusal.limitReached("ownFeaturesMax", 30));
        assertThat(set(DOCK, "Renamed")).isInstanceOf(Outcome.Changed.class);
        refused(Refusal.NOT_ALLOWED, ann.does(setCommand(DOCK, "Mine")));
    }
}
