package dlsms.core.rules;

import dlsms.core.seat.BookingRule;
import dlsms.core.seat.BookingRules;
import dlsms.core.seat.Cause;
import dlsms.core.seat.LimitPeriod;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Penalties;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Scope;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.User;
import dlsms.core.seat.value.Behaviour;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.Slot;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Counts no-shows, and suspends users who have too many. */
final class NoShowRules {

    static final int DAYS_USUAL = 30;
    private static final int PAUSE_DAYS_USUAL = 7;

    /** The time after its end during which a suspension makes later suspensions longer. */
    private static final Duration PAUSE_COUNTS = Duration.ofDays(365);

    private NoShowRules() {}

    /** Returns whether the end of the reservation counts towards a suspension. */
    static boolean isUsersFault(RuleContext context, Reservation reservation, Cause cause) {
        boolean isMissed = cause == Cause.STAYED_AWAY
                ? isLateReturn(context, reservation)
                : cause == Cause.NO_SHOW
                        && !wasMadeTooLate(context, reservation)
                        && !reservation.party().confirmedLate()
                        && !context.seatOf(reservation)
                                .isReported(new Slot(reservation.slot().start(), context.now()));
        return isMissed && !Stays.isExcused(context, reservation) && !ProofRules.wereScreensOff(context, reservation);
    }

    private static boolean isLateReturn(RuleContext context, Reservation away) {
        if (away.details().noCheckIn() && context.has(Behaviour.LATE_RETURN_NEEDS_CHECK_IN)) {
            return false;
        }
        boolean isUnusable = away.details().problem().isPresent() && context.has(Behaviour.SEAT_REPORTS);
        boolean isLeftToGuests = away.party().guestLeftLast()
                || away.isReportedEmpty() && PartyPresence.isLeftToGuests(context, away)
                || RemovedGuests.excusesHost(context, away);
        if (isUnusable || isLeftToGuests) {
            return false;
        }
        return context.rules(away).isOn(BookingRule.LATE_RETURN_COUNTS) || leftWithoutCheckingOut(context, away);
    }

    private static boolean leftWithoutCheckingOut(RuleContext context, Reservation reservation) {
        return context.rules(reservation).isOn(BookingRule.LEAVING_COUNTS)
                && context.state()
                        .user(reservation.user())
                        .flatMap(user -> user.standing().history().passage())
                        .filter(passage -> !passage.entered()
                                && passage.branch()
                                        .equals(context.seatOf(reservation).branch())
                                && !passage.time()
                                        .isBefore(reservation.checkedIn().orElseThrow()))
                        .isPresent();
    }

    /** Returns whether the reservation was created after its own check-in deadline. */
    private static boolean wasMadeTooLate(RuleContext context, Reservation reservation) {
        return context.has(Behaviour.LATE_RESERVATIONS_REFUSED)
                && context.state().policy().isLost(reservation, reservation.created());
    }

    /** Counts a no-show, if the rules limit their number. */
    static Optional<SeatEvent> missed(RuleContext context, Reservation reservation, DoneSoFar done) {
        BookingRules rules = context.rules(reservation);
        Optional<User> user = done.user(context.state(), reservation.user());
        if (user.isEmpty() || !rules.has(BookingRule.NO_SHOWS_MAX)) {
            return Optional.empty();
        }
        Penalties before = user.get().standing().penalties(placeOf(context, reservation));
        Instant start = reservation.slot().start();
        // Several seats that were missed together count as one no-show.
        if (before.noShows().contains(start) || isJustSuspended(context, rules, before)) {
            return Optional.empty();
        }
        Instant forgotten = context.now()
                .minus(Duration.ofDays(rules.value(BookingRule.NO_SHOW_DAYS).orElse(DAYS_USUAL)));
        Penalties missed = before.withNoShows(
                Stream.concat(before.noShows().stream().filter(forgotten::isBefore), Stream.of(start))
                        .toList());
        boolean isTooOften = missed.noShows().size() >= rules.get(BookingRule.NO_SHOWS_MAX);
        return Optional.of(changed(
                Cause.NO_SHOW_COUNTED, user.get(), isTooOften ? suspended(context, rules, missed) : missed, done));
    }

    /**
     * Returns the place in which a no-show counts. With {@code pause_only_here}, this is the narrower of the places
     * that set that rule and {@code no_shows_max}; otherwise it is the whole library.
     */
    private static Scope placeOf(RuleContext context, Reservation missed) {
        if (!context.rules(missed).isOn(BookingRule.PAUSE_ONLY_HERE)) {
            return Scope.ALL;
        }
        return Stream.of(BookingRule.PAUSE_ONLY_HERE, BookingRule.NO_SHOWS_MAX)
                .flatMap(rule ->
                        context
                                .about(missed.slot())
                                .setFor(rule, Scope.of(context.seatOf(missed)), missed.user())
                                .stream())
                .map(scope -> scope.of(""))
                .reduce(Scope.ALL, (one, other) -> one.holds(other) ? other : one);
    }

    private static SeatEvent changed(Cause cause, User before, Penalties penalties, DoneSoFar done) {
        User after = before.with(before.standing().with(penalties));
        done.changed(after);
        return SeatEvent.Changed.updated(cause, before, after);
    }

    /** Counts a user's own cancellation after the start as a no-show, if {@code late_cancel_counts} is set. */
    static Optional<SeatEvent> cancelledLate(RuleContext context, Reservation open) {
        return context.rules(open).isOn(BookingRule.LATE_CANCEL_COUNTS) && isCancelledLate(context, open)
                ? missed(context, sinceUsable(open), new DoneSoFar())
                : Optional.empty();
    }

    /** Refuses a move that would let the user cancel after the start without the penalty of the old seat. */
    static Optional<Outcome.Rejected> moveRefused(RuleContext context, Reservation from, SeatId to) {
        BookingRules rules = context.binding(from);
        Stream<BookingRule> penalties = Stream.concat(
                rules.isOn(BookingRule.LATE_CANCEL_COUNTS)
                        ? Stream.of(
                                BookingRule.LATE_CANCEL_COUNTS, BookingRule.NO_SHOWS_MAX, BookingRule.PAUSE_ONLY_HERE)
                        : Stream.empty(),
                rules.isOn(BookingRule.NO_SHOWS_USE_QUOTA)
                        ? Stream.concat(Stream.of(BookingRule.NO_SHOWS_USE_QUOTA), LimitPeriod.quotas())
                        : Stream.empty());
        boolean escapes =
                penalties.anyMatch(rule -> rules.has(rule) && !context.isSameLimit(rule, from.user(), from.seat(), to));
        return escapes && isCancelledLate(context, from)
                ? Optional.of(Refusal.CHECK_IN_FIRST.rejected())
                : Optional.empty();
    }

    /** Returns whether the actor is cancelling their own reservation after its start, although they could check in. */
    static boolean isCancelledLate(RuleContext context, Reservation open) {
        return open.status() == Reservation.Status.CONFIRMED
                && !open.isPending()
                && !open.party().confirmedLate()
                && !context.now().isBefore(open.slot().start())
                && context.actor().user().equals(open.user())
                && !Stays.isExcused(context, open)
                && !ProofRules.wereScreensOff(context, open);
    }

    /** Withdraws the no-show of a late cancellation when the cancellation is undone. */
    static Optional<SeatEvent> cancellationUndone(RuleContext context, Reservation cancelled) {
        return cancelled.checkedIn().isEmpty() && context.rules(cancelled).isOn(BookingRule.LATE_CANCEL_COUNTS)
                ? forgiven(context, sinceUsable(cancelled), new DoneSoFar())
                : Optional.empty();
    }

    /**
     * Returns the reservation starting at the time when it became usable. No-shows with the same start count only once,
     * so a new reservation with the old start must not share that start.
     */
    private static Reservation sinceUsable(Reservation reservation) {
        return reservation.in(
                new Slot(reservation.usableFrom(), reservation.slot().end()));
    }

    private static boolean isJustSuspended(RuleContext context, BookingRules rules, Penalties penalties) {
        return penalties.pausedUntil().equals(Optional.of(context.now().plus(pause(rules, 0))))
                || penalties.pauses().stream().anyMatch(pause -> pause.start().equals(context.now()));
    }

    /** Starts a suspension and resets the no-shows, unless a longer suspension is already in effect. */
    private static Penalties suspended(RuleContext context, BookingRules rules, Penalties before) {
        var pauses = new ArrayList<>(before.pauses());
        pauses.removeIf(each -> !each.end().plus(PAUSE_COUNTS).isAfter(context.now()));
        Instant until = context.now().plus(pause(rules, pauses.size()));
        if (context.has(Behaviour.LONGER_SUSPENSION_STAYS)
                && before.suspension(until).isPresent()) {
            return before;
        }
        if (rules.text(BookingRule.FURTHER_PAUSE_DAYS).isPresent()) {
            pauses.add(new Slot(context.now(), until));
        }
        return new Penalties(
                before.place(),
                List.of(),
                Optional.of(until),
                pauses,
                context.has(Behaviour.SUSPENSION_KEEPS_ITS_NO_SHOWS) ? before.noShows() : List.of());
    }

    /**
     * Returns the length of a suspension.
     *
     * @param earlier the number of the user's recent suspensions
     */
    private static Duration pause(BookingRules rules, int earlier) {
        List<String> further = rules.list(BookingRule.FURTHER_PAUSE_DAYS);
        return Duration.ofDays(
                earlier == 0 || further.isEmpty()
                        ? rules.value(BookingRule.PAUSE_DAYS).orElse(PAUSE_DAYS_USUAL)
                        : Integer.parseInt(further.get(Math.min(earlier, further.size()) - 1)));
    }

    /** Withdraws a reservation's no-show and the suspension that it caused. Returns empty if it wasn't counted. */
    static Optional<SeatEvent> forgiven(RuleContext context, Reservation reservation, DoneSoFar done) {
        Instant start = reservation.slot().start();
        User user = done.user(context.state(), reservation.user())
                .orElse(context.state().accounts().orErased(reservation.user()));
        return user.standing().penalties().stream()
                .filter(each -> each.place().has(context.seatOf(reservation)))
                .map(each -> each.pausedFor().contains(start) ? lifted(each) : each)
                .filter(each -> each.noShows().contains(start))
                .findFirst()
                .map(each -> each.withNoShows(each.noShows().stream()
                        .filter(other -> !other.equals(start))
                        .toList()))
                .map(after -> changed(Cause.NO_SHOW_FORGIVEN, user, after, done));
    }

    /** Returns the penalties as they were before the latest suspension. */
    private static Penalties lifted(Penalties suspended) {
        return new Penalties(
                suspended.place(),
                Stream.concat(suspended.pausedFor().stream(), suspended.noShows().stream())
                        .toList(),
                Optional.empty(),
                suspended.pauses().stream()
                        .filter(each -> !suspended.pausedUntil().equals(Optional.of(each.end())))
                        .toList(),
                List.of());
    }
}
