package dlsms.term;

import dlsms.core.hours.OpenSpan;
import dlsms.core.hours.ZoneOffsets;
import dlsms.core.model.Groups;
import dlsms.core.model.LoanPlace;
import dlsms.core.model.ProfileField;
import dlsms.core.model.PushSubscription;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatFeature;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.LoanCommand;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.value.Assignment;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.StaffRole;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.Library;
import dlsms.core.rules.SeatChanges;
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
            "Pia", "Quin", "Raj", "Sue", "Tom", "Uma", "Val", "Wen", "Xia", "Yan", "Zoe", "Abe");

    /** The term begins in March, so that the clocks change during it in all zones but one. */
    final Instant start;

    final RuleMix.Style ruleStyle;
    final boolean limitsDeskStaff;
    final Set<String> branchesWithGates = new TreeSet<>();
    final Set<SeatId> roomsWithDoors = new TreeSet<>();
    final List<Person> people = new ArrayList<>();
    final List<LibraryCommand> setup = new ArrayList<>();

    private final SeededRandom random;
    private int seatCount;

    Layout(long seed) {
        random = new SeededRandom(seed, "layout", 0);
        start = Library.MORNING.plus(Duration.ofDays(random.oneOf(2, 12, 22, 29)));
        ruleStyle = RuleMix.Style.of(seed);
        limitsDeskStaff = random.chance(70) && ruleStyle == RuleMix.Style.MIXED;
        for (String branch : BRANCHES) {
            if (random.chance(60)) {
                branchesWithGates.add(branch);
            }
        }
        addSeats();
        setup.add(hours(Scope.ALL, Optional.of(zone(random.oneOf(ZONES))), random.oneOf(HOURS), random.chance(20)));
        if (random.chance(30)) {
            setup.add(hours(new Scope(ANNEX, ""), Optional.empty(), random.oneOf(HOURS), true));
        }
        addPeople();
    }

    static ZoneOffsets zone(String name) {
        return TimeZones.offsetTable(name, Library.MORNING).orElseThrow();
    }

    static LibraryCommand hours(Scope place, Optional<ZoneOffsets> zone, OpenSpan open, boolean closesOnSundays) {
        var week = new TreeMap<DayOfWeek, List<OpenSpan>>();
        EnumSet.range(DayOfWeek.MONDAY, closesOnSundays ? DayOfWeek.SATURDAY : DayOfWeek.SUNDAY)
                .forEach(day -> week.put(day, List.of(open)));
        return new LibraryCommand.SetOpeningHours(
                place, Optional.of(new LibraryCommand.UsualHours(zone, week)), new TreeMap<>(), new TreeSet<>(), true);
    }

    /** The areas have the names that the presets use. */
    private void addSeats() {
        int desks = random.between(2, 5);
        int accessible = random.between(0, desks - 1);
        for (int desk = 0; desk < desks; desk++) {
            addSeat(
                    MAIN,
                    "Silent",
                    random.chance(40),
                    desk == accessible ? List.of(SeatFeature.ACCESSIBLE) : List.of(),
                    1);
        }
        addSeat(MAIN, "Groups", true, List.of(), 1);
        addSeat(MAIN, "Doctoral", true, List.of(), 1);
        IntStream.of(4, 30, random.oneOf(4, 8))
                .limit(random.between(2, 3))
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
        var id = new SeatId(++seatCount);
        setup.add(new LibraryCommand.AddSeat(branch, area, power, false, false));
        features.forEach(feature -> setup.add(new LibraryCommand.ChangeSeat(
                id, SeatChanges.equipped(feature, size), LibraryCommand.WhenReserved.REFUSE)));
        if (size > 1 && random.chance(60)) {
            roomsWithDoors.add(id);
        }
    }

    private void addPeople() {
        IntStream.range(0, random.between(3, 6))
                .forEach(number -> add(Person.Kind.RELIABLE, number == 0 ? ANNEX : MAIN, List.of(), List.of()));
        IntStream.range(0, 2).forEach(number -> add(Person.Kind.FORGETFUL, MAIN, List.of(), List.of()));
        add(Person.Kind.WITH_NEED, MAIN, List.of(SeatFeature.ACCESSIBLE.fieldName()), List.of());
        add(Person.Kind.WITH_NEED, random.oneOf(BRANCHES), List.of(Seat.POWER), List.of());
        add(Person.Kind.NIGHT_WORKER, MAIN, List.of(), List.of());
        add(Person.Kind.SWITCHED, MAIN, List.of(), List.of());
        add(Person.Kind.DESK_ASSISTANT, MAIN, List.of(), List.of());
        addParty(List.of(Person.Kind.HOST, Person.Kind.GUEST, Person.Kind.GUEST));
        addParty(List.of(Person.Kind.HOST, Person.Kind.GUEST, Person.Kind.GUEST).subList(0, random.between(2, 3)));
        addParty(List.of(Person.Kind.GREEDY, Person.Kind.GREEDY, Person.Kind.GREEDY));
        addReaders();
    }

    /** The readers invite each other to rooms, except that one of them invites the sleepers. */
    private void addReaders() {
        List<UserId> ids = IntStream.rangeClosed(1, 5)
                .mapToObj(number -> new UserId(people.size() + number))
                .toList();
        add(Person.Kind.READS_PUSH, MAIN, List.of(), List.of(ids.get(1), ids.get(2)));
        add(Person.Kind.READS_EMAIL, MAIN, List.of(), List.of(ids.get(3), ids.get(4)));
        add(Person.Kind.READS_ONLY_EMAIL, MAIN, List.of(), List.of(ids.get(0), ids.get(1)));
        add(Person.Kind.SLEEPER, MAIN, List.of(), List.of());
        add(Person.Kind.SLEEPER, MAIN, List.of(), List.of());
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
                random.chance(50));
        people.add(person);
        setup.add(new LibraryCommand.Register(person.name(), person.name(), "hash", Role.STUDENT));
        String group = kind.isGreedy() && random.chance(50) ? "guest" : random.chance(10) ? "doctoral" : "student";
        Groups groups = people.size() % 4 == 0 ? Groups.of("access", group) : Groups.of(group);
        UserChange change = UserChange.NONE.withGroups(Optional.of(groups));
        setup.add(new LibraryCommand.ChangeUser(
                person.id(),
                kind == Person.Kind.DESK_ASSISTANT
                        ? change.withAssignment(Optional.of(new Assignment(StaffRole.DESK, List.of(), true)))
                        : change));
        if (kind.isMessageReader()) {
            setup.add(addressOf(person));
        }
    }

    private static LibraryCommand addressOf(Person reader) {
        if (reader.kind() == Person.Kind.READS_PUSH) {
            return new LibraryCommand.Subscribe(
                    reader.id(), "https://push.example/1", Optional.of(new PushSubscription.Keys("key", "secret")));
        }
        UserChange address = UserChange.NONE.with(ProfileField.EMAIL, Optional.of(reader.name() + "@uni.example"));
        return new LibraryCommand.ChangeUser(
                reader.id(),
                reader.kind() == Person.Kind.READS_ONLY_EMAIL
                        ? address.with(ProfileField.MESSAGES, Optional.of("reservations:mail"))
                        : address);
    }
}
