package dlsms.core.rules;

import dlsms.core.hours.Calendar;
import dlsms.core.model.BookingRule;
import dlsms.core.model.BookingRules;
import dlsms.core.model.Cause;
import dlsms.core.model.Outcome;
import dlsms.core.model.PlaceRecord;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.RuleTextFormat;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.User;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.state.LiveReservation;
import dlsms.core.model.state.RuleBook;
import dlsms.core.model.value.Behaviour;
import dlsms.core.model.value.Micros;
import dlsms.core.model.value.Rights;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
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

    /** Replaces all rules for one combination of scope, date range and weekdays. */
    static Decision setRules(RuleContext context, LibraryCommand.SetBookingRules command) {
        return context.withResolvedScope(command.scope(), scope -> setRules(context, command, scope));
    }

    private static Decision setRules(RuleContext context, LibraryCommand.SetBookingRules command, Scope scope) {
        RuleBook book = context.state().rules();
        Optional<BookingRules> before = book.get(scope, command.terms());
        return book.numberFor(scope, command.terms())
                .map(number -> new BookingRules(number, scope, command.values(), command.terms(), new TreeMap<>()))
                .map(after -> context.has(Behaviour.RULE_TERMS) ? after.withChangeTimes(before, context.now()) : after)
                .map(after -> Decision.ofSettings(Cause.BOOKING_RULES_SET, before, after, after.isEmpty()))
                .orElseGet(() -> Decision.of(Refusal.limitReached("bookingRulesMax", PlaceRecord.NUMBERS_MAX)));
    }

    /** Refuses a slot that the rules forbid in every part of the place, unless the user is exempt from the rules. */
    public static Optional<Outcome.Rejected> check(
            LibraryState state, Scope place, Optional<User> user, Slot slot, Instant now) {
        Rights own = user.map(User::rights).orElse(Rights.NONE);
        String group = User.groupOf(user);
        RuleBook book = state.rules();
        List<Optional<Outcome.Rejected>> all = Stream.concat(
                        Stream.of(place),
                        book.all().stream().map(BookingRules::scope).filter(place::encloses))
                .map(part -> book.resolve(part.of(group), slot.start()))
                .map(rules -> StaffRights.isExempt(own, rules)
                        ? Optional.<Outcome.Rejected>empty()
                        : check(rules, state, rules.scope(), slot, now))
                .toList();
        return all.stream().allMatch(Optional::isPresent) ? all.getFirst() : Optional.empty();
    }

    /** Returns a refusal if the rules never allow this slot in the place. */
    static Optional<Outcome.Rejected> check(
            BookingRules rules, LibraryState state, Scope place, Slot slot, Instant now) {
        Calendar calendar = state.calendars().at(place.of(""));
        return checkGroup(rules)
                .or(() -> SlotRules.check(state, rules, calendar, slot, now))
                .or(() -> checkLengthAndStart(rules, state, calendar, slot, now));
    }

    /**
     * Refuses a user whose group is not admitted.
     *
     * @param rules the user's effective rules, whose scope names the user's group
     */
    static Optional<Outcome.Rejected> checkGroup(BookingRules rules) {
        String group = rules.scope().group();
        String only = rules.text(BookingRule.GROUPS_ONLY).orElse("");
        if (!only.isEmpty() && !RuleTextFormat.hasItem(only, group)) {
            return Optional.of(Refusal.ONLY_FOR_GROUPS.rejected(BookingRule.GROUPS_ONLY.field(), only));
        }
        String excluded = rules.text(BookingRule.GROUPS_EXCLUDED).orElse("");
        return RuleTextFormat.hasItem(excluded, group)
                ? Optional.of(Refusal.NOT_FOR_GROUP.rejected(BookingRule.GROUPS_EXCLUDED.field(), excluded))
                : Optional.empty();
    }

    /**
     * Checks the length and the start time of a request. The remainder of a stay may be shorter than the minimum
     * length. The maximum length applies to the whole stay. If the same maximum covers both the old and the new seat,
     * the stay may exceed it by {@code EXTRA_MINUTES}. Below level 4, such a stay has no maximum.
     */
    static Optional<Outcome.Rejected> checkLengthAndStart(BookingAttempt attempt) {
        RuleContext context = attempt.context();
        Optional<Reservation> old = attempt.request().startedStay(context);
        if (old.isEmpty()) {
            return checkLengthAndStart(
                    attempt.rules(),
                    context.state(),
                    attempt.calendar(),
                    context.truncatedIfStarted(attempt.slot()),
                    attempt.now());
        }
        Slot stay = context.truncatedIfStarted(
                old.get().withEnd(attempt.slot().end()).staySlot());
        if (!context.isSameLimit(
                BookingRule.MINUTES_MAX,
                attempt.user(),
                old.get().seat(),
                attempt.seat().id())) {
            return checkMaxLength(attempt.rules(), stay);
        }
        int extra = attempt.rules().value(BookingRule.EXTRA_MINUTES).orElse(0);
        return context.has(Behaviour.CONTINUATION_CHECKS)
                ? checkMaxLength(attempt.rules(), new Slot(stay.start().plus(Duration.ofMinutes(extra)), stay.end()))
                : Optional.empty();
    }

    private static Optional<Outcome.Rejected> checkMaxLength(BookingRules rules, Slot slot) {
        return rules.has(BookingRule.MINUTES_MAX)
                        && slot.lengthMicros() > Micros.ofMinutes(rules.get(BookingRule.MINUTES_MAX))
                ? Optional.of(Refusal.LONGER_THAN_ALLOWED.rejected(rules.get(BookingRule.MINUTES_MAX)))
                : Optional.empty();
    }

    private static Optional<Outcome.Rejected> checkLengthAndStart(
            BookingRules rules, LibraryState state, Calendar calendar, Slot slot, Instant now) {
        Optional<Outcome.Rejected> wrongLength = checkMinLength(rules, slot).or(() -> checkMaxLength(rules, slot));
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
                : nextUtcStep(slot.start(), step);
        return next.equals(slot.start())
                ? Optional.empty()
                : Optional.of(Refusal.START_BETWEEN_STEPS.rejected(step).retryableFrom(next));
    }

    static Optional<Outcome.Rejected> checkMinLength(BookingRules rules, Slot slot) {
        return rules.has(BookingRule.MINUTES_MIN)
                        && slot.lengthMicros() < Micros.ofMinutes(rules.get(BookingRule.MINUTES_MIN))
                ? Optional.of(Refusal.TOO_SHORT.rejected(rules.get(BookingRule.MINUTES_MIN)))
                : Optional.empty();
    }

    private static Instant nextUtcStep(Instant start, int minutes) {
        Duration step = Duration.ofMinutes(minutes);
        long past = start.toEpochMilli() % step.toMillis();
        return past == 0 ? start : start.minusMillis(past).plus(step);
    }

    /**
     * Refuses a request that exceeds the number of seats that a user may hold at the same time.
     *
     * @param slot the whole time of the request, or the time that it adds to a reservation
     */
    static Optional<Outcome.Rejected> checkSimultaneousSeats(BookingAttempt attempt, Slot slot) {
        if (attempt.context().has(Behaviour.SEAT_LIMIT_OF_HELD_SEATS)) {
            return SimultaneousSeatLimit.check(attempt, slot);
        }
        return attempt.rules().value(BookingRule.SEATS_AT_A_TIME_MAX).flatMap(max -> {
            List<Slot> overlapping = openSlots(attempt.now(), attempt.others())
                    .filter(slot::overlaps)
                    .toList();
            return overlapping.size() >= max
                    ? Optional.of(Refusal.HAS_SEAT_THEN.rejected(overlapping.getFirst()))
                    : Optional.empty();
        });
    }

    static Optional<Outcome.Rejected> checkOpenReservations(BookingAttempt attempt) {
        int max = attempt.rules().limit(BookingRule.OPEN_RESERVATIONS_MAX);
        if (attempt.others().size() < max) {
            return Optional.empty();
        }
        List<Slot> open = openSlots(attempt.now(), attempt.countedTowards(BookingRule.OPEN_RESERVATIONS_MAX))
                .toList();
        // The user can reserve again as soon as enough open reservations have ended.
        return open.size() >= max
                ? Optional.of(Refusal.TOO_MANY_OPEN
                        .rejected(max)
                        .retryableFrom(open.get(open.size() - max).end()))
                : Optional.empty();
    }

    /**
     * Refuses a stay that is too close in time to another of the user's stays. Stays with the same start are exempt.
     */
    static Optional<Outcome.Rejected> checkGap(BookingAttempt attempt) {
        if (!attempt.rules().isEnabled(BookingRule.GAP_MINUTES) || attempt.isUncounted()) {
            return Optional.empty();
        }
        int minutes = attempt.rules().get(BookingRule.GAP_MINUTES);
        Duration gap = Duration.ofMinutes(minutes);
        var near =
                new Slot(attempt.slot().start().minus(gap), attempt.slot().end().plus(gap));
        Instant start = attempt.request()
                .startedStay(attempt.context())
                .map(Reservation::staySlot)
                .orElse(attempt.slot())
                .start();
        return attempt.countedTowards(BookingRule.GAP_MINUTES).stream()
                .filter(each -> LocalDayRules.isCounted(each, attempt.now()) && !each.isInterrupted())
                .map(LiveReservation::toReservation)
                .filter(each -> each.slot().overlaps(near)
                        && !attempt.request().isSameStay(each)
                        && !each.staySlot().start().equals(start))
                .findFirst()
                .map(other -> Refusal.GAP_TOO_SHORT.rejected(other.slot(), minutes));
    }

    /** Returns the slots of the open reservations, ordered by their end. */
    private static Stream<Slot> openSlots(Instant now, List<LiveReservation> reservations) {
        return reservations.stream()
                .map(LiveReservation::toReservation)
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
                ? Optional.of(context.notBeforeNow(slot.start()).plus(Duration.ofMinutes(minutes)))
                : Optional.empty();
    }

    /** Returns the earliest time for a check-in. */
    static Instant earliestCheckIn(RuleContext context, Reservation reservation) {
        int early = context.rules(reservation)
                .value(BookingRule.CHECK_IN_EARLY_MINUTES)
                .orElse(0);
        return reservation.slot().start().minus(Duration.ofMinutes(early));
    }
}
