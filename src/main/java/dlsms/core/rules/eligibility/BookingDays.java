package dlsms.core.rules.eligibility;

import dlsms.core.hours.Calendar;
import dlsms.core.hours.SpecialDay;
import dlsms.core.model.Actor;
import dlsms.core.model.BookingDay;
import dlsms.core.model.BookingRules;
import dlsms.core.model.Outcome;
import dlsms.core.model.Scope;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.context.OpeningPeriods;
import dlsms.core.rules.context.RuleContext;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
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
 * cache them. Each has the time of its release, because a yes or no would change exactly at the rush.
 */
public final class BookingDays {

    private static final Instant LONG_AGO = Instant.EPOCH;

    private final LibraryState state;
    private final Scope scope;
    private final Calendar calendar;
    private final TreeMap<LocalDate, BookingRules> rulesByDay = new TreeMap<>();

    /** @param scope the area and the group */
    public BookingDays(LibraryState state, Scope scope) {
        this.state = state;
        this.scope = scope;
        this.calendar = state.calendars().at(scope.of(""));
    }

    public BookingDay on(LocalDate day) {
        List<Slot> openPeriods = OpeningPeriods.openParts(
                calendar, new Slot(calendar.startOfOpeningDay(day), calendar.startOfOpeningDay(day.plusDays(1))));
        List<Slot> stays = openPeriods.stream()
                .flatMap(new ShortestStays(state.policy(), calendar, rulesOn(day))::includingFirstAndLast)
                .toList();
        Optional<Instant> releaseTime = stays.stream().map(this::releaseTime).min(Comparator.naturalOrder());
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
                releaseTime.flatMap(
                        release -> state.draws().drawTime(scope.of(""), day).filter(draw -> !draw.isBefore(release))));
    }

    private BookingRules rulesOn(LocalDate day) {
        return rulesByDay.computeIfAbsent(
                day, _ -> state.rules().resolve(scope, day).rules());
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

    /** Returns when a stay can be reserved. One that runs into the next day must wait for that day too. */
    private Instant releaseTime(Slot stay) {
        var context = new RuleContext(state, Actor.SYSTEM, LONG_AGO);
        Stream<Optional<Outcome.Rejected>> dailyLimits = calendar.openingDay(stay.start())
                .datesUntil(OpeningPeriods.lastOpeningDay(calendar, stay).plusDays(1))
                .flatMap(day -> Stream.of(
                        DeadlineRules.checkHoursAhead(rulesOn(day), stay.start(), LONG_AGO),
                        LocalDayRules.checkDaysAhead(
                                context, rulesOn(day), calendar, calendar.startOfOpeningDay(day))));
        return Stream.concat(Stream.of(state.policy().checkSlot(stay, calendar, LONG_AGO)), dailyLimits)
                .flatMap(refusal -> refusal.flatMap(Outcome.Rejected::possibleFrom).stream())
                .max(Comparator.naturalOrder())
                .orElse(LONG_AGO);
    }
}
