package dlsms.term;

import dlsms.core.hours.OpenSpan;
import dlsms.core.hours.ZoneOffsets;
import dlsms.core.rules.Library;
import dlsms.core.rules.SeatChanges;
import dlsms.core.seat.LoanPlace;
import dlsms.core.seat.Scope;
import dlsms.core.seat.Seat;
import dlsms.core.seat.SeatFeature;
import dlsms.core.seat.command.LoanCommand;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.command.UserChange;
import dlsms.core.seat.value.Assignment;
import dlsms.core.seat.value.Role;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.StaffRole;
import dlsms.core.seat.value.UserId;
import dlsms.feature.settings.TimeZones;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** The library of a seed: its seats, gates, doors, opening hours and people. */
final class Layout {

    static final String MAIN = "Main";
    static final String ANNEX = "Annex";
    static final String ROOMS = "Rooms";
    static final String SEMINAR = "Seminar";
    static final List<String> BRANCHES = List.of(MAIN, ANNEX);
    static final List<String> ZONES = List.of("Europe/Berlin", "America/New_York", "Australia/Sydney", "Asia/Tokyo");

    /** Open around the clock, by day, and into the night. */
    static final List<OpenSpan> HOURS =
            List.of(OpenSpan.of(0, 0), OpenSpan.of(0, 0), OpenSpan.of(480, 1_320), OpenSpan.of(420, 120));

    private static final List<String> NAMES = List.of(
            "Ada", "Bo", "Cem", "Dee", "Eli", "Fay", "Gus", "Hao", "Ida", "Jon", "Kim", "Lea", "Max", "Nia", "Oto",
            "Pia", "Quin", "Raj", "Sue", "Tom", "Uma", "Val", "Wen", "Xia", "Yan", "Zoe");

    /** The term begins in March, so that the clocks change during it in all zones but one. */
    final Instant begin;

    final boolean bindsDeskStaff;
    final Set<String> branchesWithGates = new TreeSet<>();
    final Set<SeatId> roomsWithDoors = new TreeSet<>();
    final List<Person> people = new ArrayList<>();
    final List<SeatCommand> setup = new ArrayList<>();

    private final Dice dice;
    private int seats;

    Layout(long seed) {
        dice = new Dice(seed, "layout", 0);
        begin = Library.MORNING.plus(Duration.ofDays(dice.oneOf(2, 12, 22, 29)));
        bindsDeskStaff = dice.percent(70);
        for (String branch : BRANCHES) {
            if (dice.percent(60)) {
                branchesWithGates.add(branch);
            }
        }
        addSeats();
        setup.add(hours(Scope.ALL, Optional.of(zone(dice.oneOf(ZONES))), dice.oneOf(HOURS), dice.percent(20)));
        if (dice.percent(30)) {
            setup.add(hours(new Scope(ANNEX, ""), Optional.empty(), dice.oneOf(HOURS), true));
        }
        addPeople();
    }

    static ZoneOffsets zone(String name) {
        return TimeZones.table(name, Library.MORNING).orElseThrow();
    }

    static SeatCommand hours(Scope place, Optional<ZoneOffsets> zone, OpenSpan open, boolean closesOnSundays) {
        var week = new TreeMap<DayOfWeek, List<OpenSpan>>();
        EnumSet.range(DayOfWeek.MONDAY, closesOnSundays ? DayOfWeek.SATURDAY : DayOfWeek.SUNDAY)
                .forEach(day -> week.put(day, List.of(open)));
        return new SeatCommand.SetOpeningHours(
                place, Optional.of(new SeatCommand.UsualHours(zone, week)), new TreeMap<>(), new TreeSet<>(), true);
    }

    /** The areas have the names that the presets use. */
    private void addSeats() {
        int desks = dice.between(2, 5);
        int accessible = dice.between(0, desks - 1);
        for (int desk = 0; desk < desks; desk++) {
            addSeat(
                    MAIN,
                    "Silent",
                    dice.percent(40),
                    desk == accessible ? List.of(SeatFeature.ACCESSIBLE) : List.of(),
                    1);
        }
        addSeat(MAIN, "Groups", true, List.of(), 1);
        addSeat(MAIN, "Doctoral", true, List.of(), 1);
        IntStream.of(4, 30, dice.oneOf(4, 8))
                .limit(dice.between(2, 3))
                .forEach(size -> addSeat(MAIN, ROOMS, false, List.of(SeatFeature.GROUP_ROOM), size));
        addSeat(MAIN, SEMINAR, false, List.of(SeatFeature.GROUP_ROOM), 8);
        addSeat(ANNEX, "Hall", true, List.of(SeatFeature.ACCESSIBLE), 1);
        addSeat(ANNEX, "Hall", false, List.of(), 1);
        addSeat(ANNEX, ROOMS, false, List.of(SeatFeature.GROUP_ROOM), 6);
        setup.add(new LoanCommand.AddLoanPlaces(
                MAIN, "", LoanPlace.Kind.SEAT, List.of(), List.of(new SeatId(1), new SeatId(desks + 2))));
        setup.add(
                new LoanCommand.AddLoanPlaces(MAIN, "Basement", LoanPlace.Kind.LOCKER, List.of("L1", "L2"), List.of()));
    }

    private void addSeat(String branch, String area, boolean power, List<SeatFeature> features, int size) {
        var id = new SeatId(++seats);
        setup.add(new SeatCommand.AddSeat(branch, area, power, false, false));
        features.forEach(feature -> setup.add(
                new SeatCommand.ChangeSeat(id, SeatChanges.equipped(feature, size), SeatCommand.WhenReserved.REFUSE)));
        if (size > 1 && dice.percent(60)) {
            roomsWithDoors.add(id);
        }
    }

    private void addPeople() {
        IntStream.range(0, dice.between(5, 8))
                .forEach(number -> add(Person.Kind.RELIABLE, number == 0 ? ANNEX : MAIN, List.of(), List.of()));
        IntStream.range(0, 2).forEach(number -> add(Person.Kind.FORGETFUL, MAIN, List.of(), List.of()));
        add(Person.Kind.WITH_NEED, MAIN, List.of(SeatFeature.ACCESSIBLE.field()), List.of());
        add(Person.Kind.WITH_NEED, dice.oneOf(BRANCHES), List.of(Seat.POWER), List.of());
        add(Person.Kind.NIGHT_WORKER, MAIN, List.of(), List.of());
        add(Person.Kind.SWITCHED, MAIN, List.of(), List.of());
        add(Person.Kind.DESK_ASSISTANT, MAIN, List.of(), List.of());
        addParty(List.of(Person.Kind.HOST, Person.Kind.GUEST, Person.Kind.GUEST));
        addParty(List.of(Person.Kind.HOST, Person.Kind.GUEST, Person.Kind.GUEST).subList(0, dice.between(2, 3)));
        addParty(List.of(Person.Kind.GREEDY, Person.Kind.GREEDY, Person.Kind.GREEDY));
    }

    private void addParty(List<Person.Kind> kinds) {
        List<UserId> all = IntStream.rangeClosed(1, kinds.size())
                .mapToObj(number -> new UserId(people.size() + number))
                .toList();
        kinds.forEach(kind -> add(
                kind,
                MAIN,
                List.of(),
                all.stream().filter(id -> id.value() != people.size() + 1).toList()));
    }

    private void add(Person.Kind kind, String branch, List<String> needs, List<UserId> friends) {
        var person = new Person(
                new UserId(people.size() + 1),
                NAMES.get(people.size()),
                kind,
                branch,
                needs,
                friends,
                dice.percent(50));
        people.add(person);
        setup.add(new SeatCommand.Register(person.name(), person.name(), "hash", Role.STUDENT));
        String group = kind.isGreedy() && dice.percent(50) ? "guest" : dice.percent(10) ? "doctoral" : "student";
        UserChange change = UserChange.described(Optional.empty(), Optional.empty(), Optional.of(group));
        setup.add(new SeatCommand.ChangeUser(
                person.id(),
                kind == Person.Kind.DESK_ASSISTANT
                        ? change.assigned(Optional.of(new Assignment(StaffRole.DESK, List.of(), true)))
                        : change));
    }
}
