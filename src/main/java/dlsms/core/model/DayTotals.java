package dlsms.core.model;

import dlsms.core.model.value.Figure;
import java.time.LocalDate;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The usage totals of one area on one local day. They contain no personal data and are kept forever. */
public record DayTotals(Scope area, LocalDate day, SortedMap<Figure, SortedMap<Integer, Long>> figures) {

    /** Receives the amounts to add to the totals of one area. */
    public interface Tally {
        void add(LocalDate day, Figure figure, int key, long amount);
    }

    /** Passes all amounts to the tally. */
    public void addTo(Tally tally) {
        figures.forEach((figure, series) -> series.forEach((key, amount) -> tally.add(day, figure, key, amount)));
    }

    /** Returns the sum of a figure over all its keys. */
    public int sum(Figure figure) {
        return figures.getOrDefault(figure, Collections.emptySortedMap()).values().stream()
                .mapToInt(Long::intValue)
                .sum();
    }

    /** Accumulates totals by area and day. Confined to one thread. */
    public static final class Accumulator {

        private final SortedMap<Scope, SortedMap<LocalDate, DayTotals>> areas = new TreeMap<>();

        public Tally tallyFor(Scope area) {
            SortedMap<LocalDate, DayTotals> days = areas.computeIfAbsent(area, any -> new TreeMap<>());
            // An amount that sums to zero is removed from the map.
            return (day, figure, key, amount) -> days.computeIfAbsent(
                            day, any -> new DayTotals(area, day, new TreeMap<>()))
                    .figures
                    .computeIfAbsent(figure, any -> new TreeMap<>())
                    .merge(key, amount, (one, other) -> one + other == 0 ? null : one + other);
        }

        public void add(DayTotals totals) {
            totals.addTo(tallyFor(totals.area));
        }

        /** Returns the totals, ordered by area and then by day. */
        public List<DayTotals> toList() {
            return areas.values().stream()
                    .flatMap(days -> days.values().stream())
                    .toList();
        }
    }
}
