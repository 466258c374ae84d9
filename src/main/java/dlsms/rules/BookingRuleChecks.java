package dlsms.rules;

import dlsms.seat.BookingRule;
import dlsms.seat.BookingRules;
import dlsms.seat.Cause;
import dlsms.seat.Level;
import dlsms.seat.Outcome;
import dlsms.seat.PlaceRecord;
import dlsms.seat.Refusal;
import dlsms.seat.Reservation;
import dlsms.seat.RuleBook;
import dlsms.seat.RuleText;
import dlsms.seat.Scope;
import dlsms.seat.Seat;
import dlsms.seat.SeatCommand;
import dlsms.seat.SeatState;
import dlsms.seat.Slot;
import dlsms.seat.User;
import dlsms.seat.UserId;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Sets the rules for booking, and holds people to them. Staff are not bound: the audit log says that they did it. */
public final class BookingRuleChecks {

    private BookingRuleChecks() {}

    /** All that is set for a place, in one step. */
    static Decision set(RuleContext context, SeatCommand.SetBookingRules command) {
        return context.at(command.scope(), scope -> set(context, command, scope));
    }

    private static Decision set(RuleContext context, SeatCommand.SetBookingRules command, Scope scope) {
        RuleBook book = context.state().rules();
        Optional<BookingRules> before = book.get(scope, command.terms().days());
        return book.numberFor(scope, command.terms().days())
                .map(number -> new BookingRules(number, scope, command.values(), command.terms(), new TreeMap<>()))
                .map(after -> context.isFrom(Level.TWO) ? after.replacing(before, context.now()) : after)
                .map(after -> Decision.set(Cause.BOOKING_RULES_SET, before, after, after.isEmpty()))
                .orElseGet(() -> Decision.of(Refusal.limitReached("bookingRulesMax", PlaceRecord.NUMBERS_MAX)));
    }

    /** Why this person can't have the seat then. @param others {@link SeatRequest#others} */
    static Optional<Outcome.Rejected> refused(
            RuleContext context, Seat seat, SeatRequest request, List<Reservation> others) {
        BookingRules rules = context.binding(seat, request.user());
        Slot slot = request.slot();
        return UserRules.refused(context, request.user())
                .or(() -> wrongGroup(rules))
                .or(() -> DeadlineRules.tooLateToAsk(rules, request, context.now()))
                .or(() -> request.instead().isPresent() && !slot.start().isAfter(context.now())
                        // The rest of a reservation that moves has any length.
                        ? SlotRules.notASlot(rules, context.calendar(seat), slot, context.now())
                        : SlotRules.refused(rules, context.calendar(seat), slot, context.now()))
                .or(() -> wrongTime(rules, context.state(), Scope.of(seat), context.inMinutes(slot), context.now()))
                .or(() -> DeadlineRules.tooEarlyToAsk(rules, slot.start(), context.now()))
                .or(() -> hasSeatThen(context, seat, request, others))
                .or(() -> tooMany(
                        context.now(),
                        rules,
                        context.countedWith(BookingRule.OPEN_RESERVATIONS_MAX, seat, request.user(), others)));
    }

    /**
     * Why somebody can have no seat of a place for exactly this time: the rules of all its parts forbid it. Staff of a
     * branch are not bound there.
     */
    public static Optional<Outcome.Rejected> refused(
            SeatState state, Scope place, Optional<User> user, Slot slot, Instant now) {
        List<String> own = user.map(each -> each.standing().branches()).orElse(List.of());
        if (own.contains(place.branch()) || !own.isEmpty() && place.branch().isEmpty()) {
            return Optional.empty();
        }
        String group = User.groupOf(user);
        RuleBook book = state.rules();
        List<Optional<Outcome.Rejected>> all = Stream.concat(
                        Stream.of(place),
                        book.all().stream().map(BookingRules::scope).filter(place::holds))
                .map(part -> refused(book.asked(part.of(group), slot.start()), state, part, slot, now))
                .toList();
        return all.stream().allMatch(Optional::isPresent) ? all.getFirst() : Optional.empty();
    }

    /** Why nobody whom the rules bind can ever have a seat of the place for exactly this time. */
    static Optional<Outcome.Rejected> refused(
            BookingRules rules, SeatState state, Scope place, Slot slot, Instant now) {
        return wrongGroup(rules)
                .or(() -> SlotRules.refused(rules, state.calendars().at(place.of("")), slot, now))
                .or(() -> wrongTime(rules, state, place, slot, now));
    }

    /** @param rules those in effect for a user, which name the user's group */
    static Optional<Outcome.Rejected> wrongGroup(BookingRules rules) {
        String group = rules.scope().group();
        return rules.text(BookingRule.GROUPS_ONLY)
                .filter(only -> !RuleText.items(only).contains(group))
                .map(only -> Refusal.ONLY_FOR_GROUPS.rejected(BookingRule.GROUPS_ONLY.field(), only))
                .or(() -> rules.text(BookingRule.GROUPS_EXCLUDED)
                        .filter(excluded -> RuleText.items(excluded).contains(group))
                        .map(excluded ->
                                Refusal.NOT_FOR_GROUP.rejected(BookingRule.GROUPS_EXCLUDED.field(), excluded)));
    }

    private static Optional<Outcome.Rejected> wrongTime(
            BookingRules rules, SeatState state, Scope place, Slot slot, Instant now) {
        return tooShort(rules, slot)
                .or(() -> tooLong(rules, slot))
                .or(() -> betweenSteps(rules, state, place, slot.start(), now));
    }

    static Optional<Outcome.Rejected> tooShort(BookingRules rules, Slot slot) {
        return rules.value(BookingRule.MINUTES_MIN)
                .filter(min -> slot.length().compareTo(Duration.ofMinutes(min)) < 0)
                .map(Refusal.TOO_SHORT::rejected);
    }

    private static Optional<Outcome.Rejected> tooLong(BookingRules rules, Slot slot) {
        return rules.value(BookingRule.MINUTES_MAX)
                .filter(max -> slot.length().compareTo(Duration.ofMinutes(max)) > 0)
                .map(Refusal.LONGER_THAN_ALLOWED::rejected);
    }

    static Optional<Outcome.Rejected> betweenSteps(
            BookingRules rules, SeatState state, Scope place, Instant start, Instant now) {
        return rules.value(BookingRule.START_STEP_MINUTES)
                .filter(any -> start.isAfter(now))
                .flatMap(step -> {
                    Instant next = LocalDayRules.ofSteps(state, place)
                            .map(calendar -> calendar.nextStep(start, step))
                            .orElseGet(() -> nextStepOfUtc(start, step));
                    return next.equals(start)
                            ? Optional.empty()
                            : Optional.of(
                                    Refusal.START_BETWEEN_STEPS.rejected(step).from(next));
                });
    }

    private static Instant nextStepOfUtc(Instant start, int minutes) {
        Duration step = Duration.ofMinutes(minutes);
        long past = start.toEpochMilli() % step.toMillis();
        return past == 0 ? start : start.minusMillis(past).plus(step);
    }

    /** Also of time that is added to a reservation. @param others {@link SeatRequest#others} */
    static Optional<Outcome.Rejected> hasSeatThen(
            RuleContext context, Seat seat, SeatRequest request, List<Reservation> others) {
        if (context.isFrom(Level.TWO)) {
            return SeatsAtATime.refused(context, seat, request, others);
        }
        BookingRules rules = context.binding(seat, request.user());
        return rules.value(BookingRule.SEATS_AT_A_TIME_MAX).flatMap(max -> {
            List<Slot> then =
                    open(context.now(), others).filter(request.slot()::overlaps).toList();
            return then.size() >= max ? Optional.of(Refusal.HAS_SEAT_THEN.rejected(then.getFirst())) : Optional.empty();
        });
    }

    private static Optional<Outcome.Rejected> tooMany(Instant now, BookingRules rules, List<Reservation> others) {
        return rules.value(BookingRule.OPEN_RESERVATIONS_MAX)
                .filter(max -> others.size() >= max)
                .flatMap(max -> {
                    List<Slot> open = open(now, others).toList();
                    // As soon as there are fewer by one.
                    return open.size() >= max
                            ? Optional.of(Refusal.TOO_MANY_OPEN
                                    .rejected(max)
                                    .from(open.get(open.size() - max).end()))
                            : Optional.empty();
                });
    }

    /** Those that are not over, by their end. */
    private static Stream<Slot> open(Instant now, List<Reservation> reservations) {
        return reservations.stream()
                .filter(each -> each.status().isOpen() && each.slot().end().isAfter(now))
                .map(Reservation::slot)
                .sorted(Comparator.comparing(Slot::end));
    }

    /** Until when somebody must have come; empty: the usual time after the start. */
    static Optional<Instant> checkInDeadline(RuleContext context, Seat seat, UserId user, Slot slot) {
        return context.rules(seat, user)
                .value(BookingRule.CHECK_IN_LATE_MINUTES)
                .filter(minutes -> minutes > 0)
                .map(minutes -> context.fromNow(slot.start()).plus(Duration.ofMinutes(minutes)));
    }

    /** From when on somebody can check in. */
    static Instant checkInFrom(RuleContext context, Reservation reservation) {
        int early = context.rules(reservation)
                .value(BookingRule.CHECK_IN_EARLY_MINUTES)
                .orElse(0);
        return reservation.slot().start().minus(Duration.ofMinutes(early));
    }
}
