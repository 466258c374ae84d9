package dlsms.core.rules.reservations;

import static dlsms.core.rules.Campus.ANNEX_DESK;
import static dlsms.core.rules.Campus.DESK;
import static dlsms.core.rules.Campus.OTHER_DESK;
import static dlsms.core.rules.Campus.OTHER_ROOM;
import static dlsms.core.rules.Campus.ROOM;
import static dlsms.core.rules.Campus.TABLE;
import static dlsms.core.rules.Campus.accepted;
import static dlsms.core.rules.Campus.anyIn;
import static dlsms.core.rules.Campus.refused;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.hours.SpecialDay;
import dlsms.core.model.Offer;
import dlsms.core.model.Outcome;
import dlsms.core.model.PartyRequest;
import dlsms.core.model.Picture;
import dlsms.core.model.PlaceDetails;
import dlsms.core.model.PlanShape;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.SeatDetails;
import dlsms.core.model.SeatFeature;
import dlsms.core.model.SeatPreference;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.SeatChange;
import dlsms.core.model.state.SeatIndex;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.Campus;
import dlsms.core.rules.Library;
import dlsms.core.rules.SeatChanges;
import dlsms.core.rules.Student;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AnySeatTest {

    private final Campus campus = new Campus();
    private final Library library = campus.library;
    private final Student ann = campus.ann;
    private final Student ben = campus.ben;
    private final Slot morning = campus.from("09:00", "13:00");

    @BeforeEach
    void letOneStudentTakeSeatAfterSeat() {
        library.allowManySeats();
    }

    private static List<Integer> seats(Outcome outcome) {
        assertThat(outcome).isInstanceOf(Outcome.ReservedSeveral.class);
        return ((Outcome.ReservedSeveral) outcome)
                .reservations().stream().map(each -> each.seat().value()).toList();
    }

    private List<Integer> seatsUntilFull(SeatPreference... preferences) {
        return Stream.generate(() -> ann.reservesAny(morning, preferences))
                .takeWhile(Outcome.ReservedSeveral.class::isInstance)
                .map(outcome -> seats(outcome).getFirst())
                .toList();
    }

    private Outcome together(int count) {
        return ann.does(new LibraryCommand.ReserveAny(ann.criteria(morning, anyIn("Hall")), count, true));
    }

    /** Adds seats from number 10 on, in one row. A coordinate of 0 leaves the seat off the plan. */
    private void addHall(int... coordinates) {
        for (int x : coordinates) {
            campus.addSeat("Main", "Hall");
            if (x > 0) {
                campus.changes(
                        new SeatId(library.state.lastIds().seat()),
                        SeatChange.builder()
                                .position(new SeatDetails.Position(x, 1_000))
                                .build());
            }
        }
    }

    @Test
    void seatThatWasFreedTooLateDoesNotHideTheRestOfItsArea() {
        Reservation before = Campus.accepted(ben.reserves(Campus.DESK, campus.from("09:00", "10:00")));
        campus.waitsUntil("09:00");
        ben.checksIn(before);
        campus.waitsUntil("09:03");
        ben.checksOut(before);
        campus.sets("{minutes_min: 60}");

        assertThat(seats(ann.reservesAny(campus.from("09:00", "10:00"), anyIn("Silent"))))
                .containsExactly(Campus.OTHER_DESK.value());
    }

    @Test
    void findsRecentlyFreedSeatWhenFullPeriodIsRefused() {
        Reservation before = Campus.accepted(ben.reserves(OTHER_DESK, campus.from("09:00", "10:00")));
        campus.waitsUntil("09:00");
        ben.checksIn(before);
        campus.waitsUntil("09:30");
        ben.checksOut(before);
        campus.sets("{minutes_max: 90}");

        assertThat(seats(ann.reservesAny(campus.from("09:00", "11:00"), anyIn("Silent"))))
                .containsExactly(OTHER_DESK.value());
    }

    @Test
    void preferencesAreTriedInOrderAndRoomsAreLeftOut() {
        assertThat(seatsUntilFull(SeatPreference.of(OTHER_DESK), anyIn("groups"), anyIn("")))
                .containsExactly(2, 3, 4, 1, 7);
    }

    @Test
    void accessibleDeskIsGivenOutLastUnlessRequested() {
        campus.changes(DESK, SeatChanges.equipped(SeatFeature.ACCESSIBLE, 1));

        assertThat(seatsUntilFull(anyIn("Silent"), anyIn(""))).containsExactly(2, 3, 4, 7, 1);
        assertThat(seats(ben.reservesAny(campus.from("14:00", "15:00"), anyIn("", "accessible"), anyIn(""))))
                .containsExactly(1);
    }

    @Test
    void groupGetsTheSmallestRoomThatHoldsIt() {
        campus.changes(OTHER_ROOM, SeatChanges.equipped(SeatFeature.GROUP_ROOM, 3));
        var three = new LibraryCommand.ReserveAny(
                ann.criteria(morning, anyIn("")).with(new PartyRequest(3, List.of())), 1, false);

        assertThat(seats(ann.does(three))).containsExactly(6);
        assertThat(seats(ann.does(three))).containsExactly(5);
        refused(Refusal.NO_SEAT_FITS, ann.does(three));
    }

    @Test
    void seatsAreChosenByDistanceFromThePreferredSeat() {
        addHall(9_000, 1_000, 5_000, 6_000);

        assertThat(seatsUntilFull(new SeatPreference(
                        Optional.empty(), new Scope("Main", ""), List.of(), Optional.of(new SeatId(13)))))
                .startsWith(13, 12, 10, 11, 1);
    }

    @Test
    void seatsTogetherAreAtOneTable() {
        addHall(1_000, 2_000, 3_000, 4_000, 5_000);
        List<PlanShape> tables = List.of(
                new PlanShape(PlanShape.Kind.TABLE, 600, 1_400, 1_800, 500, ""),
                new PlanShape(PlanShape.Kind.TABLE, 2_600, 1_400, 2_800, 500, ""));
        refused(Refusal.NO_SEAT_FITS, together(6));
        library.does(new LibraryCommand.ChangePlace(
                new Scope("Main", "Hall"),
                new PlaceDetails.Change(Optional.empty(), Optional.empty(), Optional.empty(), Optional.of(tables))));

        refused(Refusal.NO_SEAT_FITS, together(4));
        assertThat(seats(together(3))).containsExactly(12, 13, 14);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1_000})
    void withoutTablesSeatsTogetherAreSideBySide(int spacing) {
        addHall(IntStream.rangeClosed(1, 5).map(at -> at * spacing).toArray());
        ben.reserves(new SeatId(11), morning);

        assertThat(seats(together(2))).containsExactly(12, 13);
        refused(Refusal.NO_SEAT_FITS, together(2));
    }

    @Test
    void distancesFollowTheProportionsOfThePlansPicture() {
        addHall(1_000, 1_000, 1_000, 2_000);
        for (int row = 0; row < 4; row++) {
            var position = new SeatDetails.Position(row < 3 ? 1_000 : 2_000, 1_000 + 2_000 * (row % 3));
            library.does(new LibraryCommand.ChangeSeat(
                    new SeatId(10 + row),
                    SeatChange.builder().position(position).build(),
                    LibraryCommand.WhenReserved.CANCEL));
        }
        var wide = new Picture.Upload(new Picture.File("hash", 1, 4_000, 1_000), Picture.Content.NONE);
        library.does(new LibraryCommand.SetPicture(
                new Scope("Main", "Hall"), Optional.empty(), new Picture.Change(Optional.of(wide), new TreeMap<>())));

        refused(Refusal.NO_SEAT_FITS, together(4));
        assertThat(seats(together(3))).containsExactly(10, 11, 12);
    }

    @Test
    void areaThatTheRulesForbidIsSkippedEvenForStaff() {
        campus.sets("{branch: 'Main', area: 'Silent', groups_only: 'doctoral'}");

        refused(Refusal.ONLY_FOR_GROUPS, ann.reservesAny(morning, anyIn("Silent")));
        assertThat(seats(ann.reservesAny(morning, anyIn("Silent"), anyIn("")))).containsExactly(3);
        assertThat(seats(library.does(new LibraryCommand.ReserveAny(ben.criteria(morning, anyIn("")), 1, false))))
                .containsExactly(4);
    }

    @Test
    void staffAreToldWhyEveryAreaWasSkipped() {
        var anywhere = new LibraryCommand.ReserveAny(ben.criteria(morning, anyIn("")), 1, false);
        campus.sets("{groups_only: 'doctoral'}");
        refused(Refusal.ONLY_FOR_GROUPS, library.does(anywhere));

        var closedToday = new TreeMap<>(Map.of(LocalDate.parse("2026-03-02"), new SpecialDay(List.of(), "")));
        library.does(
                new LibraryCommand.SetOpeningHours(Scope.ALL, Optional.empty(), closedToday, new TreeSet<>(), false));
        refused(Refusal.CLOSED, library.does(anywhere));
    }

    @Test
    void userAtALimitGetsThatRefusalInsteadOfAPlaceOnTheWaitlist() {
        campus.sets("{seats_at_a_time_max: 1}");
        addHall(0, 0);
        refused(Refusal.HAS_SEAT_THEN, together(2));
        ann.reserves(DESK, morning);

        refused(Refusal.HAS_SEAT_THEN, ann.reservesAny(morning, anyIn("")));
        refused(Refusal.HAS_SEAT_THEN, ann.reservesAny(morning, anyIn("", "power")));
        assertThat(library.waitlist()).isEmpty();
    }

    @Test
    void waitingUserIsOfferedOnlyAMatchingSeatWhichOthersThenSkip() {
        campus.sets("{hold_minutes: 10}");
        library.allowManySeats();
        Reservation withPower = accepted(ben.reserves(DESK, morning));
        assertThat(ann.reservesAny(morning, anyIn("", "power"))).isInstanceOf(Outcome.WaitlistJoined.class);

        Stream.of(TABLE, ROOM).forEach(seat -> ben.cancels(accepted(ben.reserves(seat, morning))));
        assertThat(library.waitlist().getFirst().notified()).isEmpty();

        ben.cancels(withPower);
        assertThat(library.waitlist().getFirst().offer().map(Offer::seat)).contains(DESK);
        assertThat(seats(campus.cem.reservesAny(morning, anyIn("")))).containsExactly(2);
        assertThat(seats(ann.reservesAny(morning, anyIn("", "power")))).containsExactly(1);
    }

    @Test
    void waitlistEntryIsCountedPerPeriodAndEndsWithIt() {
        campus.changes(DESK, Library.maintenance(true));
        ann.reservesAny(morning, anyIn("", "power"));
        ann.reservesAny(morning, anyIn("", "power"));
        ben.reservesAny(morning, anyIn("", "power"));
        ben.reservesAny(campus.from("14:00", "15:00"), anyIn("", "power"));
        assertThat(library.waitlist())
                .extracting(entry -> library.state.positionInQueue(entry, 9))
                .containsExactly(1, 2, 1);
        assertThat(library.state.nextDeadline()).contains(morning.end());

        campus.waitsUntil("13:00");

        assertThat(library.waitlist()).hasSize(1);
    }

    @Test
    void invalidWishesAreRefused() {
        refused(Refusal.AREA_UNKNOWN, ann.reservesAny(morning, anyIn("Attic")));
        refused(Refusal.BRANCH_UNKNOWN, ann.reservesAny(morning, anyIn("").withPlace(new Scope("Moon", ""))));
        refused(Refusal.SEAT_UNKNOWN, ann.reservesAny(morning, SeatPreference.of(new SeatId(-1))));
        refused(
                Refusal.PREFERENCES_IN_TWO_BRANCHES,
                ann.reservesAny(morning, anyIn(""), SeatPreference.of(ANNEX_DESK)));
        refused(Refusal.NO_SEAT_FITS, ann.reservesAny(morning, anyIn("", "window")));
        refused(Refusal.END_NOT_AFTER_START, ann.reservesAny(new Slot(morning.end(), morning.start()), anyIn("")));
        refused(Refusal.TOO_LONG, ann.reservesAny(new Slot(morning.start(), campus.at("9999-12-31 00:00")), anyIn("")));
        refused(
                Refusal.NOT_ALLOWED,
                ben.does(new LibraryCommand.ReserveAny(ann.criteria(morning, anyIn("")), 1, false)));
    }

    @Test
    void searchVisitsNeitherReservedNorClosedSeats() {
        campus.changes(DESK, SeatChanges.closed(morning, "Paint"));
        seatsUntilFull(anyIn(""));
        SeatIndex index = library.state.seatIndex();

        assertThat(
                        index
                                .filterPossiblyFree(index.seatsIn(new Scope("Main", "")), campus.from("12:37", "18:00"))
                                .stream())
                .containsExactly(5, 6);
    }
}
