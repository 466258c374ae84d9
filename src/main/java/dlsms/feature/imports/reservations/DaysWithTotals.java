package dlsms.feature.imports.reservations;

import dlsms.core.model.DayTotals;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.state.Calendars;
import dlsms.core.model.value.Figure;
import dlsms.core.model.value.Slot;
import dlsms.core.statemachine.HistoryReader;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Looks up whether an area already has totals for a day, so that an import doesn't count a reservation twice. The check
 * is per day, because totals don't identify individual reservations. Not thread-safe.
 */
final class DaysWithTotals {

    private record AreaDay(Scope area, LocalDate day) {}

    private final HistoryReader history;
    private final Calendars calendars;
    private final Map<AreaDay, Boolean> cache = new HashMap<>();

    DaysWithTotals(HistoryReader history, Calendars calendars) {
        this.history = history;
        this.calendars = calendars;
    }

    boolean contains(Seat seat, Slot slot) {
        return cache.computeIfAbsent(
                new AreaDay(Scope.of(seat), calendars.at(seat).day(slot.start())), this::hasTotals);
    }

    private boolean hasTotals(AreaDay areaDay) {
        List<DayTotals> all = new ArrayList<>();
        history.forEachTotal(areaDay.area().branch(), areaDay.day(), areaDay.day(), all::add);
        // Ignore totals that have no reservation count. Such totals hold only the minutes of overnight stays that began
        // on the previous day.
        return all.stream()
                .anyMatch(each ->
                        each.area().equals(areaDay.area()) && each.figures().containsKey(Figure.RESERVATIONS));
    }
}
