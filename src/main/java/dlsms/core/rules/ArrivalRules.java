package dlsms.core.rules;

import dlsms.core.seat.AccountStanding;
import dlsms.core.seat.Cause;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Policy;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Reservation.Status;
import dlsms.core.seat.ReservationDetails;
import dlsms.core.seat.Scope;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.User;
import dlsms.core.seat.command.PresenceCommand;
import dlsms.core.seat.state.Parties;
import dlsms.core.seat.value.Behaviour;
import dlsms.core.seat.value.Passage;
import dlsms.core.seat.value.Proof;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Applies screen scans and gate passages as of the time at which they happened, even if the command arrives much later.
 * {@link RestoreRules} gives back a seat that was released meanwhile.
 */
final class ArrivalRules {

    private final Policy policy;
    private final ReservationRules reservations;
    private final FairDeadlines deadlines;

    ArrivalRules(Policy policy, ReservationRules reservations, FairDeadlines deadlines) {
        this.policy = policy;
        this.reservations = reservations;
        this.deadlines = deadlines;
    }

    Decision arrive(RuleContext context, PresenceCommand.Arrive command) {
        if (!context.actor().mayActFor(command.user())) {
            return Decision.of(Refusal.NOT_ALLOWED.rejected());
        }
        List<Reservation> known = known(
                context,
                command.user(),
                command.place(),
                command.recent(),
                Stream.concat(
                        scanMeetings(context, command.user()),
                        missedMeetings(context, command.user(), command.time())));
        var arrival = new Arrival(command.user(), Proof.CODE, context.notAfterNow(command.time()), known);
        List<SeatEvent> events = arrived(context, arrival, new DoneSoFar());
        var there = new TreeMap<ReservationId, Reservation>();
        Stream.concat(known.stream(), changed(events).stream())
                .filter(each -> each.status() == Status.CHECKED_IN && !each.isAway())
                .filter(each -> each.slot().end().isAfter(context.now()))
                .forEach(each -> there.put(each.id(), each));
        return there.isEmpty() && events.isEmpty()
                ? Decision.of(whyNot(context, known))
                : new Decision(new Outcome.ReservedSeveral(List.copyOf(there.values())), events);
    }

    /** Returns the room reservations that the user may check in to as a guest. */
    private static Stream<Reservation> scanMeetings(RuleContext context, UserId guest) {
        return context.has(Behaviour.GUEST_CHECK_IN) && !GuestChecks.isBlocked(context, guest)
                ? context.state().parties().confirmedBy(guest)
                : Stream.empty();
    }

    /** Returns the refusal that explains why the user can't check in to their next reservation in the area. */
    private static Outcome.Rejected whyNot(RuleContext context, List<Reservation> known) {
        return known.stream()
                .filter(each -> each.status().isOpen() && each.slot().end().isAfter(context.now()))
                .min(Comparator.comparing(each -> each.slot().start()))
                .flatMap(next -> PartyRules.pending(context, next)
                        .or(() -> ProofRules.refused(context, next, Optional.of(Proof.CODE)))
                        .or(() -> Optional.of(BookingRuleChecks.checkInFrom(context, next))
                                .filter(context.now()::isBefore)
                                .map(from ->
                                        Refusal.TOO_EARLY_TO_CHECK_IN.rejected().from(from))))
                .orElseGet(Refusal.NOTHING_DUE::rejected);
    }

    /** Records a gate passage. An outdated passage that changes nothing has the outcome {@link Outcome.Done}. */
    Decision pass(RuleContext context, PresenceCommand.PassGate command) {
        Passage passage = command.passage();
        Optional<User> user = context.state().user(command.user());
        if (user.isEmpty()) {
            return Decision.of(Refusal.USER_UNKNOWN.rejected());
        }
        AccountStanding standing = user.get().standing();
        Optional<Passage> latest = standing.history().passage();
        if (!latest.stream().allMatch(passage::isNewerThan)) {
            boolean counts =
                    passage.entered() && latest.get().isNewerThan(passage) && context.has(Behaviour.UNORDERED_PASSAGES);
            var done = new DoneSoFar();
            List<SeatEvent> effects = new ArrayList<>();
            if (counts) {
                effects.addAll(enteredEarlier(context, command, latest.get(), done));
                effects.addAll(RemovedGuests.passed(context, command.user(), passage, Stream.empty(), done));
            }
            return new Decision(
                    effects.isEmpty() ? new Outcome.Done() : new Outcome.ReservedSeveral(changed(effects)),
                    List.copyOf(effects));
        }
        User after = user.get().with(standing.with(standing.history().with(passage)));
        var done = new DoneSoFar();
        done.changed(after);
        Instant time = context.notAfterNow(passage.time());
        // Apply the check-ins that are due from the previous passage now. The new passage replaces it, so a later tick
        // would miss them.
        List<SeatEvent> events = new ArrayList<>();
        var started = new TreeMap<ReservationId, Reservation>();
        for (Reservation each : Stream.concat(
                        context.state().reservationsOf(command.user()).stream(), gateMeetings(context, command.user()))
                .toList()) {
            ProofRules.checkedInByGate(context, each, time).ifPresent(there -> {
                started.put(there.id(), there);
                events.add(SeatEvent.Changed.updated(Cause.CHECKED_IN, each, there));
            });
        }
        List<Reservation> known = known(context, command).stream()
                .map(each -> started.getOrDefault(each.id(), each))
                .toList();
        List<SeatEvent> effects = passage.entered()
                ? arrived(context, new Arrival(command.user(), Proof.GATE, time, known), done)
                : known.stream()
                        .flatMap(each -> DepartureRules.left(context, each, command.user(), time)
                                .or(() -> PartyPresence.leftBeforeReport(context, each, command.user(), time, done))
                                .stream())
                        .toList();
        events.add(SeatEvent.Changed.updated(Cause.PASSED_GATE, user.get(), after));
        events.addAll(effects);
        Stream<Reservation> unchanged = known.stream().filter(each -> !isChanged(each, effects));
        events.addAll(RemovedGuests.passed(context, command.user(), passage, unchanged, done));
        return new Decision(new Outcome.ReservedSeveral(changed(effects)), List.copyOf(events));
    }

    /**
     * Applies an entry that a gate reports after a later passage. If the user has left since, no seat is restored, and
     * a break runs from that passage.
     */
    private List<SeatEvent> enteredEarlier(
            RuleContext context, PresenceCommand.PassGate command, Passage latest, DoneSoFar done) {
        var arrival = new Arrival(
                command.user(),
                Proof.GATE,
                context.notAfterNow(command.passage().time()),
                known(context, command));
        if (latest.entered() && latest.branch().equals(command.passage().branch())) {
            // The later entry has already checked in what is open.
            List<Reservation> released = arrival.known().stream()
                    .filter(each -> !each.status().isOpen())
                    .toList();
            return arrived(context, new Arrival(command.user(), Proof.GATE, arrival.time(), released), done);
        }
        Instant left = context.notAfterNow(latest.time());
        List<SeatEvent> events = new ArrayList<>();
        for (Reservation each : arrival.known()) {
            if (left.isBefore(each.usableFrom())) {
                continue;
            }
            switch (each.status()) {
                case CONFIRMED -> {
                    if (!each.isPending() && wasThereBefore(arrival, each)) {
                        Reservation there = each.checkedInAt(
                                Collections.max(List.of(arrival.time(), each.usableFrom())), Optional.of(Proof.GATE));
                        events.add(SeatEvent.Changed.updated(Cause.CHECKED_IN, each, there));
                        DepartureRules.left(context, there, command.user(), left)
                                .ifPresent(events::add);
                    }
                }
                case CHECKED_IN ->
                    cameBack(context, arrival, each)
                            .flatMap(back -> DepartureRules.leftAgain(context, each, command.user(), left))
                            .ifPresent(events::add);
                case NO_SHOW -> {
                    if (isInTime(context, arrival, each) || wasThereBefore(arrival, each)) {
                        events.add(
                                SeatEvent.Changed.updated(Cause.NO_SHOW_WITHDRAWN, each, each.with(Status.CANCELLED)));
                        NoShowRules.forgiven(context, each, done).ifPresent(events::add);
                    }
                }
                case COMPLETED -> {
                    if (isReturn(context, arrival, each)) {
                        NoShowRules.forgiven(context, each, done).ifPresent(events::add);
                    }
                }
                case CANCELLED -> {}
            }
        }
        return List.copyOf(events);
    }

    /** Returns the meetings for which a gate shows the presence of a guest, including recently completed ones. */
    private static Stream<Reservation> gateMeetings(RuleContext context, UserId guest) {
        Parties parties = context.state().parties();
        return context.has(Behaviour.PARTY_PRESENCE)
                ? Stream.concat(scanMeetings(context, guest), parties.attendedBy(guest))
                : Stream.empty();
    }

    /** Returns the released meetings whose no-show a guest's arrival can withdraw, also after a later block. */
    private Stream<Reservation> missedMeetings(RuleContext context, UserId guest, Instant arrival) {
        return context.state().user(guest).stream()
                .flatMap(user -> user.standing().history().missedMeetingsAt(arrival))
                .flatMap(id -> reservations.find(context, id).stream())
                .filter(room -> room.status() == Status.NO_SHOW);
    }

    private List<Reservation> known(RuleContext context, PresenceCommand.PassGate command) {
        Passage passage = command.passage();
        return known(
                context,
                command.user(),
                new Scope(passage.branch(), ""),
                command.recent(),
                Stream.concat(
                        gateMeetings(context, command.user()),
                        missedMeetings(context, command.user(), passage.time())));
    }

    /** Returns those of the user's own reservations and of the given meetings that are at the place, ordered by ID. */
    private List<Reservation> known(
            RuleContext context, UserId user, Scope place, List<ReservationId> recent, Stream<Reservation> meetings) {
        Stream<Reservation> own = Stream.concat(
                        context.state().reservationsOf(user).stream(),
                        recent.stream().flatMap(id -> reservations.find(context, id).stream()))
                .filter(each -> each.user().equals(user));
        var known = new TreeMap<ReservationId, Reservation>();
        Stream.concat(own, meetings)
                .filter(each -> place.has(context.seatOf(each)))
                .forEach(each -> known.put(each.id(), each));
        return List.copyOf(known.values());
    }

    private static boolean isChanged(Reservation reservation, List<SeatEvent> events) {
        return events.stream()
                .flatMap(event -> event.changed().stream())
                .anyMatch(changed ->
                        changed.record() instanceof Reservation one && one.id().equals(reservation.id()));
    }

    private static List<Reservation> changed(List<SeatEvent> events) {
        return events.stream()
                .flatMap(event -> event.changed().stream())
                .filter(changed -> changed.cause() != Cause.NO_SHOW_WITHDRAWN
                        && changed.cause() != Cause.UNDONE
                        && changed.cause() != Cause.PARTY_PRESENCE_CHANGED)
                .map(SeatEvent.Changed::record)
                .filter(Reservation.class::isInstance)
                .map(Reservation.class::cast)
                .toList();
    }

    private List<SeatEvent> arrived(RuleContext context, Arrival arrival, DoneSoFar done) {
        List<SeatEvent> events = new ArrayList<>();
        List<Reservation> givenAgain = new ArrayList<>();
        for (Reservation each : arrival.known()) {
            if (!ProofRules.needed(context, each).accepts(arrival.proof())) {
                continue;
            }
            switch (each.status()) {
                case CONFIRMED -> checkedIn(context, arrival, each).ifPresent(events::add);
                case CHECKED_IN ->
                    (each.isAway() || arrival.proof() == Proof.GATE
                                    ? cameBack(context, arrival, each)
                                    : PartyPresence.joined(context, each, arrival.user()))
                            .ifPresent(events::add);
                case NO_SHOW -> {
                    if (isInTime(context, arrival, each) || wasThereBefore(arrival, each)) {
                        boolean isDue = context.has(Behaviour.NO_SHOW_WITHDRAWAL)
                                ? context.now().isBefore(each.slot().end())
                                : isInTime(context, arrival, each);
                        Optional<Reservation> again =
                                isDue ? RestoreRules.afterNoShow(context, arrival, each, givenAgain) : Optional.empty();
                        again.ifPresent(givenAgain::add);
                        if (context.has(Behaviour.NO_SHOW_WITHDRAWAL)) {
                            Reservation excused = each.with(Status.CANCELLED);
                            events.add(SeatEvent.Changed.updated(
                                    Cause.NO_SHOW_WITHDRAWN,
                                    each,
                                    again.isEmpty() ? excused : Stays.continued(context, excused)));
                        }
                        NoShowRules.forgiven(context, each, done).ifPresent(events::add);
                    }
                }
                case COMPLETED -> {
                    if (isReturn(context, arrival, each)) {
                        NoShowRules.forgiven(context, each, done).ifPresent(events::add);
                        RestoreRules.afterBreak(context, arrival, each, givenAgain)
                                .ifPresent(events::add);
                    }
                }
                case CANCELLED -> {}
            }
        }
        givenAgain.forEach(each -> events.add(SeatEvent.Changed.added(Cause.GIVEN_AGAIN, each)));
        return List.copyOf(events);
    }

    /** Returns whether the user came back from a break before the seat was released. */
    private static boolean isReturn(RuleContext context, Arrival arrival, Reservation over) {
        return (arrival.isOfParty(context, over)
                        || over.details().stay().lastArrival().or(() -> checkInOfStay(context, over)).stream()
                                .allMatch(arrival.time()::isAfter))
                && arrival.time().isBefore(over.slot().end());
    }

    /** Returns the time of the check-in, or the start of the stay after a move, because a break continues across it. */
    static Optional<Instant> checkInOfStay(RuleContext context, Reservation reservation) {
        Instant start = reservation.staySlot().start();
        boolean isMoved = start.isBefore(reservation.slot().start()) && context.has(Behaviour.PARTY_PRESENCE);
        return reservation.checkedIn().map(time -> isMoved ? start : time);
    }

    private Optional<SeatEvent> checkedIn(RuleContext context, Arrival arrival, Reservation due) {
        Reservation there = arrival.withMember(context, due.checkedInAt(arrival.time(), Optional.of(arrival.proof())));
        return !due.isPending() && isInTime(context, arrival, due)
                ? Optional.of(SeatEvent.Changed.updated(Cause.CHECKED_IN, due, there))
                : Optional.empty();
    }

    /** Returns whether the arrival was within the check-in window, and the reservation has not ended. */
    private boolean isInTime(RuleContext context, Arrival arrival, Reservation reservation) {
        return !arrival.time().isBefore(reservation.created())
                && !arrival.time().isBefore(BookingRuleChecks.checkInFrom(context, reservation))
                && arrival.time()
                        .isBefore(policy.releasedAt(
                                        deadlines.extended(context, reservation).confirmed())
                                .orElseThrow())
                && context.now().isBefore(reservation.slot().end());
    }

    private Optional<SeatEvent> cameBack(RuleContext context, Arrival arrival, Reservation away) {
        Instant left = away.details()
                .report()
                .filter(ReservationDetails.EmptyReport::isOpen)
                .map(ReservationDetails.EmptyReport::time)
                .orElseGet(() -> arrival.isOfParty(context, away)
                        ? Instant.EPOCH
                        : Collections.min(List.of(
                                presentSince(context, arrival.proof(), away),
                                checkInOfStay(context, away).orElseThrow())));
        boolean isInTime = deadlines
                .extended(context, away)
                .checkInDeadline()
                .filter(deadline -> new Slot(left, deadline).contains(arrival.time()))
                .isPresent();
        if (!isInTime || !context.now().isBefore(away.slot().end())) {
            return Optional.empty();
        }
        return Optional.of(SeatEvent.Changed.updated(
                Cause.CAME_BACK,
                away,
                arrival.withMember(context, Stays.arrivedAt(context, away.cameBack(), arrival.time()))));
    }

    /**
     * Returns the time before which arrivals and departures of a checked-in user are ignored. After a check-in by a
     * gate none are ignored, because a gate that was offline may have reported the entry only now. The account's latest
     * passage ensures that passages are applied in order.
     */
    static Instant presentSince(RuleContext context, Proof proof, Reservation reservation) {
        return context.has(Behaviour.DELAYED_GATE_REPORTS) && proof == Proof.GATE && reservation.isCheckedInByGate()
                ? Instant.EPOCH
                : reservation.checkedIn().orElseThrow();
    }

    /**
     * Returns whether the user was present before the seat was released. An early entry counts, because the user
     * couldn't check in while the gate was offline.
     */
    private boolean wasThereBefore(Arrival arrival, Reservation missed) {
        Instant released = policy.releasedAt(missed.confirmed()).orElseThrow();
        Duration stay = arrival.proof() == Proof.GATE ? Passage.STAY_MAX : Duration.ZERO;
        return arrival.time().isBefore(released)
                && !arrival.time().plus(stay).isBefore(missed.slot().start());
    }
}
