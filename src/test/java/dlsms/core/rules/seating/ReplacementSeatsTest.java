package dlsms.core.rules.seating;

import static dlsms.core.model.SeatFeature.ACCESSIBLE;
import static dlsms.core.model.SeatFeature.QUIET;
import static dlsms.core.model.SeatFeature.STANDING;
import static dlsms.core.model.SeatFeature.WINDOW;
import static dlsms.core.rules.Campus.accepted;
import static dlsms.core.rules.Campus.refused;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.hours.OpenSpan;
import dlsms.core.hours.SpecialDay;
import dlsms.core.model.Cause;
import dlsms.core.model.LoanPlace;
import dlsms.core.model.Outcome;
import dlsms.core.model.Policy;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Reservation.Status;
import dlsms.core.model.RuleTerms;
import dlsms.core.model.Scope;
import dlsms.core.model.SeatCriteria;
import dlsms.core.model.SeatFeature;
import dlsms.core.model.SeatPreference;
import dlsms.core.model.command.DrawCommand;
import dlsms.core.model.command.ImportLoans;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.LibraryCommand.WhenReserved;
import dlsms.core.model.command.LoanCommand;
import dlsms.core.model.command.SeatChange;
import dlsms.core.model.command.SpecialDays;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.Library;
import dlsms.core.rules.SeatChanges;
import dlsms.core.rules.Student;
import dlsms.feature.settings.RuleFiles;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** If the library takes your seat, it finds you a similar one if there is one. */
class ReplacementSeatsTest {

    private static final LocalDate TODAY = LocalDate.parse("2026-03-02");
    private static final Slot AFTERNOON = Library.hours(4, 8);
    private static final RuleTerms.Days LOAN_DAYS = new RuleTerms.Days(TODAY, TODAY.plusDays(7));

    private Library library = new Library(Policy.DEFAULT);
    private final Student ann = register("Ann");
    private final Student ben = register("Ben");

    private enum Taking {
        CLOSURE,
        RETIREMENT,
        HOURS,
        LOAN,
        SEAT_IMPORT,
        LOAN_IMPORT
    }

    @ParameterizedTest
    @EnumSource
    void reservationMovesToAnotherAreaWithoutAnyOption(Taking taking) {
        SeatId wet = seat("Upper");
        SeatId dry = seat("Ground");
        Reservation made = accepted(ann.reserves(wet, AFTERNOON));

        assertThat(take(taking, wet)).isNotInstanceOf(Outcome.Rejected.class);

        assertThat(latest(made))
                .extracting(Reservation::seat, Reservation::slot, Reservation::status)
                .containsExactly(dry, AFTERNOON, Status.CONFIRMED);
    }

    @ParameterizedTest
    @EnumSource
    void unconfirmedChangeIsRefusedIfSomebodyWouldLoseTheSeat(Taking taking) {
        SeatId wet = seat("Upper");
        accepted(ben.reserves(seat("Ground"), Library.hours(7, 9)));
        library.does(new LibraryCommand.AddSeat("Annex", "Hall", true, false, false));
        Reservation made = accepted(ann.reserves(wet, AFTERNOON));

        refused(
                taking == Taking.HOURS ? Refusal.CLOSING_HITS_RESERVATIONS : Refusal.SEAT_HAS_RESERVATIONS,
                take(taking, wet));

        assertThat(latest(made)).isEqualTo(made);
    }

    @Test
    void clusterOfThePreviousLevelMovesNobodyToAnotherArea() {
        library = new Library(Policy.DEFAULT, Level.OLDEST);
        Student cem = register("Cem");
        SeatId wet = seat("Upper");
        seat("Ground");
        Reservation made = accepted(cem.reserves(wet, AFTERNOON));

        close(wet);

        assertThat(latest(made).status()).isEqualTo(Status.CANCELLED);
    }

    @Test
    void ownAreaComesFirstAndAccessibleDesksLast() {
        SeatId wet = seat("Upper");
        SeatId accessible = seat("Upper", ACCESSIBLE, 1);
        library.does(new LibraryCommand.ChangeSeat(accessible, SeatChanges.equipped(WINDOW, 1), WhenReserved.REFUSE));
        SeatId window = seat("Ground", WINDOW, 1);
        SeatId plain = seat("Ground");
        SeatId neighbour = seat("Upper");
        seat("Ground", SeatFeature.GROUP_ROOM, 4);
        Reservation made = accepted(ann.reserves(wet, AFTERNOON));

        for (SeatId next : List.of(neighbour, plain, window, accessible)) {
            close(latest(made).seat());
            assertThat(latest(made).seat()).isEqualTo(next);
        }
        close(accessible);
        assertThat(latest(made).status()).as("a room is no desk").isEqualTo(Status.CANCELLED);
    }

    @Test
    void lastAccessibleDeskGoesToTheUserWhoHadOne() {
        Reservation plain = accepted(ben.reserves(seat("Upper"), Library.hours(3, 8)));
        Reservation stepFree = accepted(ann.reserves(seat("Upper", ACCESSIBLE, 1), AFTERNOON));
        SeatId spare = seat("Ground", ACCESSIBLE, 1);

        close(plain.seat(), stepFree.seat());

        assertThat(latest(stepFree).seat()).isEqualTo(spare);
        assertThat(latest(plain).status()).isEqualTo(Status.CANCELLED);
    }

    @Test
    void accessibleDeskComesFirstEvenIfItsStayStartsAfterMidnightInUtc() {
        Instant midnight = TODAY.plusDays(1).atStartOfDay(ZoneOffset.UTC).toInstant();
        var early = new Slot(midnight.minus(Duration.ofHours(2)), midnight.plus(Duration.ofHours(2)));
        var late = new Slot(midnight, midnight.plus(Duration.ofHours(3)));
        Reservation plain = accepted(ben.reserves(seat("Upper"), early));
        Reservation stepFree = accepted(ann.reserves(seat("Upper", ACCESSIBLE, 1), late));
        SeatId spare = seat("Ground", ACCESSIBLE, 1);

        close(plain.seat(), stepFree.seat());

        assertThat(latest(stepFree).seat()).isEqualTo(spare);
        assertThat(latest(plain).status()).isEqualTo(Status.CANCELLED);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void areaWithADrawReceivesReservationsOnlyAfterIt(boolean isDrawn) {
        Reservation made = accepted(ann.reserves(seat("Upper"), isDrawn ? AFTERNOON : Library.hours(25, 27)));
        SeatId drawn = seat("Special");
        SeatId open = seat("Ground");
        setRules("{branch: 'City', area: 'Special', daily_draw: true, ahead_days_max: 1, ahead_from: '18:00'}");

        close(made.seat());

        assertThat(latest(made).seat()).isEqualTo(isDrawn ? drawn : open);
    }

    @ParameterizedTest
    @ValueSource(strings = {"only_for_now: true", "daily_draw: true, ahead_days_max: 1, ahead_from: '18:00'"})
    void conditionThatTheOldSeatHasTooPreventsNoMove(String rules) {
        Reservation made = accepted(ann.reserves(seat("Upper"), Library.hours(25, 27)));
        SeatId dry = seat("Ground");
        setRules("{%s}".formatted(rules));

        close(made.seat());

        assertThat(latest(made).seat()).isEqualTo(dry);
    }

    @Test
    void stayThatIsUnderWayMovesToAnAreaThatIsReservedOnlyForNow() {
        Reservation stay = accepted(ann.sitsDown(seat("Upper"), Library.hour(8)));
        seat("Lobby");
        SeatId dry = seat("Ground");
        setRules("{branch: 'City', area: 'Lobby', only_for_now: true, reserve_before_minutes: 1}");
        setRules("{branch: 'City', area: 'Ground', only_for_now: true}");

        close(stay.seat());

        assertThat(latest(stay).seat()).isEqualTo(dry);
    }

    @Test
    void seatWithoutAComfortIsGivenOnlyAfterEverybodyElseHasAnEqualOne() {
        Student cem = register("Cem");
        Reservation first = accepted(ann.reserves(seatWith("Upper", QUIET), AFTERNOON));
        Reservation second = accepted(ben.reserves(seatWith("Upper", QUIET), AFTERNOON));
        Reservation plain = accepted(cem.reserves(seat("Upper"), AFTERNOON));
        List<SeatId> free = List.of(seatWith("Ground", QUIET), seat("Ground"));

        close(first.seat(), second.seat(), plain.seat());

        assertThat(List.of(latest(first).seat(), latest(plain).seat())).isEqualTo(free);
        assertThat(latest(second).status()).isEqualTo(Status.CANCELLED);
    }

    @Test
    void comfortsAreGivenUpOneByOneButNoOtherFeature() {
        Reservation made = accepted(ann.reserves(seatWith("Upper", WINDOW, QUIET, STANDING), AFTERNOON));
        seatWith("Upper", WINDOW, QUIET);
        SeatId bare = seatWith("Upper", STANDING);
        SeatId quiet = seatWith("Ground", QUIET, STANDING);

        for (SeatId next : List.of(quiet, bare)) {
            close(latest(made).seat());
            assertThat(latest(made).seat()).isEqualTo(next);
        }
        close(bare);
        assertThat(latest(made).status()).isEqualTo(Status.CANCELLED);
    }

    @Test
    void userOfAnAccessibleDeskGivesUpAWindowBeforeOthersGetSuchADesk() {
        Reservation plain = accepted(ben.reserves(seat("Upper"), AFTERNOON));
        Reservation stepFree = accepted(ann.reserves(seatWith("Upper", WINDOW, ACCESSIBLE), AFTERNOON));
        SeatId spare = seatWith("Ground", ACCESSIBLE);

        close(plain.seat(), stepFree.seat());

        assertThat(latest(stepFree).seat()).isEqualTo(spare);
    }

    private enum Request {
        ANY_SEAT,
        DRAW,
        WAITLIST
    }

    @ParameterizedTest
    @EnumSource
    void requestedComfortIsKeptThroughEveryMove(Request request) {
        SeatId wet = seatWith("Upper", WINDOW, QUIET, STANDING);
        Reservation made = obtain(request, wet, anySeatWith("quiet", "standing"));
        seatWith("Ground", WINDOW, STANDING);
        SeatId quiet = seatWith("Ground", QUIET, STANDING);

        close(wet);
        assertThat(latest(made).seat()).isEqualTo(quiet);
        assertThat(latest(made).details().requestedFeatures()).containsExactly(QUIET);

        close(quiet);
        assertThat(latest(made))
                .extracting(Reservation::seat, Reservation::status)
                .containsExactly(quiet, Status.CANCELLED);
    }

    private Reservation obtain(Request request, SeatId onlySeat, SeatPreference preference) {
        switch (request) {
            case ANY_SEAT -> ann.reservesAny(AFTERNOON, preference);
            case DRAW -> {
                setRules("{daily_draw: true, ahead_days_max: 1, ahead_from: '18:00'}");
                ann.entersDraw(Library.hours(25, 27), preference);
                library.waitUntil(library.state.draws().nextDueTime().orElseThrow());
                library.does(new DrawCommand.ServeDraw(1));
            }
            case WAITLIST -> {
                Reservation blocking = accepted(ben.reserves(onlySeat, AFTERNOON));
                ann.reservesAny(AFTERNOON, preference);
                ben.cancels(blocking);
                assertThat(ann.offeredSeats()).containsExactly(onlySeat);
                ann.reserves(onlySeat, AFTERNOON);
            }
        }
        assertThat(library.reservations()).last().extracting(Reservation::user).isEqualTo(ann.id());
        return library.reservations().getLast();
    }

    @Test
    void lastQuietSeatGoesToTheUserWhoAskedForOne() {
        Reservation picked = accepted(ann.reserves(seatWith("Upper", QUIET), AFTERNOON));
        SeatId other = seatWith("Upper", WINDOW, QUIET);
        ben.reservesAny(AFTERNOON, anySeatWith("quiet"));
        Reservation asked = library.reservations().getLast();
        List<SeatId> free = List.of(seat("Ground"), seatWith("Ground", QUIET));

        close(picked.seat(), other);

        assertThat(List.of(latest(picked).seat(), latest(asked).seat())).isEqualTo(free);
    }

    @Test
    void restOfASeatedUsersStayKeepsTheRequestedComfort() {
        SeatId wet = seatWith("Upper", QUIET);
        ann.reservesAny(Library.hours(0, 8), anySeatWith("quiet"));
        accepted(ann.checksIn(library.reservations().getLast()));
        SeatId dry = seatWith("Ground", QUIET);

        library.does(new LibraryCommand.ChangeSeat(
                wet, SeatChanges.closed(Library.hours(2, 20), "Event"), WhenReserved.REFUSE));

        assertThat(library.reservations().getLast())
                .extracting(Reservation::seat, each -> each.details().requestedFeatures())
                .containsExactly(dry, List.of(QUIET));
    }

    @Test
    void clusterOfThePreviousLevelRecordsNoRequestedFeature() {
        library = new Library(Policy.DEFAULT, Level.OLDEST);
        Student cem = register("Cem");
        seatWith("Upper", QUIET);

        cem.reservesAny(AFTERNOON, anySeatWith("quiet"));

        assertThat(library.reservations().getLast().details().requestedFeatures())
                .isEmpty();
    }

    @Test
    void partyGetsTheSmallestRoomThatHoldsIt() {
        Reservation made = accepted(ann.reservesFor(5, seat("Upper", SeatFeature.GROUP_ROOM, 8), AFTERNOON));
        seat("Ground", SeatFeature.GROUP_ROOM, 4);
        seat("Ground", SeatFeature.GROUP_ROOM, 12);
        SeatId fitting = seat("Ground", SeatFeature.GROUP_ROOM, 6);

        close(made.seat());

        assertThat(latest(made).seat()).isEqualTo(fitting);
        assertThat(latest(made).party().people()).isEqualTo(5);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "groups_only: 'doctoral'",
                "approval_hours: 24",
                "people_min: 4",
                "confirmations_min: 2",
                "only_for_now: true",
                "only_for_now: true, reserve_before_minutes: 1"
            })
    void areaThatWouldNotAdmitTheUserIsSkipped(String rule) {
        Reservation made = accepted(ann.reservesFor(2, seat("Upper", SeatFeature.GROUP_ROOM, 6), AFTERNOON));
        seat("Special", SeatFeature.GROUP_ROOM, 6);
        SeatId open = seat("Ground", SeatFeature.GROUP_ROOM, 6);
        setRules("{branch: 'City', area: 'Special', %s}".formatted(rule));

        close(made.seat());

        assertThat(latest(made).seat()).isEqualTo(open);
    }

    @Test
    void newSeatIsOpenForTheWholeTimeAfterTheChange() {
        Reservation made = accepted(ann.reserves(seat("Upper"), AFTERNOON));
        seat("Ground");
        seat("Morning");
        SeatId night = seat("Night");
        library.does(hours("Morning", List.of(OpenSpan.of(480, 840))));

        library.does(hours("Upper", List.of()).withFurther(List.of(hours("Ground", List.of()))));

        assertThat(latest(made).seat()).isEqualTo(night);
    }

    @Test
    void seatsThatWereReservedTogetherStayTogether() {
        library.allowManySeats();
        List<SeatId> wet = List.of(seat("Upper"), seat("Upper"));
        seat("Corner");
        List<SeatId> table = List.of(seat("Ground"), seat("Ground"));
        List<Reservation> made = wet.stream()
                .map(seat -> accepted(ann.reserves(seat, AFTERNOON)))
                .toList();

        close(wet.get(0), wet.get(1));

        assertThat(made).extracting(each -> latest(each).seat()).containsExactlyInAnyOrderElementsOf(table);
    }

    @Test
    void turnoverSeparatesOnlyDifferentUsersAtTheNewSeat() {
        List<Reservation> made = List.of(
                accepted(ann.reserves(seat("Upper"), Library.hours(2, 4))),
                accepted(ben.reserves(seat("Upper"), AFTERNOON)),
                accepted(ann.reserves(seat("Upper"), AFTERNOON)));
        SeatId dry = seat("Ground");
        setRules("{turnover_minutes: 15}");

        close(made.stream().map(Reservation::seat).toArray(SeatId[]::new));

        assertThat(List.of(made.get(0), made.get(2)))
                .allMatch(each -> latest(each).seat().equals(dry));
        assertThat(latest(made.get(1)).status()).isEqualTo(Status.CANCELLED);
    }

    @Test
    void newSeatCanBeCancelledWithoutAPenalty() {
        Reservation made = accepted(ann.reserves(seat("Upper"), AFTERNOON));
        seat("Ground");
        setRules("{cancel_before_minutes: 60, late_cancel_counts: true, no_shows_max: 1}");
        close(made.seat());
        library.waitUntil(AFTERNOON.start().plus(Duration.ofMinutes(5)));

        assertThat(ann.cancels(latest(made))).isNotInstanceOf(Outcome.Rejected.class);

        assertThat(ann.details().pausedUntil()).isEmpty();
    }

    @Test
    void seatedUserStaysUntilTheClosureAndThenHasAnotherSeat() {
        Reservation stay = accepted(ann.sitsDown(seat("Upper"), Library.hour(8)));
        SeatId dry = seat("Ground");

        library.does(new LibraryCommand.ChangeSeat(
                stay.seat(), SeatChanges.closed(Library.hours(2, 20), "Event"), WhenReserved.REFUSE));

        assertThat(latest(stay).slot()).isEqualTo(Library.hours(0, 2));
        assertThat(library.reservations().getLast())
                .extracting(Reservation::user, Reservation::seat, Reservation::slot, Reservation::status)
                .containsExactly(ann.id(), dry, Library.hours(2, 8), Status.CONFIRMED);
    }

    @Test
    void reporterOfABrokenSeatGetsOneInAnotherArea() {
        Reservation stay = accepted(ann.sitsDown(seat("Upper"), Library.hour(8)));
        SeatId other = seat("Ground");

        assertThat(accepted(ann.reports(stay)).seat()).isEqualTo(other);
    }

    @Test
    void loanWithAMessageForItsHolderMovesNobody() {
        Reservation made = accepted(ann.reserves(seat("Upper"), AFTERNOON));
        seat("Ground");

        refused(
                Refusal.SEAT_HAS_RESERVATIONS,
                library.does(Library.STAFF.withReason("For your thesis"), loan(made.seat())));
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 6})
    void entrantIsToldOnlyIfTheAreasThatStayOpenRefuseTheParty(int peopleMin) {
        seat("Upper", SeatFeature.GROUP_ROOM, 8);
        seat("Ground", SeatFeature.GROUP_ROOM, 8);
        setRules("{daily_draw: true, ahead_days_max: 1, ahead_from: '18:00', people_min: 2}");
        if (peopleMin > 2) {
            setRules("{branch: 'City', area: 'Ground', people_min: %d}".formatted(peopleMin));
        }
        var anyRoom = new SeatPreference(Optional.empty(), new Scope("City", ""), List.of(), Optional.empty());
        var criteria = new SeatCriteria(ann.id(), Library.hours(25, 27), List.of(anyRoom), Student.party(3));
        assertThat(ann.does(new DrawCommand.EnterDraw(criteria, List.of()))).isNotInstanceOf(Outcome.Rejected.class);
        var day = new TreeMap<>(Map.of(TODAY.plusDays(1), new SpecialDay(List.of(), "Leak")));

        library.does(new SpecialDays(new Scope("City", "Upper"), day, new TreeSet<>()).toCommand(false));

        assertThat(library.events.stream().flatMap(event -> event.recordChange().stream()))
                .filteredOn(changed -> changed.cause() == Cause.DRAW_SKIPPED)
                .hasSize(peopleMin > 2 ? 1 : 0);
    }

    private Outcome take(Taking taking, SeatId seat) {
        SeatChange retirement = SeatChange.builder().retired(true).build();
        return library.does(
                switch (taking) {
                    case CLOSURE ->
                        new LibraryCommand.ChangeSeat(seat, SeatChanges.closed(AFTERNOON, "Leak"), WhenReserved.REFUSE);
                    case RETIREMENT -> new LibraryCommand.ChangeSeat(seat, retirement, WhenReserved.REFUSE);
                    case HOURS -> hours("Upper", List.of());
                    case LOAN -> loan(seat);
                    case SEAT_IMPORT ->
                        new LibraryCommand.ImportSeats(
                                List.of(new LibraryCommand.SeatRow(Optional.of(seat), "City", "Upper", retirement)));
                    case LOAN_IMPORT ->
                        new ImportLoans(List.of(new ImportLoans.Item(
                                new LoanPlace(0, "City", "Upper", "1", LoanPlace.Kind.SEAT, Optional.of(seat), false),
                                List.of(new ImportLoans.Row(0, ben.id(), LOAN_DAYS, 0, Optional.empty())),
                                List.of())));
                });
    }

    private LibraryCommand loan(SeatId seat) {
        library.does(new LoanCommand.AddLoanPlaces("City", "", LoanPlace.Kind.SEAT, List.of(), List.of(seat)));
        return new LoanCommand.Lend(1, ben.id(), LOAN_DAYS, 0, false);
    }

    private static LibraryCommand.SetOpeningHours hours(String area, List<OpenSpan> open) {
        var day = new TreeMap<>(Map.of(TODAY, new SpecialDay(open, "Leak")));
        return new LibraryCommand.SetOpeningHours(
                new Scope("City", area), Optional.empty(), day, new TreeSet<>(), false);
    }

    private void close(SeatId... seats) {
        library.does(
                new LibraryCommand.ChangeSeat(seats[0], Library.maintenance(true), WhenReserved.MOVE, List.of(seats)));
    }

    private void setRules(String json) {
        RuleFiles.commands(json).forEach(set -> assertThat(library.does(set)).isInstanceOf(Outcome.Changed.class));
    }

    private Student register(String name) {
        library.does(new LibraryCommand.Register(name, name, "hash", Role.STUDENT));
        return new Student(
                library, library.state.userByStudentId(name).orElseThrow().id());
    }

    private SeatId seat(String area) {
        library.does(new LibraryCommand.AddSeat("City", area, true, false, false));
        return new SeatId(library.state.lastIds().seat());
    }

    private SeatId seat(String area, SeatFeature feature, int people) {
        SeatId seat = seat(area);
        library.does(new LibraryCommand.ChangeSeat(seat, SeatChanges.equipped(feature, people), WhenReserved.REFUSE));
        return seat;
    }

    private SeatId seatWith(String area, SeatFeature... features) {
        SeatId seat = seat(area);
        for (SeatFeature feature : features) {
            library.does(new LibraryCommand.ChangeSeat(seat, SeatChanges.equipped(feature, 1), WhenReserved.REFUSE));
        }
        return seat;
    }

    private static SeatPreference anySeatWith(String... features) {
        return new SeatPreference(Optional.empty(), new Scope("City", ""), List.of(features), Optional.empty());
    }

    private Reservation latest(Reservation first) {
        return first.findLatestOfStay(library.reservations()).orElseThrow();
    }
}
