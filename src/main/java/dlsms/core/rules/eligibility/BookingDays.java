package dlsms.core.rules.eligibility;

import dlsms.core.hours.Calendar;
import dlsms.core.hours.SpecialDay;
import dlsms.core.model.BookingDay;
import dlsms.core.model.BookingRules;
import dlsms.core.model.Outcome;
import dlsms.core.model.Policy;
import dlsms.core.model.Scope;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.context.OpeningPeriods;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * Says which days a group can reserve in an area. It tries the shortest stays of a day against the requirements that
 * depend only on place, group and time. It asks as of a moment long ago, so that each limit on reserving ahead refuses,
 * and names the time from which it would not.
 *
 * <p>It ignores two exceptions for a stay that starts at once: it may start between steps or inside a fixed slot, and
 * it may be the remainder of an awaited period.
 *
 * <p>The server lists the days, and the browser computes starts and ends. Days are the same for a whole group, so nodes
 * cache them. Each has the time of its release, because a yes or no would change exactly at the rush. Immutable.
 */
public final class BookingDays {

    private static final Instant LONG_AGO = Instant.EPOCH;

    /** An opening day can last until the next midnight but one, and a stay for a day and an hour from then. */
    private static final int DAYS_REACHED_MAX = 3;

    private final Policy policy;
    private final Calendar calendar;
    private final List<LocalDate> days;
    private final Map<LocalDate, BookingRules> rulesByDay = new TreeMap<>();
    private final Map<LocalDate, Optional<Instant>> drawTimes = new TreeMap<>();

    /**
     * Copies the rules and draw times from the state, which is cheap.
     *
     * @param scope the area and the group
     */
    public BookingDays(LibraryState state, Scope scope, LocalDate first, LocalDate last) {
        policy = state.policy();
        calendar = state.calendars().at(scope.of(""));
        days = first.datesUntil(last.plusDays(1)).toList();
        days.forEach(day -> drawTimes.put(day, state.draws().drawTime(scope.of(""), day)));
        first.minusDays(1) // clocks can go back across midnight
                .datesUntil(last.plusDays(DAYS_REACHED_MAX + 1))
                .forEach(day ->
                        rulesByDay.put(day, state.rules().resolve(scope, day).rules()));
    }

    /** Computes the days. May be called on any thread. */
    public List<BookingDay> list() {
        return days.stream().map(this::on).toList();
    }

    private BookingDay on(LocalDate day) {
        List<Slot> openPeriods = OpeningPeriods.openParts(
                calendar, new Slot(calendar.startOfOpeningDay(day), calendar.startOfOpeningDay(day.plusDays(1))));
        List<Slot> stays = openPeriods.stream()
                .flatMap(new ShortestStays(policy, calendar, rulesOn(day))::includingFirstAndLast)
                .toList();
        Optional<Instant> releaseTime = firstReleaseTime(stays);
        return new BookingDay(
                day,
                openPeriods.isEmpty() ? BookingDay.State.CLOSED : stateOfOpenDay(rulesOn(day), stays),
                openPeriods,
                calendar.specialDay(day).map(SpecialDay::reason).orElse(""),
                releaseTime,
                stays.stream()
                        .map(Slot::start)
                        .max(Comparator.naturalOrder())
                        .flatMap(last -> DeadlineRules.latestRequestTime(rulesOn(day), calendar, last)),
                releaseTime.flatMap(release -> drawTimes.get(day).filter(draw -> !draw.isBefore(release))));
    }

    private BookingRules rulesOn(LocalDate day) {
        return rulesByDay.get(day);
    }

    private static BookingDay.State stateOfOpenDay(BookingRules rules, List<Slot> stays) {
        if (BookingRuleChecks.checkGroup(rules).isPresent()) {
            return BookingDay.State.OTHER_GROUPS;
        }
        if (rules.allowsOnlyWalkIns()) {
            return BookingDay.State.WALK_IN_ONLY;
        }
        return stays.isEmpty() ? BookingDay.State.NO_TIME_FITS : BookingDay.State.RESERVABLE;
    }

    /** Of the stays that end on the same day, the one that starts first is released first. */
    private Optional<Instant> firstReleaseTime(List<Slot> stays) {
        var firstByLastDay = new TreeMap<LocalDate, Slot>();
        for (Slot stay : stays) {
            firstByLastDay.merge(OpeningPeriods.lastOpeningDay(calendar, stay), stay, BinaryOperator.minBy(Slot.ORDER));
        }
        return firstByLastDay.values().stream().map(this::releaseTime).min(Comparator.naturalOrder());
    }

    /** Returns when a stay can be reserved. One that runs into the next day must wait for that day too. */
    private Instant releaseTime(Slot stay) {
        Stream<Optional<Instant>> dailyLimits = calendar.openingDay(stay.start())
                .datesUntil(OpeningPeriods.lastOpeningDay(calendar, stay).plusDays(1))
                .flatMap(day -> Stream.of(
                        DeadlineRules.checkHoursAhead(rulesOn(day), stay.start(), LONG_AGO)
                                .flatMap(Outcome.Rejected::possibleFrom),
                        rulesOn(day).releaseTime(calendar, day)));
        Optional<Instant> generalLimit =
                policy.checkSlot(stay, calendar, LONG_AGO).flatMap(Outcome.Rejected::possibleFrom);
        return Stream.concat(Stream.of(generalLimit), dailyLimits)
                .flatMap(Optional::stream)
                .max(Comparator.naturalOrder())
                .orElse(LONG_AGO);
    }
}
