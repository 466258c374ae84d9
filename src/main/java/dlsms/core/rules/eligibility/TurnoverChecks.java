package dlsms.core.rules.eligibility;

import dlsms.core.model.BookingRule;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Seat;
import dlsms.core.model.state.SeatSchedule;
import dlsms.core.model.state.Turnover;
import dlsms.core.model.state.TurnoverRule;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.context.BookingAttempt;
import dlsms.core.rules.context.BookingPath;
import dlsms.core.rules.context.RuleContext;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks {@link BookingRule#TURNOVER_MINUTES}. Staff may override it for a seat that they name, but a seat that the
 * system chooses or offers always keeps its turnovers.
 *
 * <p>After a check-out, the turnover starts at once. A cancellation or a no-show leaves none, but a seat that is held
 * for the waitlist has turnovers. A door lock doesn't open early during the previous user's turnover.
 *
 * <p>A waiting user is offered the time from the end of the turnover. They can reserve it whatever the steps and slots,
 * and under {@code only_for_now} too. If that would move their running stay, they must wait until the turnover is over.
 * If the seat is closed, reported or offered to somebody else in the turnover, the offer waits until that ends.
 *
 * <p>Lists of seats are the same for everybody, so they show each turnover as taken. The student pages leave out those
 * of the user's open reservations, and {@code GetAvailability} all of the caller's.
 */
public final class TurnoverChecks {

    /** Ends the search for a next start if none exists, as when no fixed slot begins on a step and nothing closes. */
    private static final int NEXT_START_TRIES_MAX = 100;

    private TurnoverChecks() {}

    /**
     * Time that the user already has at the seat is not checked, because it may be older than the rule.
     *
     * <p>A cancelled or ended reservation no longer has its time. So neither an undo nor a late report of an arrival
     * can restore it into a turnover, even if it was older than the rule.
     */
    static Optional<Outcome.Rejected> check(BookingAttempt attempt) {
        RuleContext context = attempt.context();
        if (context.actor().isStaff() || !context.state().rules().isSet(BookingRule.TURNOVER_MINUTES)) {
            return Optional.empty();
        }
        Seat seat = attempt.seat();
        return attempt.request()
                .replaced()
                .filter(old -> old.status().isOpen() && old.seat().equals(seat.id()))
                .map(old -> attempt.slot().without(old.slot()))
                .orElseGet(() -> Stream.of(attempt.slot()))
                .flatMap(part -> context.turnoversExcluding(attempt.user(), seat, part).stream())
                .findFirst()
                .map(turnover -> refusalFor(turnover).retryableFrom(nextStart(attempt)));
    }

    /** Returns whether the user could have the slot without entering another user's turnover. */
    public static boolean allows(RuleContext context, UserId user, Seat seat, Slot slot) {
        return context.turnoversExcluding(user, seat, slot).isEmpty();
    }

    /** Refuses a slot that is too close to one of the seat's reservations that are not in the state. */
    public static Optional<Outcome.Rejected> checkAgainst(
            RuleContext context, UserId user, Seat seat, Slot slot, List<Reservation> uncommitted) {
        TurnoverRule rule = context.state().rules().turnoverAt(seat);
        if (!rule.isSet()) {
            return Optional.empty();
        }
        return uncommitted.stream()
                .filter(each -> each.seat().equals(seat.id()))
                .flatMap(each -> rule.around(Turnover.Use.of(each)))
                .filter(each -> each.excludes(user) && each.slot().overlaps(slot.from(context.now())))
                .findFirst()
                .map(TurnoverChecks::refusalFor);
    }

    public static Outcome.Rejected refusalFor(Turnover turnover) {
        return Refusal.SEAT_TURNOVER.rejected(
                Turnover.pad(turnover.use().slot(), turnover.minutes()), turnover.minutes());
    }

    /**
     * Returns the next start that the steps and fixed slots allow and at which the seat is free for the same length, if
     * its area is open then.
     */
    private static Optional<Instant> nextStart(BookingAttempt attempt) {
        if (attempt.path() == BookingPath.EXTEND) {
            return Optional.empty();
        }
        RuleContext context = attempt.context();
        SeatSchedule schedule = context.state().schedule(attempt.seat().id()).orElseThrow();
        Slot wanted = context.remainingSlot(attempt.slot());
        Optional<Instant> from = Optional.of(wanted.start());
        for (int tries = 0; tries < NEXT_START_TRIES_MAX && from.isPresent(); tries++) {
            Instant start = schedule.nextFreeFor(
                    attempt.user(), new Slot(from.get(), from.get().plus(wanted.length())));
            var slot = new Slot(start, start.plus(wanted.length()));
            if (!attempt.calendar().isOpen(slot.start(), slot.end())) {
                break;
            }
            var next =
                    BookingAttempt.of(context, attempt.seat(), attempt.request().withSlot(slot));
            var refusal = SlotRules.check(next).or(() -> BookingRuleChecks.checkLengthAndStart(next));
            if (refusal.isEmpty()) {
                return Optional.of(start);
            }
            from = refusal.get().possibleFrom().filter(start::isBefore);
        }
        return Optional.empty();
    }
}
