package dlsms.core.rules;

import dlsms.core.seat.AccountHistory;
import dlsms.core.seat.AccountStanding;
import dlsms.core.seat.BookingRule;
import dlsms.core.seat.BookingRules;
import dlsms.core.seat.Cause;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.User;
import dlsms.core.seat.value.Level;
import dlsms.core.seat.value.Slot;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Counts the reservations that a user didn't use, and pauses users who have too many. */
final class NoShowRules {

    static final int DAYS_USUAL = 30;
    private static final int PAUSE_DAYS_USUAL = 7;

    /** A pause makes later ones longer for this long after its end. */
    private static final Duration PAUSE_COUNTS = Duration.ofDays(365);

    private NoShowRules() {}

    /** Counts that nobody came, where staff have said how often that may happen. */
    static Optional<SeatEvent> missed(RuleContext context, Reservation reservation, DoneSoFar done) {
        BookingRules rules = context.rules(reservation);
        Instant start = reservation.slot().start();
        Instant forgotten = context.now()
                .minus(Duration.ofDays(rules.value(BookingRule.NO_SHOW_DAYS).orElse(DAYS_USUAL)));
        return done.user(context.state(), reservation.user())
                // Several seats that were missed together are one absence.
                .filter(before -> !before.standing().noShows().contains(start)
                        && !isJustPaused(context, rules, before.standing()))
                .flatMap(before -> rules.value(BookingRule.NO_SHOWS_MAX).map(max -> {
                    AccountStanding missed = before.standing().missed(start, forgotten);
                    User after = before.with(missed.noShows().size() < max ? missed : paused(context, rules, missed));
                    done.changed(after);
                    return SeatEvent.Changed.updated(Cause.NO_SHOW_COUNTED, before, after);
                }));
    }

    /** Counts a user's own cancellation after the start as a no-show, where the rules say so. */
    static Optional<SeatEvent> cancelledLate(RuleContext context, Reservation open) {
        boolean isLate = open.status() == Reservation.Status.CONFIRMED
                && !open.isPending()
                && !context.now().isBefore(open.slot().start())
                && context.actor().user().equals(open.user())
                && context.rules(open).isOn(BookingRule.LATE_CANCEL_COUNTS)
                && !ProofRules.wereScreensOff(context, open);
        return isLate ? missed(context, sinceUsable(open), new DoneSoFar()) : Optional.empty();
    }

    /** Takes back the no-show of a late cancellation that is undone. */
    static Optional<SeatEvent> cancellationUndone(RuleContext context, Reservation cancelled) {
        return cancelled.checkedIn().isEmpty() && context.rules(cancelled).isOn(BookingRule.LATE_CANCEL_COUNTS)
                ? forgiven(context, sinceUsable(cancelled), new DoneSoFar())
                : Optional.empty();
    }

    /** No-shows with the same start count once, so reserving again from the old start must not reuse it. */
    private static Reservation sinceUsable(Reservation reservation) {
        return reservation.in(
                new Slot(reservation.usableFrom(), reservation.slot().end()));
    }

    private static boolean isJustPaused(RuleContext context, BookingRules rules, AccountStanding standing) {
        return standing.pausedUntil().equals(Optional.of(context.now().plus(pause(rules, 0))))
                || standing.history().pauses().stream()
                        .anyMatch(pause -> pause.start().equals(context.now()));
    }

    /** Starts a suspension and resets the no-shows, unless a longer suspension is already in effect. */
    private static AccountStanding paused(RuleContext context, BookingRules rules, AccountStanding standing) {
        var pauses = new ArrayList<>(standing.history().pauses());
        pauses.removeIf(each -> !each.end().plus(PAUSE_COUNTS).isAfter(context.now()));
        Instant until = context.now().plus(pause(rules, pauses.size()));
        if (context.isFrom(Level.THREE)
                && standing.pausedUntil().filter(until::isBefore).isPresent()) {
            return standing;
        }
        if (rules.text(BookingRule.FURTHER_PAUSE_DAYS).isPresent()) {
            pauses.add(new Slot(context.now(), until));
        }
        AccountStanding paused = standing.with(List.of(), Optional.of(until));
        return context.isFrom(Level.TWO)
                ? paused.with(standing.history().withPauses(pauses, standing.noShows()))
                : paused;
    }

    /** @param earlier the number of pauses that the user has had lately */
    private static Duration pause(BookingRules rules, int earlier) {
        List<String> further = rules.list(BookingRule.FURTHER_PAUSE_DAYS);
        return Duration.ofDays(
                earlier == 0 || further.isEmpty()
                        ? rules.value(BookingRule.PAUSE_DAYS).orElse(PAUSE_DAYS_USUAL)
                        : Integer.parseInt(further.get(Math.min(earlier, further.size()) - 1)));
    }

    /** Takes back the no-show of a reservation, and the pause that it has caused. Empty if it wasn't counted. */
    static Optional<SeatEvent> forgiven(RuleContext context, Reservation reservation, DoneSoFar done) {
        Instant start = reservation.slot().start();
        User before = done.user(context.state(), reservation.user())
                .orElse(context.state().accounts().orErased(reservation.user()));
        AccountStanding standing = before.standing();
        AccountHistory history = standing.history();
        var noShows = new ArrayList<>(standing.noShows());
        Optional<Instant> pausedUntil = standing.pausedUntil();
        if (history.pausedFor().contains(start)) {
            noShows.addAll(0, history.pausedFor());
            var pauses = new ArrayList<>(history.pauses());
            pauses.removeIf(each -> standing.pausedUntil().equals(Optional.of(each.end())));
            history = history.withPauses(pauses, List.of());
            pausedUntil = Optional.empty();
        }
        if (!noShows.removeIf(start::equals)) {
            return Optional.empty();
        }
        User after = before.with(standing.with(noShows, pausedUntil).with(history));
        done.changed(after);
        return Optional.of(SeatEvent.Changed.updated(Cause.NO_SHOW_FORGIVEN, before, after));
    }
}
