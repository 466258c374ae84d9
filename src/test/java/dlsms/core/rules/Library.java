package dlsms.core.rules;

import dlsms.core.seat.Actor;
import dlsms.core.seat.Cause;
import dlsms.core.seat.NamesEvent;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Policy;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.Stay;
import dlsms.core.seat.WaitlistEntry;
import dlsms.core.seat.command.SeatChange;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.Behaviour;
import dlsms.core.seat.value.Level;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.Role;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import dlsms.core.seat.value.WaitlistId;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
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

    /** The signature of {@link SeatRules#decide}, so that tests can substitute deliberately faulty rules. */
    public interface Rules {
        Decision decide(SeatState state, Actor actor, Instant now, SeatCommand command);
    }

    /** A command that the library has processed, with its time and actor. */
    record Asked(Instant time, Actor actor, SeatCommand command) {}

    public static final Instant MORNING = Instant.parse("2026-03-02T08:00:00Z");
    public static final Actor STAFF = new Actor(new UserId(0), Role.STAFF, "staff");

    /** The commands that {@link #open} applies. */
    static final List<SeatCommand> SETUP = List.of(
            new SeatCommand.Register("S1", "Ann", "hash", Role.STUDENT),
            new SeatCommand.Register("S2", "Ben", "hash", Role.STUDENT),
            new SeatCommand.AddSeat("Main", "Silent", true, false, false),
            new SeatCommand.AddSeat("Main", "Silent", false, false, false));

    public final SeatState state;
    public final List<SeatEvent> events = new ArrayList<>();
    final List<Asked> asked = new ArrayList<>();
    private final TreeMap<ReservationId, Reservation> past = new TreeMap<>();
    private final SeatRules correct;
    private final Rules rules;
    private Consumer<SeatEvent> watcher = event -> {};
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
    public Library(Policy policy, Level level, Function<SeatRules, Rules> defect) {
        this.state = new SeatState(policy);
        state.restore(level);
        this.correct = new SeatRules(policy, id -> Optional.ofNullable(past.get(id)));
        this.rules = defect.apply(correct);
    }

    /** Creates a library from an existing state, whose policy may differ from the policy of the rules. */
    public Library(SeatState state, Policy policy) {
        this.state = state;
        this.correct = new SeatRules(policy, id -> Optional.ofNullable(past.get(id)));
        this.rules = correct::decide;
    }

    /** Returns a new library with the same records, as after a restart. */
    public Library restarted(Policy policy) {
        var restarted = new Library(policy, state.level());
        copyRecordsTo(restarted);
        restarted.state.restore(state.lastIds());
        restarted.state.restore(state.retention());
        restarted.state.restore(state.upgradeHold());
        restarted.state.outageEnded(state.outageEnd());
        restarted.state.restoreLastReservationBelowLevelThree(state.lastReservationBelowLevelThree());
        state.messages().progress().ifPresent(restarted.state.messages()::restore);
        state.messages().all().forEach(restarted.state.messages()::restore);
        state.messages().announcements().forEach(restarted.state.messages()::restore);
        restarted.state.messages().restore(state.messages().webhooks());
        return restarted;
    }

    public void copyRecordsTo(Library other) {
        other.now = now;
        other.past.putAll(past);
        state.users().forEach(other.state::restore);
        state.seats().forEach(other.state::restore);
        live().forEach(other.state::restore);
        waitlist().forEach(other.state::restore);
        state.rules().all().forEach(other.state::restore);
        state.calendars().all().forEach(other.state::restore);
        state.places().details().all().forEach(other.state::restore);
        state.loans().all().forEach(other.state::restore);
        state.draws().all().forEach(other.state::restore);
        state.ownTexts().forEach(other.state::restore);
        state.cluster().ifPresent(other.state::restore);
    }

    /** Returns a library with two seats and two students. */
    public static Library open() {
        return open(Policy.DEFAULT);
    }

    public static Library open(Policy policy) {
        return openAt(Level.NEWEST, policy);
    }

    /** Returns a library like {@link #open()} that follows the rules of an older level. */
    public static Library openAt(Level level) {
        return openAt(level, Policy.DEFAULT);
    }

    public static Library openAt(Level level, Policy policy) {
        var library = new Library(policy, level);
        SETUP.forEach(library::does);
        return library;
    }

    public Outcome does(SeatCommand command) {
        return does(STAFF, command);
    }

    public Outcome does(Actor actor, SeatCommand command) {
        asked.add(new Asked(now, actor, command));
        state.forget(now).forEach(over -> past.put(over.id(), over));
        return correct.apply(state, now, command, rules.decide(state, actor, now, command), this::apply)
                .outcome();
    }

    private void apply(SeatEvent event) {
        events.add(event);
        watcher.accept(event);
        state.apply(event);
        reservationOf(event)
                .filter(reservation -> !reservation.status().blocks())
                .ifPresent(over -> past.put(over.id(), over));
        if (event instanceof SeatEvent.HistoryDropped(List<Reservation> dropped, int next)) {
            dropped.forEach(each -> past.remove(each.id()));
        } else if (event instanceof NamesEvent.NamesDropped dropped) {
            dropped.reservations().forEach(past::remove);
        } else if (event instanceof SeatEvent.Changed changed
                && changed.after().isEmpty()
                && changed.record() instanceof Reservation gone) {
            past.remove(gone.id());
        } else if (event instanceof SeatEvent.Changed changed && changed.cause() == Cause.USER_ERASED) {
            int erased = changed.record().number();
            past.replaceAll((id, each) -> each.user().value() == erased ? each.withoutRoomAnswer() : each);
        }
    }

    /** Returns a change that puts a seat into maintenance or takes it out. */
    public static SeatChange closed(boolean closed) {
        return SeatChange.builder().maintenance(closed).build();
    }

    /** Sets a listener that receives each event before it is applied. */
    public void watch(Consumer<SeatEvent> next) {
        watcher = next;
    }

    /** Returns all live and past reservations, sorted by id. */
    public List<Reservation> reservations() {
        return Stream.concat(live().stream(), past.values().stream())
                .sorted(Comparator.comparing(Reservation::id))
                .toList();
    }

    private List<Reservation> live() {
        // A completed reservation may outlive its account.
        return IntStream.rangeClosed(
                        Reservation.NAMELESS.value(), state.lastIds().user())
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

    public static Optional<Reservation> reservationOf(SeatEvent event) {
        return event.changed()
                .map(SeatEvent.Changed::record)
                .filter(Reservation.class::isInstance)
                .map(Reservation.class::cast);
    }

    public Instant now() {
        return now;
    }

    public void later(Duration duration) {
        now = now.plus(duration);
    }

    /** Lets time pass while the cluster is down. Nodes detect that from level 3 on. */
    public void outage(Duration duration) {
        later(duration);
        if (state.has(Behaviour.FAIR_DEADLINES)) {
            state.outageEnded(now);
        }
    }

    public void waitUntil(Instant moment) {
        now = moment;
    }

    public Outcome reserve(int user, int seat, Slot slot) {
        return does(new SeatCommand.Reserve(new UserId(user), new SeatId(seat), slot));
    }

    /** Reserves a seat and returns the reservation. Fails if the request is refused. */
    public Reservation reserved(int user, int seat, Slot slot) {
        return ((Outcome.Reserved) reserve(user, seat, slot)).reservation();
    }

    /** Joins the waitlist for a seat and returns the entry. Fails if the request is refused. */
    public WaitlistEntry waits(int user, int seat) {
        return joined(
                new SeatCommand.JoinWaitlist(new UserId(user), Optional.of(new SeatId(seat)), "", Optional.empty()));
    }

    public WaitlistEntry waits(int user, String branch) {
        return joined(new SeatCommand.JoinWaitlist(new UserId(user), Optional.empty(), branch, Optional.empty()));
    }

    public WaitlistEntry waits(int user, int seat, Instant desired) {
        return joined(new SeatCommand.JoinWaitlist(
                new UserId(user), Optional.of(new SeatId(seat)), "", Optional.of(desired)));
    }

    private WaitlistEntry joined(SeatCommand.JoinWaitlist command) {
        return ((Outcome.WaitlistJoined) does(command)).entry();
    }

    public Outcome checkIn(Reservation reservation) {
        return does(new SeatCommand.CheckIn(reservation.id()));
    }

    public Outcome cancel(Reservation reservation) {
        return does(new SeatCommand.Cancel(reservation.id()));
    }

    /** Raises an older level to the newest, as at the end of an upgrade. */
    public void upgrade() {
        if (state.level() == Level.NEWEST) {
            throw new IllegalStateException("the library already has the newest level");
        }
        does(Actor.SYSTEM, new SeatCommand.RaiseLevel(Level.NEWEST, 0));
    }

    /** Returns the reservation as it is stored after staff have cancelled it now. */
    public Reservation asCancelled(Reservation reservation) {
        var givenBack = new Stay(Optional.empty(), Optional.of(now), Optional.empty(), false);
        return reservation
                .with(Reservation.Status.CANCELLED)
                .with(reservation.details().with(givenBack));
    }

    public Outcome tick() {
        return does(Actor.SYSTEM, new SeatCommand.Tick());
    }

    public Optional<Reservation.Status> status(Reservation reservation) {
        return state.reservation(reservation.id())
                .or(() -> Optional.ofNullable(past.get(reservation.id())))
                .map(Reservation::status);
    }

    /** Returns the waitlist entries that were notified of a free seat, in order of notification. */
    public List<WaitlistId> told() {
        return events.stream()
                .filter(SeatEvent.WaiterNotified.class::isInstance)
                .map(event -> ((SeatEvent.WaiterNotified) event).entry().id())
                .toList();
    }

    /** Returns the reservation that occupies the seat at the given moment. */
    public static Optional<Reservation> holding(SeatState state, SeatId seat, Instant moment) {
        return state.overlapping(seat, new Slot(moment, moment.plus(1, ChronoUnit.MICROS)));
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
