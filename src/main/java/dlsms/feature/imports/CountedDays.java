package dlsms.feature.imports;

import dlsms.core.seat.DayTotals;
import dlsms.core.seat.Scope;
import dlsms.core.seat.Seat;
import dlsms.core.seat.state.Calendars;
import dlsms.core.seat.value.Figure;
import dlsms.core.seat.value.Slot;
import dlsms.core.statemachine.History;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The days that already have totals. Totals are anonymous, so rows for these days cannot be deduplicated, and importing
 * a file twice would count them twice. Not thread-safe.
 */
final class CountedDays {

    private record AreaDay(Scope area, LocalDate day) {}

    private final History history;
    private final Calendars calendars;
    private final Map<AreaDay, Boolean> cache = new HashMap<>();

    CountedDays(History history, Calendars calendars) {
        this.history = history;
        this.calendars = calendars;
    }

    boolean include(Seat seat, Slot slot) {
        return cache.computeIfAbsent(
                new AreaDay(Scope.of(seat), calendars.at(seat).day(slot.start())), this::hasTotals);
    }

    private boolean hasTotals(AreaDay when) {
        List<DayTotals> all = new ArrayList<>();
        history.totals(when.area().branch(), when.day(), when.day(), all::add);
        // Require a reservation count: an overnight stay from the previous day contributes minutes but no count.
        return all.stream()
                .anyMatch(each ->
                        each.area().equals(when.area()) && each.figures().containsKey(Figure.RESERVATIONS));
    }
}
