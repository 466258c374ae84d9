package dlsms.feature.reservations;

import dlsms.core.hours.Calendar;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatCriteria;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.LibraryRules;
import dlsms.core.rules.eligibility.BookingRuleChecks;
import dlsms.core.rules.eligibility.EndChoices;
import dlsms.core.rules.eligibility.SlotRules;
import dlsms.core.rules.eligibility.StartChoices;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The times that are worth trying in an area instead of a wanted period, best first. Immutable.
 *
 * @param days the starts after the wanted one, for each day that they touch
 */
record AlternativeTimes(Slot wanted, Calendar calendar, List<StartChoices> days) {

    /** Nothing shorter is suggested. */
    private static final Duration LENGTH_MIN = Duration.ofMinutes(15);

    /** How much later a suggested start can be. No reservation is much longer either. */
    private static final Duration DAY = Duration.ofHours(24);

    /** Includes the longest period that begins at the last start, on a day with a change of the clocks. */
    private static final Duration RANGE = Duration.ofHours(50);

    private static final int ROUND_TIME_MINUTES = 15;

    /** @param seat any seat of the area */
    static AlternativeTimes of(LibraryState state, Seat seat, SeatCriteria criteria) {
        Calendar calendar = state.calendars().at(seat);
        Instant last = criteria.slot().start().plus(DAY);
        List<StartChoices> days = new ArrayList<>();
        Instant from = criteria.slot().start().plus(1, ChronoUnit.MINUTES);
        while (from.isBefore(last)) {
            Instant nextDay =
                    calendar.startOfOpeningDay(calendar.openingDay(from).plusDays(1));
            Instant until = nextDay.isAfter(from) && nextDay.isBefore(last) ? nextDay : last;
            days.add(new StartChoices(
                    LibraryRules.rulesFor(state, seat, criteria.user(), from), calendar, new Slot(from, until)));
            from = until;
        }
        return new AlternativeTimes(criteria.slot(), calendar, List.copyOf(days));
    }

    /** Returns the period that contains all the times to try. */
    Slot range() {
        return new Slot(wanted.start(), wanted.start().plus(RANGE));
    }

    /** Returns the periods with the same start and an earlier end. A limit can be reached at any minute. */
    static List<Slot> shorterThan(Slot period) {
        return minutesWithin(period).stream()
                .map(end -> new Slot(period.start(), end))
                .toList();
    }

    /** Returns the times for a change of seats: round ones first, and otherwise the latest. */
    List<Instant> changes() {
        return minutesWithin(wanted).stream()
                .filter(time -> !time.plus(LENGTH_MIN).isAfter(wanted.end()))
                .sorted(Comparator.comparing(
                        time -> !calendar.nextStep(time, ROUND_TIME_MINUTES).equals(time)))
                .toList();
    }

    private static List<Instant> minutesWithin(Slot period) {
        Instant first = period.start().plus(LENGTH_MIN).plusSeconds(59).truncatedTo(ChronoUnit.MINUTES);
        return Stream.iterate(first, period.end()::isAfter, time -> time.plus(1, ChronoUnit.MINUTES))
                .limit(DAY.toMinutes())
                .toList()
                .reversed();
    }

    /** Returns for each later start the periods that are closest to the wanted length and end by closing time. */
    List<Slot> later() {
        return forEachStart(choices -> {
            Instant exact = choices.after().plus(wanted.length());
            List<Instant> ends = endsByClosingTime(choices);
            Stream<Instant> closest = Stream.concat(
                            ends.reversed().stream()
                                    .filter(end -> !end.isAfter(exact))
                                    .limit(1),
                            ends.stream().filter(end -> !end.isBefore(exact)).limit(1))
                    .sorted(Comparator.comparing(
                            end -> Duration.between(end, exact).abs()));
            return Stream.concat(closest, Stream.of(exact).filter(end -> calendar.isOpen(choices.after(), end)))
                    .distinct();
        });
    }

    /** Returns for each later start the shortest period that slots, steps and the minimum length allow. */
    List<Slot> shortestLater(Instant now) {
        return forEachStart(choices -> endsByClosingTime(choices).stream()
                .filter(end -> {
                    var period = new Slot(choices.after(), end);
                    return BookingRuleChecks.checkMinLength(choices.rules(), calendar, period)
                            .or(() -> SlotRules.check(choices.rules(), calendar, period, now))
                            .isEmpty();
                })
                .limit(1));
    }

    private List<Slot> forEachStart(Function<EndChoices, Stream<Instant>> endsOf) {
        return days.stream()
                .flatMap(day -> day.starts().stream()
                        .map(start -> new EndChoices(day.rules(), calendar, start, start, wanted.start())))
                .flatMap(choices -> endsOf.apply(choices).map(end -> new Slot(choices.after(), end)))
                .toList();
    }

    private List<Instant> endsByClosingTime(EndChoices choices) {
        Instant closing = calendar.openUntil(choices.after(), choices.after().plus(DAY));
        return choices.regular().stream().filter(end -> !end.isAfter(closing)).toList();
    }
}
