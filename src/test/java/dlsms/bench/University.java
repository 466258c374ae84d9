package dlsms.bench;

import dlsms.core.codec.Request;
import dlsms.core.model.Actor;
import dlsms.core.model.BookingRule;
import dlsms.core.model.Cluster;
import dlsms.core.model.Outcome;
import dlsms.core.model.ProfileField;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.User;
import dlsms.core.model.command.AccountCommand;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.NameRetentionCommand;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.state.AccountReview;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.statemachine.ExpiredDataSearch;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Generates years of a university library's timestamped commands, for docs/contributing/benchmarks.md.
 *
 * <p>Students sign in monthly. In each of a day's three slots of four hours, 60 % of the seats are reserved during
 * lectures and 20 % in the vacation, and half as many at weekends. Of ten reservations, one is cancelled and one is a
 * no-show; one in a hundred gets a waitlist entry. The rules count no-shows and weekly hours. Each term, staff end nine
 * in ten accounts of those who have left, with 30 days' notice; the rest expire after 12 months. The searches for old
 * names and due accounts run once a week.
 *
 * <p>At full scale, each year takes about ten minutes to simulate.
 */
final class University {

    static final int STUDENTS_PER_YEAR = 20_000;
    static final int SEATS = 4_000;
    static final int KEEP_NAMES_DAYS = 90;
    static final int UNUSED_MONTHS = 12;

    private static final int TERM_WEEKS = 26;
    private static final int LECTURE_WEEKS = 17;
    private static final int AREA_SEATS = 100;
    private static final int BRANCH_SEATS = 800;
    private static final int IMPORT_ROWS = 500;
    private static final int SIGN_IN_DAYS = 31;
    private static final int NOTICE_DAYS = 30;
    private static final List<Integer> START_HOURS = List.of(8, 12, 16);
    private static final Duration STAY_LENGTH = Duration.ofHours(4);

    private final StandaloneMachine machine;
    private final double scale;
    private final int seats;
    private final Random random = new Random(1);
    private final List<Student> students = new ArrayList<>();
    private ExpiredDataSearch search;
    private Instant midnight;
    private int term;
    private int days;
    private int enrolled;
    private long reservations;

    /** @param leavesAt the number of the first term without the student */
    private record Student(UserId id, int leavesAt) {}

    University(StandaloneMachine fed, double scale, Instant firstMidnight) {
        this.machine = fed;
        this.scale = scale;
        this.seats = scaled(SEATS);
        this.midnight = firstMidnight;
        byte[] secret = new byte[32];
        random.nextBytes(secret);
        fed.applyOrFail(midnight, new LibraryCommand.InitializeCluster(new Cluster("00000000000000aa", secret)));
        fed.applyOrFail(midnight, new LibraryCommand.RaiseLevel(Level.NEWEST, fed.entries()));
        fed.applyOrFail(midnight, new NameRetentionCommand.KeepNames(KEEP_NAMES_DAYS));
        fed.applyOrFail(midnight, new AccountCommand.SetUnusedMonths(UNUSED_MONTHS));
        var rules = Map.of(BookingRule.NO_SHOWS_MAX, 3, BookingRule.WEEK_MINUTES_MAX, 2_400);
        fed.applyOrFail(midnight, new LibraryCommand.SetBookingRules(Scope.ALL, new TreeMap<>(rules)));
        for (int seat = 0; seat < seats; seat++) {
            String branch = "Library " + seat / BRANCH_SEATS;
            fed.applyOrFail(
                    midnight, new LibraryCommand.AddSeat(branch, "Hall " + seat / AREA_SEATS, true, false, false));
        }
    }

    private int scaled(int whole) {
        return Math.max(1, (int) Math.round(whole * scale));
    }

    /** Returns the number of students who have ever had an account. */
    int enrolled() {
        return enrolled;
    }

    int currentStudents() {
        return students.size();
    }

    long reservations() {
        return reservations;
    }

    /** Simulates a winter term and a summer term. */
    void simulateYear() {
        search = new ExpiredDataSearch(machine.machine());
        int winter = scaled(STUDENTS_PER_YEAR * 3 / 4);
        term(winter);
        term(scaled(STUDENTS_PER_YEAR) - winter);
        search = null; // Release the state machine before the heap is measured.
    }

    private void term(int beginners) {
        leave();
        enrol(beginners);
        for (int week = 0; week < TERM_WEEKS; week++) {
            for (int weekday = 0; weekday < 7; weekday++) {
                simulateDay((week < LECTURE_WEEKS ? 0.6 : 0.2) * (weekday < 5 ? 1 : 0.5));
            }
            runMaintenance();
        }
        term += 1;
    }

    /** Ends the accounts of students who have left. Staff miss a tenth of them, which later expire as unused. */
    private void leave() {
        Stream<UserId> listed = students.stream()
                .filter(student -> student.leavesAt() == term && random.nextInt(10) > 0)
                .map(Student::id);
        applyInBatches(listed, users -> new AccountCommand.EndAccounts(users, NOTICE_DAYS));
        students.removeIf(student -> student.leavesAt() == term);
    }

    private void applyInBatches(Stream<UserId> users, Function<List<UserId>, LibraryCommand> command) {
        users.gather(Gatherers.windowFixed(AccountCommand.ACCOUNTS_MAX))
                .toList()
                .forEach(piece -> machine.applyOrFail(midnight, command.apply(piece)));
    }

    private void enrol(int beginners) {
        int before = state().lastIds().user();
        IntStream.range(enrolled, enrolled + beginners)
                .mapToObj(this::row)
                .gather(Gatherers.windowFixed(IMPORT_ROWS))
                .forEach(rows -> machine.applyOrFail(midnight, new LibraryCommand.ImportUsers(rows, NOTICE_DAYS)));
        enrolled += beginners;
        IntStream.rangeClosed(before + 1, before + beginners)
                .forEach(number -> students.add(new Student(new UserId(number), term + 6 + random.nextInt(5))));
    }

    private LibraryCommand.UserRow row(int number) {
        String name = Long.toString(random.nextLong(1L << 32), 36) + " " + Long.toString(random.nextLong(1L << 42), 36);
        UserChange person = UserChange.ofBasicFields(Optional.of(name), Optional.empty(), Optional.empty())
                .with(ProfileField.CARD, Optional.of(Long.toString(4_000_000_000L + number * 7L)))
                .with(ProfileField.EMAIL, Optional.of(name.replace(' ', '.') + "@uni.example"));
        return new LibraryCommand.UserRow("S" + (1_000_000 + number), person, "");
    }

    /** @param share the share of the seats that is reserved in each part of the day */
    private void simulateDay(double share) {
        var review = new AccountReview(state(), midnight);
        Stream<UserId> signedIn = IntStream.iterate(
                        days % SIGN_IN_DAYS, at -> at < students.size(), at -> at + SIGN_IN_DAYS)
                .mapToObj(at -> students.get(at).id())
                .filter(id -> review.shouldRecordUse(state().user(id).orElseThrow()));
        applyInBatches(signedIn, AccountCommand.NoteUse::new);
        List<List<Reservation>> parts = START_HOURS.stream()
                .map(hour -> reserve(midnight.plus(Duration.ofHours(hour)), share))
                .toList();
        parts.stream().filter(part -> !part.isEmpty()).forEach(this::attend);
        midnight = midnight.plus(Duration.ofDays(1));
        days += 1;
        tick(midnight);
    }

    /** Makes reservations. A few students are suspended and refused; one in a hundred joins a waitlist. */
    private List<Reservation> reserve(Instant start, double share) {
        var slot = new Slot(start, start.plus(STAY_LENGTH));
        List<Request> requests = new ArrayList<>();
        for (int number = 1; number <= seats; number++) {
            var seat = new SeatId(number);
            if (random.nextDouble() < share) {
                UserId user = randomStudent();
                requests.add(by(user, new LibraryCommand.Reserve(user, seat, slot)));
                if (random.nextInt(100) == 0) {
                    UserId late = randomStudent();
                    requests.add(
                            by(late, new LibraryCommand.JoinWaitlist(late, Optional.of(seat), "", Optional.of(start))));
                }
            }
        }
        List<Reservation> made = machine.apply(midnight, requests).stream()
                .flatMap(outcome ->
                        outcome instanceof Outcome.Reserved(Reservation one) ? Stream.of(one) : Stream.empty())
                .toList();
        reservations += made.size();
        return made;
    }

    private UserId randomStudent() {
        return students.get(random.nextInt(students.size())).id();
    }

    /** Creates a request with a request id, as the web pages do for each write. */
    private Request by(UserId user, LibraryCommand command) {
        String id = new UUID(random.nextLong(), random.nextLong()).toString();
        return new Request(
                id,
                new Actor(user, Role.STUDENT, state().user(user).orElseThrow().name()),
                command);
    }

    /** Simulates attendance: of ten students, eight check in, one cancels and one is a no-show. */
    private void attend(List<Reservation> part) {
        Instant start = part.getFirst().slot().start();
        tick(start);
        List<Request> requests = new ArrayList<>();
        for (Reservation each : part) {
            int chance = random.nextInt(10);
            if (chance > 0) {
                requests.add(by(
                        each.user(),
                        chance == 1 ? new LibraryCommand.Cancel(each.id()) : new LibraryCommand.CheckIn(each.id())));
            }
        }
        machine.apply(start, requests);
        tick(start.plus(Duration.ofMinutes(15)));
    }

    private void tick(Instant now) {
        while (machine.machine().nextTickAt().filter(due -> !due.isAfter(now)).isPresent()) {
            machine.applyOrFail(now, new LibraryCommand.Tick());
        }
    }

    /** Proposes the same maintenance commands as a leader, but only once a week. */
    private void runMaintenance() {
        var review = new AccountReview(state(), midnight);
        applyInBatches(
                state().users().stream().filter(review::isDue).map(User::id), AccountCommand.ReviewAccounts::new);
        search.run(
                ExpiredDataSearch.SearchInput.of(state(), midnight).orElseThrow(),
                List.of(),
                drop -> machine.applyOrFail(midnight, drop));
        machine.writeLog();
    }

    private LibraryState state() {
        return machine.machine().state();
    }
}
