package dlsms.core.rules;

import dlsms.core.seat.BookingRule;
import dlsms.core.seat.Cause;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Policy;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Reservation.Status;
import dlsms.core.seat.ReservationDetails;
import dlsms.core.seat.Seat;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.Behaviour;
import dlsms.core.seat.value.Proof;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Rules for reserving, checking in and cancelling. */
final class ReservationRules {

    private final Policy policy;
    private final Function<ReservationId, Optional<Reservation>> past;
    private final TickRules ticks;

    ReservationRules(Policy policy, Function<ReservationId, Optional<Reservation>> past, TickRules ticks) {
        this.policy = policy;
        this.past = past;
        this.ticks = ticks;
    }

    Decision reserve(RuleContext context, SeatCommand.Reserve command) {
        Slot slot = command.late() ? command.slot() : context.claimed(command.seat(), command.slot());
        return reserve(
                context, command, new SeatRequest(BookingPath.RESERVE, command.user(), slot).with(command.party()));
    }

    Decision reserve(RuleContext asked, SeatCommand.Reserve command, SeatRequest request) {
        RuleContext context = asked.about(request.slot());
        return refused(context, command.seat(), request).map(Decision::of).orElseGet(() -> {
            Reservation reservation =
                    PartyRules.with(context, reservation(context, command.seat(), request), command.party());
            Optional<Outcome.Rejected> lost = command.late() ? Optional.empty() : lost(context, reservation);
            return lost.map(Decision::of)
                    .orElseGet(() -> new Decision(
                            new Outcome.Reserved(reservation),
                            added(context, Cause.RESERVED, List.of(reservation), new DoneSoFar())));
        });
    }

    /** Refuses a reservation whose check-in deadline has already passed. */
    Optional<Outcome.Rejected> lost(RuleContext context, Reservation made) {
        return context.has(Behaviour.LATE_RESERVATIONS_REFUSED) && policy.isLost(made, context.now())
                ? Optional.of(Refusal.STARTED_TOO_LONG_AGO
                        .rejected(policy.noShowGrace().toMinutes())
                        .from(context.now()))
                : Optional.empty();
    }

    /** Makes several reservations atomically. */
    Decision reserveSeveral(RuleContext context, SeatCommand.ReserveSeveral command) {
        return reserveSeveral(
                context,
                command,
                slot -> new SeatRequest(BookingPath.RESERVE, command.user(), slot).with(command.party()));
    }

    /** @param requestFor returns the request for one of the slots */
    Decision reserveSeveral(
            RuleContext context, SeatCommand.ReserveSeveral command, Function<Slot, SeatRequest> requestFor) {
        if (command.wanted().size() > SeatCommand.ReserveSeveral.MAX) {
            return Decision.of(Refusal.limitReached("reservationsAtOnceMax", SeatCommand.ReserveSeveral.MAX));
        }
        List<Reservation> made = new ArrayList<>();
        for (SeatCommand.SeatTime wanted : command.wanted()) {
            SeatRequest request = requestFor
                    .apply(context.claimed(wanted.seat(), wanted.slot()))
                    .after(made);
            Reservation next = reservation(context, wanted.seat(), request);
            Optional<Outcome.Rejected> refused =
                    refused(context, wanted.seat(), request).or(() -> lost(context, next));
            if (refused.isPresent()) {
                return Decision.of(refused.get().ofItem(made.size() + 1));
            }
            made.add(PartyRules.with(context, next, command.party()));
        }
        if (context.has(Behaviour.RESERVATION_SERIES) && made.size() > 1) {
            Optional<ReservationId> series = Optional.of(made.getFirst().id());
            made.replaceAll(each -> each.with(each.details().withSeries(series)));
        }
        return new Decision(
                new Outcome.ReservedSeveral(List.copyOf(made)), added(context, Cause.RESERVED, made, new DoneSoFar()));
    }

    /** Builds the reservation for a request, without checking it. */
    static Reservation reservation(RuleContext context, SeatId id, SeatRequest request) {
        boolean needsNoCheckIn = context.state().rules().isSet(BookingRule.NO_CHECK_IN)
                && context.state()
                        .seat(id)
                        .filter(seat -> context.about(request.slot())
                                .rules(seat, request.user())
                                .isOn(BookingRule.NO_CHECK_IN))
                        .isPresent();
        return new Reservation(
                new ReservationId(context.state().lastIds().reservation()
                        + 1
                        + request.made().size()),
                request.user(),
                id,
                request.slot(),
                Status.CONFIRMED,
                context.now(),
                Optional.empty(),
                context.state()
                        .seat(id)
                        .flatMap(seat -> BookingRuleChecks.checkInDeadline(
                                context.about(request.slot()), seat, request.user(), request.slot())),
                needsNoCheckIn ? ReservationDetails.USUAL.withNoCheckIn(true) : ReservationDetails.USUAL);
    }

    /** Returns the events that add new reservations and end the offers that they accept. */
    static List<SeatEvent> added(RuleContext context, Cause cause, List<Reservation> made, DoneSoFar done) {
        List<SeatEvent> events = new ArrayList<>();
        made.forEach(reservation -> events.add(SeatEvent.Changed.added(cause, reservation)));
        events.addAll(OfferRules.taken(context, made, done));
        return List.copyOf(events);
    }

    /**
     * Checks that the actor may reserve for the user, that the user and the seat exist, and that the request passes
     * {@link Eligibility}.
     */
    static Optional<Outcome.Rejected> refused(RuleContext context, SeatId id, SeatRequest request) {
        if (!context.actor().mayActFor(request.user())) {
            return Optional.of(Refusal.NOT_ALLOWED.rejected());
        }
        if (!context.hasAccount(request.user())) {
            return Optional.of(Refusal.USER_UNKNOWN.rejected());
        }
        Optional<Seat> seat = context.state().seat(id);
        return seat.isEmpty()
                ? Optional.of(Refusal.SEAT_UNKNOWN.rejected())
                : Eligibility.refused(context, seat.get(), request);
    }

    Decision checkIn(RuleContext context, SeatCommand.CheckIn command) {
        var wrong = new WrongStatus(Refusal.CANNOT_CHECK_IN, status -> !status.isOpen());
        return change(context, command.reservation(), wrong, room -> PartyRules.isByGuest(context, room), found -> {
            if (found.isAway()) {
                return comeBack(context, found, command.proof());
            }
            if (found.status() == Status.CHECKED_IN && acceptsRepeatedCheckIn(context, found)) {
                return checkInAgain(context, found, command.proof());
            }
            return found.status() == Status.CONFIRMED
                    ? checkIn(context, found, command.proof())
                    : Decision.of(Refusal.CANNOT_CHECK_IN.rejected(found.status()));
        });
    }

    private static Decision checkInAgain(RuleContext context, Reservation there, Optional<Proof> shown) {
        UserId member = PartyPresence.checkingIn(context, there);
        Optional<Outcome.Rejected> unproven =
                ProofRules.refused(context, there, ProofRules.proof(context, there, shown));
        if (unproven.isPresent()
                && ProofRules.isByGuest(context, there)
                && !there.party().present().contains(member)) {
            return Decision.of(unproven.get());
        }
        Optional<SeatEvent> joined =
                unproven.isEmpty() ? PartyPresence.joined(context, there, member) : Optional.empty();
        return new Decision(new Outcome.CheckedIn(there), joined.stream().toList());
    }

    /** Returns whether the user may not know of the first check-in: it was automatic, or by another member. */
    private static boolean acceptsRepeatedCheckIn(RuleContext context, Reservation there) {
        return context.has(Behaviour.REPEATED_CHECK_IN_ACCEPTED)
                && (there.isCheckedInByGate()
                        || there.details().noCheckIn()
                        || !there.party().confirmedGuests().isEmpty()
                        || context.has(Behaviour.PARTY_PRESENCE)
                                && context.seatOf(there).isShared());
    }

    /** Checks the user in or ends their break, unless they are present already. */
    static Decision present(RuleContext context, Reservation open, Optional<Proof> shown) {
        if (open.status() == Status.CONFIRMED) {
            return checkIn(context, open, shown);
        }
        return open.isAway() ? comeBack(context, open, shown) : Decision.of(new Outcome.CheckedIn(open));
    }

    private static Decision comeBack(RuleContext context, Reservation reservation, Optional<Proof> shown) {
        Reservation there = PartyPresence.with(
                context,
                Stays.arrivedAt(context, reservation.cameBack(), context.now()),
                PartyPresence.checkingIn(context, reservation),
                true);
        return ProofRules.returnRefused(context, reservation, shown)
                .map(Decision::of)
                .orElseGet(() -> Decision.of(
                        new Outcome.CheckedIn(there), SeatEvent.Changed.updated(Cause.CAME_BACK, reservation, there)));
    }

    private static Decision checkIn(RuleContext context, Reservation reservation, Optional<Proof> shown) {
        Instant from = BookingRuleChecks.checkInFrom(context, reservation);
        if (context.now().isBefore(from)) {
            var early = Refusal.TOO_EARLY_TO_CHECK_IN.rejected();
            return Decision.of(context.has(Behaviour.EARLIEST_TIME_IN_REFUSALS) ? early.from(from) : early);
        }
        if (!context.now().isBefore(reservation.slot().end())) {
            return Decision.of(Refusal.TOO_LATE_TO_CHECK_IN.rejected());
        }
        Optional<Proof> proof = ProofRules.proof(context, reservation, shown);
        Optional<Outcome.Rejected> refused =
                PartyRules.pending(context, reservation).or(() -> ProofRules.refused(context, reservation, proof));
        if (refused.isPresent()) {
            return Decision.of(refused.get());
        }
        Reservation checkedIn = PartyPresence.with(
                context,
                reservation.checkedInAt(context.now(), proof),
                PartyPresence.checkingIn(context, reservation),
                true);
        return Decision.of(
                new Outcome.CheckedIn(checkedIn), SeatEvent.Changed.updated(Cause.CHECKED_IN, reservation, checkedIn));
    }

    Decision cancel(RuleContext context, SeatCommand.Cancel command) {
        var wrong = new WrongStatus(Refusal.CANNOT_CANCEL, status -> !status.isOpen());
        return change(context, command.reservation(), wrong, found -> {
            Optional<Outcome.Rejected> late = DeadlineRules.tooLateToCancel(context, found);
            if (late.isPresent()) {
                return Decision.of(late.get());
            }
            Reservation over = LocalDayRules.countsUse(context, found)
                    ? found.endedAt(context.now())
                    : found.with(Status.CANCELLED);
            Reservation cancelled = Stays.givenBack(context, found, over);
            Decision freed = freeing(
                    context,
                    new Outcome.Cancelled(cancelled),
                    SeatEvent.Changed.updated(Cause.CANCELLED, found, cancelled),
                    found);
            return NoShowRules.cancelledLate(context, found).map(freed::with).orElse(freed);
        });
    }

    /** Returns a decision that also offers the time of {@code given} to the waitlist. */
    static Decision freeing(RuleContext context, Outcome outcome, SeatEvent event, Reservation given) {
        return new Decision(
                outcome,
                Stream.concat(Stream.of(event), OfferRules.seatFreed(context, given, new DoneSoFar()).stream())
                        .toList());
    }

    /** The statuses that prevent a change, and the refusal for them. */
    record WrongStatus(Refusal refusal, Predicate<Status> is) {}

    /**
     * Checks the actor's permission, applies any deadline that has passed, checks the status, and then runs the change.
     */
    Decision change(RuleContext context, ReservationId id, WrongStatus wrong, Function<Reservation, Decision> change) {
        return change(context, id, wrong, any -> false, change);
    }

    /**
     * Applies a change that users other than the owner may be allowed to make.
     *
     * @param isShared whether the actor may change the reservation although it belongs to another user
     */
    private Decision change(
            RuleContext context,
            ReservationId id,
            WrongStatus wrong,
            Predicate<Reservation> isShared,
            Function<Reservation, Decision> change) {
        Optional<Reservation> found = find(context, id);
        if (found.isEmpty()) {
            return Decision.of(Refusal.RESERVATION_UNKNOWN.rejected());
        }
        Reservation reservation = found.get();
        if (!context.actor().mayActFor(reservation.user()) && !isShared.test(reservation)) {
            return Decision.of(Refusal.NOT_ALLOWED.rejected());
        }
        TickRules.Current current = ticks.catchUp(context, reservation);
        Status status = current.reservation().status();
        return current.then(
                wrong.is().test(status)
                        ? Decision.of(wrong.refusal().rejected(status))
                        : change.apply(current.reservation()));
    }

    /** Finds a reservation in the state or in the history. */
    Optional<Reservation> find(RuleContext context, ReservationId id) {
        return context.state().reservation(id).or(() -> past.apply(id));
    }
}
