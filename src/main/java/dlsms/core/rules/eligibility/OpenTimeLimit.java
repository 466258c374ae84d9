package dlsms.core.rules.eligibility;

import dlsms.core.model.BookingRule;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.state.LiveReservation;
import dlsms.core.model.value.Micros;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.context.BookingAttempt;
import dlsms.core.rules.context.BookingPath;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BinaryOperator;

/**
 * Checks {@link BookingRule#OPEN_MINUTES_MAX}, which counts what remains of a user's open reservations.
 *
 * <p>Walk-ins, imported reservations and pending rooms count, but invitations don't. A refusal says from when the
 * request will be accepted, unless that would be after its start.
 */
final class OpenTimeLimit {

    private static final BookingRule LIMIT = BookingRule.OPEN_MINUTES_MAX;

    private OpenTimeLimit() {}

    static Optional<Outcome.Rejected> check(BookingAttempt attempt) {
        if (!attempt.rules().has(LIMIT) || addsNoTime(attempt)) {
            return Optional.empty();
        }
        Instant now = attempt.now();
        List<Slot> held = new ArrayList<>();
        for (LiveReservation each : LimitCoverage.reservations(attempt, LIMIT)) {
            if (each.status().isOpen() && each.end() > Micros.of(now)) {
                held.add(new Slot(Micros.toInstant(each.start()), Micros.toInstant(each.end())));
            }
        }
        if (attempt.path() == BookingPath.EXTEND) {
            held.add(attempt.replacedReservation().slot());
        }
        int max = attempt.rules().get(LIMIT);
        Slot added = attempt.addedSlot().from(now);
        long allowedMicros = Micros.ofMinutes(max) - added.lengthMicros();
        if (remainingMicros(held, now) <= allowedMicros) {
            return Optional.empty();
        }
        var untilTooLate = new Slot(now, lastChance(attempt, added));
        return Optional.of(Refusal.OPEN_TOO_LONG
                .rejected(max)
                .retryableFrom(firstMinuteWithin(held, allowedMicros, untilTooLate)));
    }

    /** Returns the last time at which the same request can be made. For a series, its first date decides. */
    private static Instant lastChance(BookingAttempt attempt, Slot added) {
        // At its end, a reservation can no longer be extended.
        Instant own = attempt.path() == BookingPath.EXTEND ? added.start().minusNanos(1) : added.start();
        return attempt.request().uncommittedReservations().stream()
                .map(each -> attempt.context().notBeforeNow(each.slot().start()))
                .reduce(own, BinaryOperator.minBy(Comparator.naturalOrder()));
    }

    /** A user who is over the limit, because staff have lowered or overridden it, can still change seats and times. */
    private static boolean addsNoTime(BookingAttempt attempt) {
        Optional<Reservation> replaced = attempt.request().replaced();
        if (replaced.isEmpty() || !replaced.get().status().isOpen()) {
            return false;
        }
        Slot before = replaced.get().slot();
        return LimitCoverage.of(attempt, LIMIT).includes(replaced.get().seat(), before.start())
                && attempt.slot().from(attempt.now()).lengthMicros()
                        <= before.from(attempt.now()).lengthMicros();
    }

    private static long remainingMicros(List<Slot> slots, Instant moment) {
        long micros = 0;
        for (Slot slot : slots) {
            micros += slot.from(moment).lengthMicros();
        }
        return micros;
    }

    /** Returns the first full minute of the period at which no more than the allowed time remains of the slots. */
    private static Optional<Instant> firstMinuteWithin(List<Slot> slots, long allowedMicros, Slot period) {
        Instant tooEarly = period.start().truncatedTo(ChronoUnit.MINUTES);
        Instant lateEnough = period.end().truncatedTo(ChronoUnit.MINUTES);
        if (remainingMicros(slots, lateEnough) > allowedMicros) {
            return Optional.empty();
        }
        while (ChronoUnit.MINUTES.between(tooEarly, lateEnough) > 1) {
            Instant middle = tooEarly.plus(ChronoUnit.MINUTES.between(tooEarly, lateEnough) / 2, ChronoUnit.MINUTES);
            if (remainingMicros(slots, middle) > allowedMicros) {
                tooEarly = middle;
            } else {
                lateEnough = middle;
            }
        }
        return Optional.of(lateEnough);
    }
}
