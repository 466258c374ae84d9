package dlsms.core.rules.eligibility;

import dlsms.core.hours.Calendar;
import dlsms.core.model.BookingRule;
import dlsms.core.model.BookingRules;
import dlsms.core.model.Policy;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.context.OpeningPeriods;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the shortest stay that the opening hours, slots, steps and lengths allow for each start. A seat that is free
 * for any stay is free for one of these. Immutable.
 *
 * @param rules those of one opening day
 */
public record ShortestStays(Policy policy, Calendar calendar, BookingRules rules) {

    private static final Instant LONG_AGO = Instant.EPOCH;
    private static final Duration MINUTE = Duration.ofMinutes(1);

    /**
     * Returns the stays that start in a period and that it isn't too late to ask for, ordered by start. The limits on
     * reserving ahead are ignored. There are none if the rules allow the user no reservations.
     */
    public List<Slot> startingIn(Slot period, Instant now) {
        if (BookingRuleChecks.checkGroup(rules).isPresent() || rules.allowsOnlyWalkIns()) {
            return List.of();
        }
        boolean hasDeadline =
                DeadlineRules.latestRequestTime(rules, calendar, now).isPresent();
        Stream<Slot> later = OpeningPeriods.openParts(calendar, period).stream()
                .flatMap(open -> hasFixedSlots() ? inSlots(open) : withStarts(open, steps(open.start(), open.end())))
                .filter(stay -> stay.start().isAfter(now) && !(hasDeadline && isTooLate(stay, now)));
        return Stream.concat(period.contains(now) ? immediate(now).stream() : Stream.empty(), later)
                .toList();
    }

    private boolean isTooLate(Slot stay, Instant now) {
        return now.isAfter(
                DeadlineRules.latestRequestTime(rules, calendar, stay.start()).orElseThrow());
    }

    /** Returns some stays that start in an opening period, among them the first and the last. */
    Stream<Slot> includingFirstAndLast(Slot open) {
        if (hasFixedSlots()) {
            return inSlots(open);
        }
        Instant latest = calendar.openUntil(
                        open.start(), open.end().minus(MINUTE).plus(length()))
                .minus(length());
        return withStarts(
                open,
                Stream.concat(
                        Stream.of(calendar.nextStep(open.start(), startStep())),
                        steps(latest.minus(Duration.ofMinutes(startStep())), latest)));
    }

    /** A stay that starts at once may start between steps, or inside a fixed slot. */
    private Optional<Slot> immediate(Instant now) {
        Instant start = now.truncatedTo(ChronoUnit.MINUTES);
        Stream<Instant> ends = hasFixedSlots()
                ? SlotRules.possibleEnds(fixedSlots(now), start, now)
                : Stream.iterate(start, end -> !end.isAfter(start.plus(length())), end -> end.plus(MINUTE));
        return ends.filter(end -> isAllowed(new Slot(start, end), now))
                .findFirst()
                .map(end -> new Slot(now, end));
    }

    private Stream<Slot> inSlots(Slot open) {
        List<Slot> slots = fixedSlots(open.start());
        return slots.stream()
                .map(Slot::start)
                .filter(open::contains)
                .distinct()
                .flatMap(start -> SlotRules.possibleEnds(slots, start, LONG_AGO)
                        .map(end -> new Slot(start, end))
                        .filter(stay -> isAllowed(stay, LONG_AGO))
                        .findFirst()
                        .stream());
    }

    private Stream<Slot> withStarts(Slot open, Stream<Instant> starts) {
        Duration length = length();
        return starts.filter(open::contains)
                .map(start -> new Slot(start, start.plus(length)))
                .filter(stay -> isAllowed(stay, LONG_AGO));
    }

    private Stream<Instant> steps(Instant first, Instant last) {
        int step = startStep();
        return Stream.iterate(
                calendar.nextStep(first, step),
                start -> !start.isAfter(last),
                start -> calendar.nextStep(start.plus(MINUTE), step));
    }

    /** Checks everything but the fixed slots, from which the stay is made if there are any. */
    private boolean isAllowed(Slot stay, Instant now) {
        return stay.end().isAfter(stay.start())
                && BookingRuleChecks.checkLengthAndStart(rules, calendar, stay, now)
                        .isEmpty()
                && policy.checkLength(stay, calendar, now).isEmpty()
                && calendar.isOpen(stay.start(), stay.end())
                && SlotRules.checkLengthStep(rules, calendar, stay, now).isEmpty();
    }

    private boolean hasFixedSlots() {
        return rules.textValue(BookingRule.SLOTS).isPresent();
    }

    private List<Slot> fixedSlots(Instant moment) {
        return rules.textValue(BookingRule.SLOTS)
                .map(text -> SlotRules.fixedSlots(text, calendar, moment))
                .orElse(List.of());
    }

    private int startStep() {
        return rules.value(BookingRule.START_STEP_MINUTES).orElse(1);
    }

    private Duration length() {
        int step = rules.value(BookingRule.LENGTH_STEP_MINUTES).orElse(1);
        int minutesMin = rules.positiveValue(BookingRule.MINUTES_MIN).orElse(1);
        return Duration.ofMinutes((long) Math.ceilDiv(minutesMin, step) * step);
    }
}
