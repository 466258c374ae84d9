package dlsms.core.rules;

import dlsms.core.codec.OutboxEntry;
import dlsms.core.model.Actor;
import dlsms.core.model.BookingRule;
import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.NameRetentionEvent;
import dlsms.core.model.Outcome;
import dlsms.core.model.Policy;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.Stay;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.command.ChangeListPreview;
import dlsms.core.model.command.ChangeReservations;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.SeatChange;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.model.value.WaitlistId;
import dlsms.core.rules.context.Decision;
import dlsms.engine.raft.LogPosition;
import dlsms.feature.settings.BookingSettings;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An in-memory library for tests. It decides commands, applies their events, and keeps the history that a real node
 * stores on disk. It starts at the newest level, unless the test names another.
 */
public final class Library {

    /** The signature of {@link LibraryRules#decide}, so that tests can substitute deliberately faulty rules. */
    public interface Rules {
        Decision decide(LibraryState state, Actor actor, Instant now, LibraryCommand command);
    }

    /** A command that the library has processed, with its time and actor. */
    record RecordedCommand(Instant time, Actor actor, LibraryCommand command) {}

    public static final Instant MORNING = Instant.parse("2026-03-02T08:00:00Z");
    public static final Actor STAFF = new Actor(new UserId(0), Role.STAFF, "staff");

    /** Lifts the default limits on the seats and reservations of one user, as far as a rule can. */
    public static final LibraryCommand.SetBookingRules MANY_SEATS = new LibraryCommand.SetBookingRules(
            Scope.ALL,
            new TreeMap<>(Map.of(BookingRule.SEATS_AT_A_TIME_MAX, 1_000, BookingRule.OPEN_RESERVATIONS_MAX, 1_000)));

    /** The commands that {@link #open} applies. */
    static final List<LibraryCommand> SETUP = List.of(
            new LibraryCommand.Register("S1", "Ann", "hash", Role.STUDENT),
            new LibraryCommand.Register("S2", "Ben", "hash", Role.STUDENT),
            new LibraryCommand.AddSeat("Main", "Silent", true, false, false),
            new LibraryCommand.AddSeat("Main", "Silent", false, false, false));

    public final LibraryState state;
    public final List<LibraryEvent> events = new ArrayList<>();
    final List<RecordedCommand> commands = new ArrayList<>();
    private final TreeMap<ReservationId, Reservation> pastReservations = new TreeMap<>();
    private final LibraryRules correctRules;
    private final Rules rules;
    private Consumer<LibraryEvent> listener = event -> {};
    private Consumer<OutboxEntry> entryListener = entry -> {};
    private Instant now = MORNING;

    public Library(Policy policy) {
        this(policy, Level.NEWEST);
    }

    public Library(Policy policy, Level level) {
        this(policy, level, rules -> rules::decide);
    }

    /**
     * Creates a library with deliberately faulty rules.
     *
     * @param defect wraps the correct rules to inject the fault
     */
    public Library(Policy policy, Level level, Function<LibraryRules, Rules> defect) {
        this.state = new LibraryState(policy);
        state.restore(level);
        this.correctRules = new LibraryRules(policy, id -> Optional.ofNullable(pastReservations.get(id)));
        this.rules = defect.apply(correctRules);
    }

    /** Creates a library from an existing state, whose policy may differ from the policy of the rules. */
    public Library(LibraryState state, Policy policy) {
        this.state = state;
        this.correctRules = new LibraryRules(policy, id -> Optional.ofNullable(pastReservations.get(id)));
        this.rules = correctRules::decide;
    }

    /** Returns a new library with the same records, as after a restart. */
    public Library restarted(Policy policy) {
        var restarted = new Library(policy, state.level());
        copyRecordsTo(restarted);
        restarted.state.restore(state.lastIds());
        restarted.state.restore(state.retention());
        restarted.state.restore(state.upgradeHold());
        restarted.state.recordOutageEnd(state.outageEnd());
        restarted.state.restoreLastReservationBelowLevelThree(state.lastReservationBelowLevelThree());
        state.messages().progress().ifPresent(restarted.state.messages()::restore);
        state.messages().all().forEach(restarted.state.messages()::restore);
        state.messages().announcements().forEach(restarted.state.messages()::restore);
        restarted.state.messages().restore(state.messages().webhooks());
        return restarted;
    }

    public void copyRecordsTo(Library other) {
        other.now = now;
        other.pastReservations.putAll(pastReservations);
        state.users().forEach(other.state::restore);
        state.seats().forEach(other.state::restore);
        liveReservations().forEach(other.state::restore);
        waitlist().forEach(other.state::restore);
        state.rules().all().forEach(other.state::restore);
        state.calendars().all().forEach(other.state::restore);
        state.places().details().all().forEach(other.state::restore);
        state.loans().all().forEach(other.state::restore);
        state.draws().all().forEach(other.state::restore);
        state.customTexts().forEach(other.state::restore);
        state.cluster().ifPresent(other.state::restore);
    }

    /** Returns a library with two seats and two students. */
    public static Library open() {
        return open(Policy.DEFAULT);
    }

    public static Library open(Policy policy) {
        return openAt(Level.NEWEST, policy);
    }

    /** Returns a library like {@link #open()} at the given level, such as that of an upgrade in progress. */
    public static Library openAt(Level level) {
        return openAt(level, Policy.DEFAULT);
    }

    private static Library openAt(Level level, Policy policy) {
        var library = new Library(policy, level);
        SETUP.forEach(library::does);
        return library;
    }

    /** Adds {@link #MANY_SEATS} to the library's rules. */
    public void allowManySeats() {
        does(BookingSettings.withStoredRules(state, MANY_SEATS));
    }

    public Outcome does(LibraryCommand command) {
        return does(STAFF, command);
    }

    public Outcome does(Actor actor, LibraryCommand command) {
        commands.add(new RecordedCommand(now, actor, command));
        state.evict(now).forEach(over -> pastReservations.put(over.id(), over));
        Decision applied = correctRules.apply(
                state,
                correctRules.withRights(state, actor, now, command),
                now,
                command,
                rules.decide(state, actor, now, command),
                this::apply);
        entryListener.accept(new OutboxEntry(new LogPosition(1, commands.size()), now, actor, applied.events()));
        return applied.outcome();
    }

    public ChangeListPreview previews(Actor actor, List<ChangeReservations.Change> changes) {
        return correctRules.preview(state, actor, now, new ChangeReservations(changes));
    }

    private void apply(LibraryEvent event) {
        events.add(event);
        listener.accept(event);
        state.apply(event);
        reservationOf(event)
                .filter(reservation -> !reservation.status().occupiesSeat())
                .ifPresent(over -> pastReservations.put(over.id(), over));
        if (event instanceof LibraryEvent.HistoryDropped(List<Reservation> dropped, int next)) {
            dropped.forEach(each -> pastReservations.remove(each.id()));
        } else if (event instanceof NameRetentionEvent.NamesDropped dropped) {
            dropped.reservations().forEach(pastReservations::remove);
        } else if (event instanceof LibraryEvent.Changed changed
                && changed.after().isEmpty()
                && changed.record() instanceof Reservation gone) {
            pastReservations.remove(gone.id());
        } else if (event instanceof LibraryEvent.Changed changed && changed.cause() == Cause.USER_ERASED) {
            int erased = changed.record().number();
            pastReservations.replaceAll(
                    (id, each) -> each.user().value() == erased ? each.withoutPersonalInput() : each);
        }
    }

    /** Returns a change that puts a seat into maintenance or takes it out. */
    public static SeatChange maintenance(boolean closed) {
        return SeatChange.builder().maintenance(closed).build();
    }

    /** Sets a listener that receives each command's events after they were applied, even if there are none. */
    public void setEntryListener(Consumer<OutboxEntry> next) {
        entryListener = next;
    }

    /** Sets a listener that receives each event before it is applied. */
    public void setListener(Consumer<LibraryEvent> next) {
        listener = next;
    }

    /** Returns all live and past reservations, sorted by id. */
    public List<Reservation> reservations() {
        return Stream.concat(liveReservations().stream(), pastReservations.values().stream())
                .sorted(Comparator.comparing(Reservation::id))
                .toList();
    }

    private List<Reservation> liveReservations() {
        // A completed reservation may outlive its account.
        return IntStream.rangeClosed(
                        Reservation.ANONYMOUS_USER.value(), state.lastIds().user())
                .boxed()
                .flatMap(user -> state.reservationsOf(new UserId(user)).stream())
                .toList();
    }

    /** Returns all waitlist entries, sorted by id. */
    public List<WaitlistEntry> waitlist() {
        return state.users().stream()
                .flatMap(user -> state.waitlistOf(user.id()).stream())
                .sorted(Comparator.comparing(WaitlistEntry::id))
                .toList();
    }

    public static Optional<Reservation> reservationOf(LibraryEvent event) {
        return event.recordChange()
                .map(LibraryEvent.Changed::record)
                .filter(Reservation.class::isInstance)
                .map(Reservation.class::cast);
    }

    public Instant now() {
        return now;
    }

    public void later(Duration duration) {
        now = now.plus(duration);
    }

    /** Lets time pass while the cluster is down. */
    public void outage(Duration duration) {
        later(duration);
        state.recordOutageEnd(now);
    }

    public void waitUntil(Instant moment) {
        now = moment;
    }

    public Outcome reserve(int user, int seat, Slot slot) {
        return does(new LibraryCommand.Reserve(new UserId(user), new SeatId(seat), slot));
    }

    /** Reserves a seat and returns the reservation. Fails if the request is refused. */
    public Reservation reserved(int user, int seat, Slot slot) {
        return ((Outcome.Reserved) reserve(user, seat, slot)).reservation();
    }

    /** Joins the waitlist for a seat and returns the entry. Fails if the request is refused. */
    public WaitlistEntry waits(int user, int seat) {
        return joinWaitlist(
                new LibraryCommand.JoinWaitlist(new UserId(user), Optional.of(new SeatId(seat)), "", Optional.empty()));
    }

    public WaitlistEntry waits(int user, String branch) {
        return joinWaitlist(
                new LibraryCommand.JoinWaitlist(new UserId(user), Optional.empty(), branch, Optional.empty()));
    }

    public WaitlistEntry waits(int user, int seat, Instant desired) {
        return joinWaitlist(new LibraryCommand.JoinWaitlist(
                new UserId(user), Optional.of(new SeatId(seat)), "", Optional.of(desired)));
    }

    private WaitlistEntry joinWaitlist(LibraryCommand.JoinWaitlist command) {
        return ((Outcome.WaitlistJoined) does(command)).entry();
    }

    public Outcome checkIn(Reservation reservation) {
        return does(new LibraryCommand.CheckIn(reservation.id()));
    }

    public Outcome cancel(Reservation reservation) {
        return does(new LibraryCommand.Cancel(reservation.id()));
    }

    /** Returns the reservation as it is stored after staff have cancelled it now. */
    public Reservation asCancelled(Reservation reservation) {
        var givenBack = new Stay(Optional.empty(), Optional.of(now), Optional.empty(), false);
        return reservation
                .with(Reservation.Status.CANCELLED)
                .with(reservation.details().with(givenBack));
    }

    public Outcome tick() {
        return does(Actor.SYSTEM, new LibraryCommand.Tick());
    }

    public Optional<Reservation.Status> status(Reservation reservation) {
        return state.reservation(reservation.id())
                .or(() -> Optional.ofNullable(pastReservations.get(reservation.id())))
                .map(Reservation::status);
    }

    /** Returns the waitlist entries that were notified of a free seat, in order of notification. */
    public List<WaitlistId> notifiedEntries() {
        return events.stream()
                .filter(LibraryEvent.WaiterNotified.class::isInstance)
                .map(event -> ((LibraryEvent.WaiterNotified) event).entry().id())
                .toList();
    }

    /** Returns the reservation that occupies the seat at the given moment. */
    public static Optional<Reservation> reservationAt(LibraryState state, SeatId seat, Instant moment) {
        return state.findOverlapping(seat, new Slot(moment, moment.plus(1, ChronoUnit.MICROS)));
    }

    public static Actor student(int user) {
        return new Actor(new UserId(user), Role.STUDENT, "student " + user);
    }

    /** Returns the slot between two offsets in hours from {@link #MORNING}. */
    public static Slot hours(int from, int to) {
        return new Slot(MORNING.plus(Duration.ofHours(from)), MORNING.plus(Duration.ofHours(to)));
    }

    public static Slot minutes(int from, int to) {
        return new Slot(MORNING.plus(Duration.ofMinutes(from)), MORNING.plus(Duration.ofMinutes(to)));
    }

    public static Instant hour(int hour) {
        return MORNING.plus(Duration.ofHours(hour));
    }
}
