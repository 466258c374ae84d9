package dlsms.core.rules;

import dlsms.core.hours.Calendar;
import dlsms.core.hours.OpenSpan;
import dlsms.core.seat.Actor;
import dlsms.core.seat.BookingRule;
import dlsms.core.seat.BookingRules;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.RuleText;
import dlsms.core.seat.Seat;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.Behaviour;
import dlsms.core.seat.value.Micros;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Checks fixed time slots and length steps. */
public final class SlotRules {

    private SlotRules() {}

    static Optional<Outcome.Rejected> refused(RuledRequest asked) {
        // The remainder of a moved or resumed reservation may have any length.
        boolean isRest = asked.request().instead().isPresent()
                && asked.path() != BookingPath.EXTEND
                && !asked.slot().start().isAfter(asked.now());
        return isRest
                ? notASlot(asked.context().state(), asked.rules(), asked.calendar(), asked.slot(), asked.now())
                : refusedAsNew(asked);
    }

    static Optional<Outcome.Rejected> refusedAsNew(RuledRequest asked) {
        return refused(asked.context().state(), asked.rules(), asked.calendar(), asked.slot(), asked.now());
    }

    /** Refuses a slot that doesn't match the fixed slots or the length steps. */
    static Optional<Outcome.Rejected> refused(
            SeatState state, BookingRules rules, Calendar calendar, Slot slot, Instant now) {
        Optional<Outcome.Rejected> notASlot = notASlot(state, rules, calendar, slot, now);
        return notASlot.isPresent() ? notASlot : betweenSteps(rules, calendar, slot, now);
    }

    private static Optional<Outcome.Rejected> notASlot(
            SeatState state, BookingRules rules, Calendar calendar, Slot wanted, Instant now) {
        return rules.text(BookingRule.SLOTS).flatMap(text -> {
            List<Slot> slots = slots(state, text, calendar, wanted.start());
            boolean hasBegun = !wanted.start().isAfter(now);
            boolean fits = slots.stream()
                    .filter(first -> hasBegun
                            ? first.contains(wanted.start())
                            : first.start().equals(wanted.start()))
                    .anyMatch(first -> leadsTo(slots, first.end(), wanted.end()));
            Optional<Instant> next = slots.stream()
                    .map(Slot::start)
                    .filter(start -> !start.isBefore(wanted.start()))
                    .findFirst();
            return fits
                    ? Optional.empty()
                    : Optional.of(Refusal.NOT_A_SLOT
                            .rejected(BookingRule.SLOTS.field(), text)
                            .from(next));
        });
    }

    /**
     * Returns the fixed slots near a moment, in order. From level 3 on, the parts of a slot that lie within opening
     * hours are slots too.
     */
    private static List<Slot> slots(SeatState state, String text, Calendar calendar, Instant moment) {
        List<Slot> whole = around(text, calendar, moment);
        return !state.has(Behaviour.PARTLY_OPEN_FIXED_SLOTS)
                ? whole
                : whole.stream()
                        .flatMap(
                                slot -> Stream.concat(OpeningRules.openParts(calendar, slot).stream(), Stream.of(slot)))
                        .distinct()
                        .sorted(Slot.ORDER)
                        .toList();
    }

    /** Returns whether consecutive slots cover exactly the time between two moments. */
    private static boolean leadsTo(List<Slot> slots, Instant from, Instant to) {
        var reached = new TreeSet<>(List.of(from));
        slots.stream().filter(slot -> reached.contains(slot.start())).forEachOrdered(slot -> reached.add(slot.end()));
        return reached.contains(to);
    }

    /** Returns the listed periods on the moment's day and on the days before and after it, in order. */
    static List<Slot> around(String list, Calendar calendar, Instant moment) {
        List<OpenSpan> spans = RuleText.items(list).stream()
                .flatMap(item -> RuleText.span(item).stream())
                .toList();
        LocalDate today = calendar.day(moment);
        return Stream.of(today.minusDays(1), today, today.plusDays(1))
                .flatMap(day -> spans.stream()
                        .map(span -> new Slot(span.begin(day, calendar.zone()), span.end(day, calendar.zone()))))
                .filter(slot -> slot.start().isBefore(slot.end()))
                .toList();
    }

    /** Checks the length step. A reservation that starts now may instead end on a step counted from midnight. */
    private static Optional<Outcome.Rejected> betweenSteps(
            BookingRules rules, Calendar calendar, Slot slot, Instant now) {
        if (!rules.has(BookingRule.LENGTH_STEP_MINUTES)) {
            return Optional.empty();
        }
        int step = rules.get(BookingRule.LENGTH_STEP_MINUTES);
        boolean fits = slot.start().isAfter(now)
                ? isMultiple(slot, step)
                : isMultiple(slot.inMinutes(), step)
                        || calendar.nextStep(slot.end(), step).equals(slot.end());
        return fits ? Optional.empty() : Optional.of(Refusal.LENGTH_BETWEEN_STEPS.rejected(step));
    }

    private static boolean isMultiple(Slot slot, int minutes) {
        return slot.micros() % Micros.ofMinutes(minutes) == 0;
    }

    /**
     * Returns the end times to try for a stay that starts or continues at a moment, best first.
     *
     * @param after now, or the end of the user's reservation
     * @param usual the end times to try if neither slots nor steps are set
     */
    public static List<Instant> ends(SeatState state, Seat seat, UserId user, Instant after, List<Instant> usual) {
        BookingRules rules = new RuleContext(state, Actor.SYSTEM, after).rules(seat, user);
        Calendar calendar = state.calendars().at(seat);
        Stream<Instant> ofSlots = rules.text(BookingRule.SLOTS).stream()
                .flatMap(text -> slots(state, text, calendar, after).stream())
                .filter(slot -> slot.contains(after))
                .map(Slot::end);
        Stream<Instant> ofSteps = rules.value(BookingRule.LENGTH_STEP_MINUTES).stream()
                .flatMap(step -> Stream.concat(
                        usual.stream().map(end -> calendar.nextStep(end, step)),
                        Stream.of(after.plus(Duration.ofMinutes(step)))));
        List<Instant> fitting = Stream.concat(ofSlots, ofSteps).distinct().toList();
        return fitting.isEmpty() ? usual : fitting;
    }
}
