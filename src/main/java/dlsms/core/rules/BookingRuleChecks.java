package dlsms.core.rules;

import dlsms.core.hours.Calendar;
import dlsms.core.seat.BookingRule;
import dlsms.core.seat.BookingRules;
import dlsms.core.seat.Cause;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.PlaceRecord;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.RuleText;
import dlsms.core.seat.Scope;
import dlsms.core.seat.Seat;
import dlsms.core.seat.User;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.state.LiveReservation;
import dlsms.core.seat.state.RuleBook;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.Behaviour;
import dlsms.core.seat.value.Micros;
import dlsms.core.seat.value.Rights;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Sets booking rules and checks requests against them. Staff are exempt; the audit log records their actions. */
public final class BookingRuleChecks {

    private BookingRuleChecks() {}

    /** Replaces all rules of one scope, period and choice of weekdays. */
    static Decision set(RuleContext context, SeatCommand.SetBookingRules command) {
        return context.at(command.scope(), scope -> set(context, command, scope));
    }

    private static Decision set(RuleContext context, SeatCommand.SetBookingRules command, Scope scope) {
        RuleBook book = context.state().rules();
        Optional<BookingRules> before = book.get(scope, command.terms());
        return book.numberFor(scope, command.terms())
                .map(number -> new BookingRules(number, scope, command.values(), command.terms(), new TreeMap<>()))
                .map(after -> context.has(Behaviour.RULE_TERMS) ? after.replacing(before, context.now()) : after)
                .map(after -> Decision.set(Cause.BOOKING_RULES_SET, before, after, after.isEmpty()))
                .orElseGet(() -> Decision.of(Refusal.limitReached("bookingRulesMax", PlaceRecord.NUMBERS_MAX)));
    }

    /** Returns a refusal if the rules bind the user and forbid this slot in every part of a place. */
    public static Optional<Outcome.Rejected> refused(
            SeatState state, Scope place, Optional<User> user, Slot slot, Instant now) {
        Rights own = user.map(User::rights).orElse(Rights.NONE);
        String group = User.groupOf(user);
        RuleBook book = state.rules();
        List<Optional<Outcome.Rejected>> all = Stream.concat(
                        Stream.of(place),
                        book.all().stream().map(BookingRules::scope).filter(place::holds))
                .map(part -> book.asked(part.of(group), slot.start()))
                .map(rules -> StaffRights.isExempt(own, rules)
                        ? Optional.<Outcome.Rejected>empty()
                        : refused(rules, state, rules.scope(), slot, now))
                .toList();
        return all.stream().allMatch(Optional::isPresent) ? all.getFirst() : Optional.empty();
    }

    /** Returns a refusal if the rules never allow this slot in the place. */
    static Optional<Outcome.Rejected> refused(
            BookingRules rules, SeatState state, Scope place, Slot slot, Instant now) {
        Calendar calendar = state.calendars().at(place.of(""));
        return wrongGroup(rules)
                .or(() -> SlotRules.refused(state, rules, calendar, slot, now))
                .or(() -> wrongTime(rules, state, calendar, slot, now));
    }

    /**
     * Refuses a user whose group is not admitted.
     *
     * @param rules the user's effective rules, whose scope names the user's group
     */
    static Optional<Outcome.Rejected> wrongGroup(BookingRules rules) {
        String group = rules.scope().group();
        String only = rules.text(BookingRule.GROUPS_ONLY).orElse("");
        if (!only.isEmpty() && !RuleText.hasItem(only, group)) {
            return Optional.of(Refusal.ONLY_FOR_GROUPS.rejected(BookingRule.GROUPS_ONLY.field(), only));
        }
        String excluded = rules.text(BookingRule.GROUPS_EXCLUDED).orElse("");
        return RuleText.hasItem(excluded, group)
                ? Optional.of(Refusal.NOT_FOR_GROUP.rejected(BookingRule.GROUPS_EXCLUDED.field(), excluded))
                : Optional.empty();
    }

    /**
     * Checks the length and the start time of a request. The remainder of a stay may be shorter than the minimum
     * length. The maximum length applies to the whole stay. Under the same maximum, the stay keeps its extra time,
     * and below level 4 any length.
     */
    static Optional<Outcome.Rejected> wrongTime(RuledRequest asked) {
        RuleContext context = asked.context();
        Optional<Reservation> old = asked.request().startedStay(context);
        if (old.isEmpty()) {
            return wrongTime(
                    asked.rules(), context.state(), asked.calendar(), context.inMinutes(asked.slot()), asked.now());
        }
        Slot stay = context.inMinutes(old.get().until(asked.slot().end()).staySlot());
        if (!context.isSameLimit(
                BookingRule.MINUTES_MAX,
                asked.user(),
                old.get().seat(),
                asked.seat().id())) {
            return tooLong(asked.rules(), stay);
        }
        int extra = asked.rules().value(BookingRule.EXTRA_MINUTES).orElse(0);
        return context.has(Behaviour.CONTINUATION_CHECKS)
                ? tooLong(asked.rules(), new Slot(stay.start().plus(Duration.ofMinutes(extra)), stay.end()))
                : Optional.empty();
    }

    private static Optional<Outcome.Rejected> tooLong(BookingRules rules, Slot slot) {
        return rules.has(BookingRule.MINUTES_MAX)
                        && slot.micros() > Micros.ofMinutes(rules.get(BookingRule.MINUTES_MAX))
                ? Optional.of(Refusal.LONGER_THAN_ALLOWED.rejected(rules.get(BookingRule.MINUTES_MAX)))
                : Optional.empty();
    }

    private static Optional<Outcome.Rejected> wrongTime(
            BookingRules rules, SeatState state, Calendar calendar, Slot slot, Instant now) {
        Optional<Outcome.Rejected> wrongLength = tooShort(rules, slot).or(() -> tooLong(rules, slot));
        if (wrongLength.isPresent()) {
            return wrongLength;
        }
        if (!rules.has(BookingRule.START_STEP_MINUTES) || !slot.start().isAfter(now)) {
            return Optional.empty();
        }
        int step = rules.get(BookingRule.START_STEP_MINUTES);
        // Below level 2 the steps were counted from midnight in UTC.
        Instant next = state.has(Behaviour.LOCAL_START_STEPS)
                ? calendar.nextStep(slot.start(), step)
                : nextStepOfUtc(slot.start(), step);
        return next.equals(slot.start())
                ? Optional.empty()
                : Optional.of(Refusal.START_BETWEEN_STEPS.rejected(step).from(next));
    }

    static Optional<Outcome.Rejected> tooShort(BookingRules rules, Slot slot) {
        return rules.has(BookingRule.MINUTES_MIN)
                        && slot.micros() < Micros.ofMinutes(rules.get(BookingRule.MINUTES_MIN))
                ? Optional.of(Refusal.TOO_SHORT.rejected(rules.get(BookingRule.MINUTES_MIN)))
                : Optional.empty();
    }

    private static Instant nextStepOfUtc(Instant start, int minutes) {
        Duration step = Duration.ofMinutes(minutes);
        long past = start.toEpochMilli() % step.toMillis();
        return past == 0 ? start : start.minusMillis(past).plus(step);
    }

    /**
     * Refuses a request that exceeds the number of seats that a user may hold at the same time.
     *
     * @param slot the whole time of the request, or the time that it adds to a reservation
     */
    static Optional<Outcome.Rejected> hasSeatThen(RuledRequest asked, Slot slot) {
        if (asked.context().has(Behaviour.SEAT_LIMIT_OF_HELD_SEATS)) {
            return SeatsAtATime.refused(asked, slot);
        }
        return asked.rules().value(BookingRule.SEATS_AT_A_TIME_MAX).flatMap(max -> {
            List<Slot> then =
                    open(asked.now(), asked.others()).filter(slot::overlaps).toList();
            return then.size() >= max ? Optional.of(Refusal.HAS_SEAT_THEN.rejected(then.getFirst())) : Optional.empty();
        });
    }

    static Optional<Outcome.Rejected> tooMany(RuledRequest asked) {
        int max = asked.rules().limit(BookingRule.OPEN_RESERVATIONS_MAX);
        if (asked.others().size() < max) {
            return Optional.empty();
        }
        List<Slot> open = open(asked.now(), asked.countedWith(BookingRule.OPEN_RESERVATIONS_MAX))
                .toList();
        // The user can reserve again as soon as enough open reservations have ended.
        return open.size() >= max
                ? Optional.of(Refusal.TOO_MANY_OPEN
                        .rejected(max)
                        .from(open.get(open.size() - max).end()))
                : Optional.empty();
    }

    /**
     * Refuses a stay that is too close in time to another of the user's stays. Stays with the same start are exempt.
     */
    static Optional<Outcome.Rejected> tooClose(RuledRequest asked) {
        if (!asked.rules().isOn(BookingRule.GAP_MINUTES) || asked.isUncounted()) {
            return Optional.empty();
        }
        int minutes = asked.rules().get(BookingRule.GAP_MINUTES);
        Duration gap = Duration.ofMinutes(minutes);
        var near = new Slot(asked.slot().start().minus(gap), asked.slot().end().plus(gap));
        Instant start = asked.request()
                .startedStay(asked.context())
                .map(Reservation::staySlot)
                .orElse(asked.slot())
                .start();
        return asked.countedWith(BookingRule.GAP_MINUTES).stream()
                .filter(each -> LocalDayRules.counts(each, asked.now()) && !each.isInterrupted())
                .map(LiveReservation::reservation)
                .filter(each -> each.slot().overlaps(near)
                        && !asked.request().isSameStay(each)
                        && !each.staySlot().start().equals(start))
                .findFirst()
                .map(other -> Refusal.GAP_TOO_SHORT.rejected(other.slot(), minutes));
    }

    /** Returns the slots of the open reservations, ordered by their end. */
    private static Stream<Slot> open(Instant now, List<LiveReservation> reservations) {
        return reservations.stream()
                .map(LiveReservation::reservation)
                .filter(each -> each.status().isOpen() && each.slot().end().isAfter(now))
                .map(Reservation::slot)
                .sorted(Comparator.comparing(Slot::end));
    }

    /** Returns the check-in deadline, or empty if the default grace period applies. */
    static Optional<Instant> checkInDeadline(RuleContext context, Seat seat, UserId user, Slot slot) {
        int minutes = context.rules(seat, user)
                .value(BookingRule.CHECK_IN_LATE_MINUTES)
                .orElse(0);
        return minutes > 0
                ? Optional.of(context.fromNow(slot.start()).plus(Duration.ofMinutes(minutes)))
                : Optional.empty();
    }

    /** Returns the earliest time for a check-in. */
    static Instant checkInFrom(RuleContext context, Reservation reservation) {
        int early = context.rules(reservation)
                .value(BookingRule.CHECK_IN_EARLY_MINUTES)
                .orElse(0);
        return reservation.slot().start().minus(Duration.ofMinutes(early));
    }
}
