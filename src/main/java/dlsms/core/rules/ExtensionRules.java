package dlsms.core.rules;

import dlsms.core.seat.BookingRule;
import dlsms.core.seat.BookingRules;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Reservation.Status;
import dlsms.core.seat.Seat;
import dlsms.core.seat.value.Behaviour;
import dlsms.core.seat.value.Slot;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** The rules that apply only to extending a reservation. */
final class ExtensionRules {

    private ExtensionRules() {}

    /** Checks the length of the whole stay. A checked-in user may have extra time while nobody waits for the seat. */
    static Optional<Outcome.Rejected> tooLong(RuledRequest asked) {
        BookingRules rules = asked.rules();
        Reservation old = asked.old();
        int extra = old.status() == Status.CHECKED_IN
                ? rules.value(BookingRule.EXTRA_MINUTES).orElse(0)
                : 0;
        Duration length = stay(asked).length();
        return rules.value(BookingRule.MINUTES_MAX)
                .filter(max -> length.compareTo(Duration.ofMinutes(max)) > 0)
                .flatMap(max -> {
                    if (length.compareTo(Duration.ofMinutes(max + extra)) > 0) {
                        return Optional.of(Refusal.LONGER_THAN_ALLOWED.rejected(max + extra));
                    }
                    return isAwaited(asked) ? Optional.of(Refusal.OTHERS_WAIT.rejected(max)) : Optional.empty();
                });
    }

    /**
     * Returns whether another user waits for the seat, its area or its branch in the added time. From level 3 on,
     * users who are blocked or suspended are ignored.
     */
    private static boolean isAwaited(RuledRequest asked) {
        RuleContext context = asked.context();
        Seat seat = asked.seat();
        Slot added = asked.added();
        return context.state().waitlist().all().stream()
                .filter(entry -> entry.notified().isEmpty() && !entry.user().equals(asked.user()))
                .filter(entry -> entry.seat().map(seat.id()::equals).orElseGet(() -> entry.isForPlaceOf(seat)))
                .filter(entry -> !context.has(Behaviour.EXTENSIONS_IGNORE_BARRED_WAITERS)
                        || UserRules.refused(context, entry.user(), seat).isEmpty())
                .anyMatch(entry -> entry.span()
                        .map(added::overlaps)
                        .orElseGet(() -> entry.desired().map(added::contains).orElse(true)));
    }

    static Optional<Outcome.Rejected> tooOften(RuledRequest asked) {
        return asked.rules()
                .value(BookingRule.EXTENSIONS_MAX)
                .filter(max -> counts(asked.context(), asked.old())
                        && asked.old().details().extensions() >= max)
                .map(Refusal.EXTENDED_ENOUGH::rejected);
    }

    /** Returns the reservation with a later end, and with the extension counted. */
    static Reservation extended(RuleContext context, Reservation old, Instant end) {
        Reservation longer = old.until(end);
        return longer.with(Exemptions.extended(context, old, longer.slot())
                .withExtensions(old.details().extensions() + (counts(context, old) ? 1 : 0)));
    }

    /**
     * Returns whether an extension counts towards the limit on extensions. An extension before the start doesn't,
     * because the user could reserve the longer time instead.
     */
    private static boolean counts(RuleContext context, Reservation old) {
        return context.has(Behaviour.COUNTED_EXTENSIONS)
                && !context.actor().staff()
                && !context.now().isBefore(old.slot().start());
    }

    static Optional<Outcome.Rejected> tooEarly(RuledRequest asked) {
        return asked.rules().positive(BookingRule.EXTEND_WITHIN_MINUTES).flatMap(minutes -> {
            Instant first = extendedFrom(asked).minus(Duration.ofMinutes(minutes));
            return asked.now().isBefore(first)
                    ? Optional.of(Refusal.TOO_EARLY_TO_EXTEND.rejected(minutes).from(first))
                    : Optional.empty();
        });
    }

    /**
     * Returns the end time from which the earliest moment for extending is calculated. For extra time, this is the end
     * of the longest regular stay. Otherwise users could shorten a reservation to get the extra time at once.
     */
    private static Instant extendedFrom(RuledRequest asked) {
        Slot wanted = stay(asked);
        Instant end = asked.old().slot().end();
        if (!asked.rules().isOn(BookingRule.EXTRA_MINUTES)) {
            return end;
        }
        return asked.rules()
                .value(BookingRule.MINUTES_MAX)
                .map(max -> wanted.start().plus(Duration.ofMinutes(max)))
                .filter(usual -> usual.isAfter(end) && usual.isBefore(wanted.end()))
                .orElse(end);
    }

    private static Slot stay(RuledRequest asked) {
        return asked.context().inMinutes(asked.old().until(asked.slot().end()).staySlot());
    }
}
