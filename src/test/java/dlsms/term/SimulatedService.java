package dlsms.term;

import dlsms.core.codec.OutboxEntry;
import dlsms.core.model.Actor;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Outcome;
import dlsms.core.model.Policy;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.command.ChangeReservations;
import dlsms.core.model.command.DrawCommand;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.PresenceCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Passage;
import dlsms.core.model.value.Proof;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.UserId;
import dlsms.core.notification.PersonalNotices;
import dlsms.core.rules.Library;
import dlsms.core.rules.LibraryRules;
import dlsms.core.rules.presence.DoorAccess;
import dlsms.core.statemachine.OutageDetector;
import dlsms.engine.raft.LogPosition;
import dlsms.term.judge.Judge;
import dlsms.term.judge.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The system as people meet it: the real rules and state, with simulated time and outages, and without Raft. */
final class SimulatedService {

    /** The answer to every request during an outage. */
    private static final Outcome UNAVAILABLE = Refusal.limitReached("outage", 0);

    private final Library library;
    private final LibraryRules dryRunRules = new LibraryRules(Policy.DEFAULT);
    private final SeededRandom random;
    private final Consumer<Step> observer;
    private final ReservationLists reservations;
    private Instant due = Instant.MAX;
    private Instant downUntil = Instant.EPOCH;
    private Instant lastCommandTime = Instant.EPOCH;
    private long index;
    private Optional<Judge> judge = Optional.empty();

    SimulatedService(TermSpec spec, Instant begin, Consumer<Step> observer) {
        this.library = new Library(Policy.DEFAULT, spec.level(), spec.defect()::injectInto);
        this.random = new SeededRandom(spec.seed(), "draws", 0);
        this.observer = observer;
        this.reservations = new ReservationLists(library.state);
        library.waitUntil(begin);
    }

    /** Lets the judge look at the times that it asks for, even if no command runs then. */
    void showTimeTo(Judge watching) {
        judge = Optional.of(watching);
    }

    LibraryState state() {
        return library.state;
    }

    ReservationLists reservations() {
        return reservations;
    }

    Instant now() {
        return library.now();
    }

    boolean isDown() {
        return now().isBefore(downUntil);
    }

    void failFor(Duration time) {
        downUntil = Collections.max(List.of(downUntil, now().plus(time)));
    }

    /** Lets time pass. Like a leader, the service acts on each deadline and draw when it is due. */
    void advanceTo(Instant moment) {
        while (!due.isAfter(moment) || !nextCheckTime().isAfter(moment)) {
            Instant next = Collections.max(List.of(Collections.min(List.of(due, nextCheckTime())), downUntil, now()));
            if (next.isAfter(moment)) {
                break;
            }
            library.waitUntil(next);
            if (due.isAfter(next)) {
                judge.orElseThrow().observeTime(next);
            } else {
                actOnWhatIsDue();
            }
        }
        if (moment.isAfter(now())) {
            library.waitUntil(moment);
        }
    }

    private Instant nextCheckTime() {
        return judge.isPresent() ? judge.get().nextCheckTime() : Instant.MAX;
    }

    private void actOnWhatIsDue() {
        Step step = apply(
                Actor.SYSTEM,
                state().draws().isDue(now()) ? new DrawCommand.ServeDraw(random.seed()) : new LibraryCommand.Tick());
        if (step.events().isEmpty()) {
            throw new IllegalStateException("what is due at " + due + " stays due");
        }
    }

    /** Sends a command, which takes a second. Commands of a higher level are refused, as by a node. */
    Outcome send(Actor actor, LibraryCommand command) {
        advanceTo(now().plusSeconds(1));
        return isDown() || !state().level().supports(command.requiredLevel())
                ? UNAVAILABLE
                : apply(actor, command).outcome();
    }

    Outcome send(LibraryCommand byStaff) {
        return send(Library.STAFF, byStaff);
    }

    /** Previews a list of changes, and then sends it with the preview's token. */
    void sendPreviewed(Actor actor, List<ChangeReservations.Change> changes) {
        if (!changes.isEmpty()) {
            send(
                    actor,
                    new ChangeReservations(
                            changes, library.previews(actor, changes).token()));
        }
    }

    /** Returns the missed reservations, oldest first. */
    List<Reservation> noShows() {
        return library.reservations().stream()
                .filter(each -> each.status() == Reservation.Status.NO_SHOW)
                .toList();
    }

    /** Returns the newest of a user's reservations that have left the state. */
    List<Reservation> pastReservationsOf(UserId user, int max) {
        return library.reservations().reversed().stream()
                .filter(each -> each.user().equals(user)
                        && state().reservation(each.id()).isEmpty())
                .limit(max)
                .toList();
    }

    /** Applies a command of the leader's own, which takes no time. */
    void propose(LibraryCommand command) {
        apply(Actor.SYSTEM, command);
    }

    private Step apply(Actor actor, LibraryCommand command) {
        Duration gapMax = OutageDetector.DEFAULT.gapMax();
        if (lastCommandTime.isBefore(downUntil)
                && state().availabilityNeededSince()
                        .filter(since -> now().isAfter(since.plus(gapMax)))
                        .isPresent()) {
            state().recordOutageEnd(now());
        }
        lastCommandTime = now();
        judge.ifPresent(each -> each.observeBefore(command, now()));
        Outcome outcome = library.does(actor, command);
        List<LibraryEvent> events = List.copyOf(library.events);
        library.events.clear();
        events.forEach(event -> event.recordChange().ifPresent(reservations::update));
        Instant deadline = state().nextDeadline().orElse(Instant.MAX);
        due = state().draws().nextDueTime().filter(deadline::isAfter).orElse(deadline);
        var entry = new OutboxEntry(new LogPosition(1, ++index), now(), actor, events);
        var step = new Step(now(), actor, command, outcome, events, PersonalNotices.forMessages(entry));
        observer.accept(step);
        return step;
    }

    Outcome dryRun(UserId user, LibraryCommand command) {
        return dryRunRules
                .decide(state(), new Actor(user, Role.STUDENT, ""), now(), command)
                .outcome();
    }

    void reportPassage(UserId user, Passage passage) {
        send(new PresenceCommand.PassGate(user, passage, reservations.concernedByArrival(user, passage.time())));
    }

    /** Holds a card to a room's lock, and returns whether it opens. */
    boolean opensDoor(Person person, SeatId room) {
        DoorAccess access =
                DoorAccess.of(state(), state().schedule(room).orElseThrow(), state().user(person.id()), now());
        return !isDown()
                && access.reason().grantsAccess()
                && access.toCheckIn().stream()
                        .allMatch(due -> send(person.actor(), new LibraryCommand.CheckIn(due, Optional.of(Proof.GATE)))
                                instanceof Outcome.CheckedIn);
    }
}
