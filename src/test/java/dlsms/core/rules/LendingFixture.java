package dlsms.core.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.hours.ZoneOffsets;
import dlsms.core.lot.DrawOrder;
import dlsms.core.lot.PublicNumber;
import dlsms.core.model.Actor;
import dlsms.core.model.Allocation;
import dlsms.core.model.AllocationTerms;
import dlsms.core.model.Application;
import dlsms.core.model.Cause;
import dlsms.core.model.Loan;
import dlsms.core.model.LoanPlace;
import dlsms.core.model.LoanRecord;
import dlsms.core.model.Outcome;
import dlsms.core.model.Policy;
import dlsms.core.model.RuleTerms;
import dlsms.core.model.Scope;
import dlsms.core.model.command.AllocationCommand;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.LoanCommand;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.state.LoanBook;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.UserId;
import dlsms.engine.hash.Sha256;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A test library for loans, with four lockers (places 1 to 4), two seats (places 5 and 6), students 1 to 8, and two
 * staff accounts. The time zone is UTC.
 */
public final class LendingFixture {

    public static final int STUDENTS = 8;
    public static final Actor DANA = new Actor(new UserId(STUDENTS + 1), Role.STAFF, "Dana");
    public static final Actor ELI = new Actor(new UserId(STUDENTS + 2), Role.STAFF, "Eli");
    public static final Duration DAY = Duration.ofDays(1);
    public static final int SEAT_PLACE = 5;

    public final Library library;

    public LendingFixture() {
        this(Policy.DEFAULT);
    }

    LendingFixture(Policy policy) {
        this(policy, setup());
    }

    /** Applies {@code setup}, which must begin with the commands of {@link #setup()}. */
    LendingFixture(Policy policy, List<LibraryCommand> setup) {
        library = new Library(policy);
        setup.forEach(library::does);
    }

    static List<LibraryCommand> setup() {
        var commands = new ArrayList<>(Library.SETUP);
        commands.add(new LibraryCommand.RaiseLevel(Level.NEWEST, 0));
        for (int user = 3; user <= STUDENTS + 2; user++) {
            commands.add(new LibraryCommand.Register(
                    "S" + user, "User " + user, "hash", user > STUDENTS ? Role.STAFF : Role.STUDENT));
        }
        commands.add(new LoanCommand.AddLoanPlaces(
                "Main", "Basement", LoanPlace.Kind.LOCKER, List.of("L1", "L2", "L3", "L4"), List.of()));
        commands.add(new LoanCommand.AddLoanPlaces(
                "Main", "", LoanPlace.Kind.SEAT, List.of(), List.of(new SeatId(1), new SeatId(2))));
        return commands;
    }

    /** Returns example records: lockers, an allocation, an application and a loan. None refers to a seat. */
    public static Stream<LoanRecord> lockerRecords() {
        var term = new LendingFixture();
        term.announce(1);
        term.apply(1);
        term.draw();
        term.accept(1, false);
        return term.book()
                .all()
                .filter(each ->
                        !(each instanceof LoanPlace place && place.seat().isPresent()));
    }

    public LoanBook book() {
        return library.state.loans();
    }

    /** Returns a date range, given as offsets in days from today. */
    public RuleTerms.Days days(int first, int last) {
        return days(library.now(), first, last);
    }

    /** Returns the command that gives all branches a time zone with this fixed offset. */
    public static LibraryCommand setsUtcOffset(int hours) {
        var zone = new ZoneOffsets(
                "Here", "a", List.of(new ZoneOffsets.Change(Instant.EPOCH, 3_600 * hours)), Library.hour(1_000_000));
        return new LibraryCommand.SetOpeningHours(
                Scope.ALL,
                Optional.of(new LibraryCommand.UsualHours(Optional.of(zone), new TreeMap<>())),
                new TreeMap<>(),
                new TreeSet<>(),
                true);
    }

    static RuleTerms.Days days(Instant now, int first, int last) {
        LocalDate today = LocalDate.ofInstant(now, ZoneOffset.UTC);
        return new RuleTerms.Days(today.plusDays(first), today.plusDays(last));
    }

    /**
     * Returns allocation terms: applications close after one day, the public number appears on day 2 and its substitute
     * on day 4, and loans run from day 30 to day 150.
     */
    public AllocationTerms terms(List<Integer> places, AllocationTerms.Applicants applicants) {
        return terms(library.now(), places, applicants);
    }

    static AllocationTerms terms(Instant now, List<Integer> places, AllocationTerms.Applicants applicants) {
        return new AllocationTerms(
                "Summer",
                "Keys are\nat the desk.",
                "Main",
                places,
                days(now, 30, 150),
                now.plus(DAY),
                applicants,
                new PublicNumber("Round 7", "https://beacon.example.org/7", now.plus(DAY.multipliedBy(2)), 0),
                new PublicNumber("Lotto", "https://lotto.example.org/", now.plus(DAY.multipliedBy(4)), 5),
                72,
                30);
    }

    /** Announces an allocation that is open to everyone and gives the group "PhD" a weight of 3. */
    public Outcome announce(Integer... places) {
        var applicants = new AllocationTerms.Applicants(List.of(), true, new TreeMap<>(Map.of("PhD", 3)));
        return library.does(new AllocationCommand.Announce(terms(List.of(places), applicants), false));
    }

    /** Submits the student's application to allocation 1. Without wishes, the student accepts any place. */
    public Outcome apply(int student, Integer... wishes) {
        return by(student, new AllocationCommand.Apply(1, "T" + student, List.of(wishes), wishes.length == 0));
    }

    public Outcome by(int student, LibraryCommand command) {
        return library.does(Library.student(student), command);
    }

    public Outcome withReason(String reason, LibraryCommand command) {
        return library.does(DANA.withReason(reason), command);
    }

    public void setGroup(int student, String group) {
        library.does(joinsGroup(student, group));
    }

    static LibraryCommand joinsGroup(int student, String group) {
        return new LibraryCommand.ChangeUser(
                new UserId(student), UserChange.ofBasicFields(Optional.empty(), Optional.empty(), Optional.of(group)));
    }

    /** Advances the clock, and runs a tick at each deadline on the way. */
    public void advance(Duration time) {
        Instant end = library.now().plus(time);
        for (int ticks = 0;
                library.state.nextDeadline().filter(due -> !due.isAfter(end)).isPresent();
                ticks++) {
            assertThat(ticks).as("ticks come to an end").isLessThan(1_000);
            library.waitUntil(Collections.max(
                    List.of(library.now(), library.state.nextDeadline().orElseThrow())));
            library.tick();
        }
        library.waitUntil(end);
    }

    /** Advances two days and draws allocation 1 with a public number that orders the tickets by student id. */
    public void draw() {
        advance(DAY.multipliedBy(2));
        List<Application> wanted = book().applications(1)
                .all()
                .sorted(Comparator.comparing(Application::user))
                .toList();
        String number = IntStream.iterate(0, attempt -> attempt + 1)
                .mapToObj(attempt -> Sha256.hex("attempt " + attempt))
                .filter(each -> DrawOrder.of(each, wanted, Application::ticket).equals(wanted))
                .findFirst()
                .orElseThrow();
        Stream.of(DANA, ELI).forEach(staff -> library.does(staff, new AllocationCommand.EnterNumber(1, number, false)));
        advance(Duration.ZERO);
    }

    public Outcome accept(int student, boolean keep) {
        return by(student, new AllocationCommand.Accept(1, new UserId(student), 0, keep));
    }

    public Allocation allocation() {
        return book().allocation(1).orElseThrow();
    }

    Application application(int student) {
        return book().applications(1).of(new UserId(student)).orElseThrow();
    }

    public Loan loan(int student) {
        return book().loansOf(new UserId(student)).toList().getLast();
    }

    /** Returns the status and place of each application to allocation 1, ordered by student. */
    public List<String> queue() {
        return book().applications(1)
                .nonAnonymized()
                .map(each -> each.leaving()
                        .map(left -> left.why().name())
                        .orElse(each.status()
                                + (each.hasPlace() ? " " + each.award().place() : "")))
                .toList();
    }

    /** Returns the name of the refusal, or "done". */
    public static String resultOf(Outcome outcome) {
        return outcome instanceof Outcome.Rejected why ? why.refusal().name() : "done";
    }

    public long count(Cause cause) {
        return library.events.stream()
                .flatMap(event -> event.recordChange().stream())
                .filter(changed -> changed.cause() == cause)
                .count();
    }
}
