package dlsms.core.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.codec.CommandCodec;
import dlsms.core.codec.EventCodec;
import dlsms.core.codec.OutcomeCodec;
import dlsms.core.codec.Request;
import dlsms.core.model.Actor;
import dlsms.core.model.BookingRule;
import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Outcome;
import dlsms.core.model.Policy;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.User;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.accounts.UserRules;
import dlsms.core.rules.context.Decision;
import dlsms.core.rules.context.RuleContext;
import dlsms.core.rules.waitlist.OfferChecks;
import dlsms.core.rules.waitlist.OfferRules;
import dlsms.engine.raft.LogPosition;
import dlsms.wire.command.EventsRecord;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** The invariants of the rules. {@link LibraryProperties} checks them against correct and deliberately faulty rules. */
public final class RuleInvariants {

    private static final Set<Refusal> LIMIT_REFUSALS = EnumSet.of(
            Refusal.HAS_SEAT_THEN,
            Refusal.TOO_MANY_OPEN,
            Refusal.GAP_TOO_SHORT,
            Refusal.DAY_TOO_LONG,
            Refusal.DAY_HAS_ENOUGH,
            Refusal.WEEK_TOO_LONG,
            Refusal.WEEK_HAS_ENOUGH,
            Refusal.MONTH_TOO_LONG,
            Refusal.MONTH_HAS_ENOUGH,
            Refusal.TERM_TOO_LONG,
            Refusal.TERM_HAS_ENOUGH);

    private RuleInvariants() {}

    /** Checks, from the events, that two reservations never hold the same seat at the same time. */
    static void noSeatIsHeldTwice(List<Step> steps, Function<LibraryRules, Library.Rules> defect) {
        var library = libraryWith(Limits.forProperties(), defect);
        var holders = new TreeMap<ReservationId, Reservation>();
        library.setListener(event -> {
            if (event instanceof LibraryEvent.Changed(var cause, var before, var after)
                    && before.isEmpty()
                    && after.orElseThrow() instanceof Reservation given
                    && given.status().occupiesSeat()) {
                assertThat(holders.values())
                        .noneMatch(other -> other.seat().equals(given.seat())
                                && other.slot().overlaps(given.slot()));
            }
            Library.reservationOf(event).ifPresent(changed -> {
                if (changed.status().occupiesSeat()) {
                    holders.put(changed.id(), changed);
                } else {
                    holders.remove(changed.id());
                }
            });
        });
        steps.forEach(step -> run(library, step));
    }

    /** Checks that two nodes that apply the same commands have the same answers, events and state. */
    static void sameCommandsProduceTheSameState(List<Step> steps, Function<LibraryRules, Library.Rules> defect) {
        var one = libraryWith(Limits.forProperties(), defect);
        var other = libraryWith(Limits.forProperties(), defect);
        for (Step step : steps) {
            assertThat(run(one, step)).isEqualTo(run(other, step));
            assertThat(one.state.hash()).isEqualTo(other.state.hash());
        }
        assertThat(one.events).isEqualTo(other.events);
    }

    /** Checks that a node restarted halfway behaves like one that kept running. */
    static void aRestartChangesNothing(List<Step> steps, UnaryOperator<Library> restart) {
        var running = libraryWith(Limits.forProperties(), rules -> rules::decide);
        int middle = steps.size() / 2;
        steps.subList(0, middle).forEach(step -> run(running, step));
        Library restarted = restart.apply(running);
        assertThat(restarted.state.hash()).isEqualTo(running.state.hash());
        for (Step step : steps.subList(middle, steps.size())) {
            assertThat(run(restarted, step)).isEqualTo(run(running, step));
            assertThat(restarted.state.hash()).isEqualTo(running.state.hash());
            assertThat(restarted.state.nextDeadline()).isEqualTo(running.state.nextDeadline());
        }
    }

    /** Checks that a library that evicts old reservations from memory answers like one that keeps them all. */
    static void evictionFromMemoryChangesNoAnswer(List<Step> steps, LibraryState forgetful) {
        forgetful.restore(Level.OLDEST);
        var forgets = new Library(forgetful, Limits.evicting(0));
        var remembers = libraryWith(Limits.evicting(0), rules -> rules::decide);
        applySetup(forgets::does);
        steps.forEach(step -> assertThat(run(forgets, step)).isEqualTo(run(remembers, step)));
        assertThat(forgets.reservations()).isEqualTo(remembers.reservations());
    }

    /** Checks that commands, outcomes and changed records are unchanged by encoding and decoding. */
    static void commandsAndResultsSurviveAnEncodingRoundTrip(List<Step> steps) {
        Library library = libraryWith(Limits.forProperties(), rules -> rules::decide);
        for (Step step : steps) {
            step.waitIn(library);
            var request = new Request("", step.toActor(), step.command(library.now(), library.state.lastIds()));
            if (step.seat() != 0) { // The log encodes an absent seat as seat 0.
                assertThat(CommandCodec.decode(CommandCodec.encode(request))).isEqualTo(request);
            }
            Outcome outcome = library.does(request.actor(), request.command());
            if (!(outcome instanceof Outcome.Registered)) { // The password hash of a new user is never encoded.
                assertThat(OutcomeCodec.decode(OutcomeCodec.encode(outcome).build()))
                        .isEqualTo(outcome);
            }
        }
        List<LibraryEvent> changes = library.events.stream()
                .filter(LibraryEvent.Changed.class::isInstance)
                .toList();
        EventsRecord encoded = EventCodec.encode(new LogPosition(1, 1), 0, Actor.SYSTEM, changes);
        assertThat(records(EventCodec.decode(encoded).events())).isEqualTo(records(changes));
    }

    /**
     * Returns the causes and records of the events. User records are omitted, because the outbox strips their secrets.
     */
    private static List<Object> records(List<LibraryEvent> events) {
        return events.stream()
                .flatMap(event -> event.recordChange().stream())
                .<Object>map(
                        each -> each.record() instanceof User ? each.cause() : List.of(each.cause(), each.record()))
                .toList();
    }

    /** Checks that each tick processes all due work or reaches its limit, so repeated ticks always finish. */
    static void tickProcessesDueWorkUpToItsLimit(List<Step> steps, Function<LibraryRules, Library.Rules> defect) {
        int max = Limits.forProperties().duePerTickMax();
        var library = libraryWith(Limits.forProperties(), defect);
        for (Step step : steps) {
            run(library, step);
            int before = library.events.size();
            library.tick();
            List<LibraryEvent.Changed> changes = library.events.stream()
                    .skip(before)
                    .flatMap(event -> event.recordChange().stream())
                    .toList();
            long done = changes.stream()
                    .filter(changed -> changed.record() instanceof Reservation
                            || changed.cause() == Cause.OFFER_OVER
                            || changed.cause() == Cause.OFFER_PASSED_ON
                            || changed.cause() == Cause.OFFER_ADJUSTED
                            || changed.cause() == Cause.MESSAGE_DELAYED
                            || changed.cause() == Cause.OFFER_EXTENDED)
                    .map(changed -> List.of(
                            changed.record().getClass(), changed.record().number()))
                    .distinct()
                    .count();
            boolean moreIsDue = library.state
                    .nextDeadline()
                    .filter(due -> !due.isAfter(library.now()))
                    .isPresent();
            // A stay that the tick has continued in the next reservation may be over too. The next tick ends it.
            boolean hasContinued = changes.stream()
                    .anyMatch(changed -> changed.cause() == Cause.CHECKED_IN
                            && changed.record() instanceof Reservation next
                            && !next.slot().end().isAfter(library.now()));
            // Seats have limits of their own, and a tick changes each of them only once.
            boolean hasChangedSeat = changes.stream().anyMatch(changed -> changed.record() instanceof Seat);
            boolean mayLeaveWork = hasContinued || hasChangedSeat || countWaitlistTimers(changes) >= max;
            assertThat(done).isBetween(moreIsDue && !mayLeaveWork ? max : 0L, (long) max);
        }
    }

    /** The waitlist's timers have a limit of their own. */
    private static long countWaitlistTimers(List<LibraryEvent.Changed> changes) {
        var causes = Set.of(Cause.WAIT_EXPIRED, Cause.WAIT_RESUMED, Cause.WAITER_SKIPPED, Cause.TURN_ENDED);
        return changes.stream()
                .filter(changed -> causes.contains(changed.cause()))
                .map(changed -> changed.record().number())
                .distinct()
                .count();
    }

    /** Checks that a freed seat is offered to a waiting user, unless it is closed or offered to someone else. */
    static void freedSeatIsOfferedToAWaitingUser(List<Step> steps, Function<LibraryRules, Library.Rules> defect) {
        var library = libraryWith(Limits.forProperties(), defect);
        for (Step step : steps) {
            int before = library.events.size();
            run(library, step);
            List<LibraryEvent> events = library.events.subList(before, library.events.size()).stream()
                    .toList();
            // Closing a seat or a day makes no offers.
            if (step.kind() != Step.Kind.SET_OPENING_HOURS && step.kind() != Step.Kind.CHANGE_SEAT) {
                events.forEach(event -> event.recordChange()
                        .flatMap(changed -> releasedPart(changed, library))
                        .filter(given -> isAvailable(library, given) && !wasOffered(events, given.seat()))
                        .ifPresent(given -> assertThat(library.waitlist())
                                .as("%s fell free at %s", given, library.now())
                                .noneMatch(entry ->
                                        waitsFor(library, entry, given) && !affectsUser(events, entry.user()))));
            }
        }
    }

    /** Returns the remaining time of a reservation that the event has ended early. */
    private static Optional<Reservation> releasedPart(LibraryEvent.Changed changed, Library library) {
        boolean frees = Set.of(
                        Cause.CANCELLED,
                        Cause.NO_SHOW,
                        Cause.STAYED_AWAY,
                        Cause.CHECK_IN_IMPOSSIBLE,
                        Cause.ENDED,
                        Cause.NOT_CONFIRMED,
                        Cause.NOT_APPROVED,
                        Cause.APPROVAL_REFUSED)
                .contains(changed.cause());
        return changed.before()
                .filter(before -> frees && before instanceof Reservation)
                .map(Reservation.class::cast)
                .map(given -> given.withSlot(new Slot(
                        given.slot().start().isBefore(library.now())
                                ? library.now()
                                : given.slot().start(),
                        given.slot().end())))
                .filter(given -> given.slot().start().isBefore(given.slot().end()));
    }

    private static boolean isAvailable(Library library, Reservation given) {
        return library.state
                        .schedule(given.seat())
                        .filter(seat ->
                                !seat.isTaken(given.slot()) && !seat.seat().isClosed(given.slot()))
                        .filter(seat -> library.state
                                .calendars()
                                .at(seat.seat())
                                .isOpen(given.slot().start(), given.slot().end()))
                        .isPresent()
                && library.state
                        .waitlist()
                        .exclusivelyOfferedSlots(given.seat())
                        .noneMatch(given.slot()::overlaps);
    }

    private static boolean wasOffered(List<LibraryEvent> events, SeatId seat) {
        return events.stream()
                .anyMatch(event -> event instanceof LibraryEvent.WaiterNotified told
                        && told.seat().equals(seat));
    }

    private static boolean waitsFor(Library library, WaitlistEntry entry, Reservation given) {
        Seat seat = library.state.seat(given.seat()).orElseThrow();
        return entry.notified().isEmpty()
                && !entry.user().equals(given.user())
                && entry.seat().map(given.seat()::equals).orElse(entry.branch().equals(seat.branch()))
                && (entry.area().isEmpty() || entry.area().equals(seat.area()))
                && entry.end().isEmpty()
                && entry.desired().stream().allMatch(given.slot()::contains)
                && UserRules.mayReserve(library.state.user(entry.user()).orElseThrow(), library.now())
                && OfferRules.passesGroupAndAdvanceRules(
                        new RuleContext(library.state, Actor.SYSTEM, library.now()).asUser(entry.user()),
                        seat,
                        entry.desired().orElse(given.slot().start()))
                && OfferChecks.canAcceptOffer(
                        new RuleContext(library.state, Actor.SYSTEM, library.now()), seat, entry, given.slot());
    }

    /** Returns whether the step changed what the user can take. Offers are decided on the state before the step. */
    private static boolean affectsUser(List<LibraryEvent> events, UserId user) {
        return events.stream()
                .flatMap(event -> event.recordChange().stream())
                .anyMatch(changed -> changed.record() instanceof Reservation own
                                && (own.user().equals(user)
                                        || own.party().findGuest(user).isPresent())
                        || changed.record() instanceof WaitlistEntry entry
                                && entry.user().equals(user));
    }

    /** Checks that a user who is offered a seat for a period can reserve it without being refused by a limit. */
    static void offeredSeatCanBeTaken(List<Step> steps, Function<LibraryRules, Library.Rules> defect) {
        Library library = library(defect);
        library.does(new LibraryCommand.SetBookingRules(
                Scope.ALL,
                new TreeMap<>(Map.of(
                        BookingRule.HOLD_MINUTES,
                        15,
                        BookingRule.SEATS_AT_A_TIME_MAX,
                        1,
                        BookingRule.OPEN_RESERVATIONS_MAX,
                        2))));
        var rules = new LibraryRules(Limits.forProperties());
        for (Step step : steps) {
            int before = library.events.size();
            run(library, step);
            for (LibraryEvent event : library.events.subList(before, library.events.size())) {
                if (event instanceof LibraryEvent.WaiterNotified told
                        && told.entry().requestedPeriod().isPresent()
                        && told.entry().offer().isPresent()) {
                    User user = library.state.user(told.entry().user()).orElseThrow();
                    var take = new LibraryCommand.Reserve(
                            user.id(), told.seat(), told.entry().offer().get().slot());
                    Outcome outcome = rules.decide(library.state, Actor.of(user), library.now(), take)
                            .outcome();
                    assertThat(outcome)
                            .as("%s", told)
                            .matches(each ->
                                    !(each instanceof Outcome.Rejected no && LIMIT_REFUSALS.contains(no.refusal())));
                }
            }
        }
    }

    /** Returns a library with the correct rules, after the {@link #setup} commands. */
    public static Library library() {
        return library(rules -> rules::decide);
    }

    public static Library library(Function<LibraryRules, Library.Rules> defect) {
        var library = new Library(Limits.forProperties(), Level.NEWEST, defect);
        applySetup(library::does);
        return library;
    }

    /** Returns a fault that replaces the record changes of each decision. */
    public static Function<LibraryRules, Library.Rules> changing(UnaryOperator<LibraryEvent.Changed> change) {
        return rules -> (state, actor, now, command) -> {
            Decision right = rules.decide(state, actor, now, command);
            return new Decision(
                    right.outcome(),
                    right.events().stream()
                            .map(event -> event instanceof LibraryEvent.Changed changed ? change.apply(changed) : event)
                            .toList());
        };
    }

    public static Outcome run(Library library, Step step) {
        step.waitIn(library);
        return library.does(step.toActor(), step.command(library.now(), library.state.lastIds()));
    }

    /** Returns a library at the oldest level, so that the steps decide when it is raised. */
    static Library libraryWith(Policy policy, Function<LibraryRules, Library.Rules> defect) {
        var library = new Library(policy, Level.OLDEST, defect);
        applySetup(library::does);
        return library;
    }

    private static void applySetup(Function<LibraryCommand, Outcome> does) {
        setup().forEach(does::apply);
    }

    /** Returns commands that add users and seats, so that few random steps are refused as unknown user or seat. */
    static List<LibraryCommand> setup() {
        var commands = new ArrayList<LibraryCommand>();
        for (int user = 1; user <= 3; user++) {
            commands.add(new LibraryCommand.Register("S" + user, "Student " + user, "hash", Role.STUDENT));
        }
        commands.add(new LibraryCommand.AddSeat("Main", "Silent", true, true, false));
        commands.add(new LibraryCommand.AddSeat("Science", "Silent", true, false, false));
        commands.add(new LibraryCommand.AddSeat("Main", "Silent", false, false, true));
        var rules = new TreeMap<>(Map.of(BookingRule.AWAY_MINUTES, 20, BookingRule.OFFER_MINUTES, 15));
        commands.add(new LibraryCommand.SetBookingRules(Scope.ALL, rules));
        return commands;
    }
}
