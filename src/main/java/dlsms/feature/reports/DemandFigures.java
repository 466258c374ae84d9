package dlsms.feature.reports;

import dlsms.core.hours.LocalDays;
import dlsms.core.model.DayTotals;
import dlsms.core.model.value.Figure;
import dlsms.service.SearchText;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** Collects a branch's daily totals for the reports on rounds and unmet requests. Not thread-safe. */
public final class DemandFigures {

    private static final Set<Figure> FIGURES = EnumSet.range(Figure.ROUNDS, Figure.UNMET_REQUESTS);

    private final SortedMap<String, List<DayTotals>> totalsByArea = new TreeMap<>(SearchText.NATURAL_ORDER);

    public void add(DayTotals totals) {
        // A year of the other figures would need much memory.
        var kept = new TreeMap<>(totals.figures());
        kept.keySet().retainAll(FIGURES);
        if (!kept.isEmpty()) {
            totalsByArea
                    .computeIfAbsent(totals.area().area(), _ -> new ArrayList<>())
                    .add(new DayTotals(totals.area(), totals.day(), kept));
        }
    }

    /** Returns the areas that had a round, ordered by name. */
    public List<RoundCounts> rounds() {
        return totalsByArea.entrySet().stream()
                .map(area -> RoundCounts.of(area.getKey(), area.getValue()))
                .filter(counts -> counts.rounds() > 0)
                .toList();
    }

    /** Returns the areas with requests that got no seat, ordered by name. */
    public List<UnmetDemand> unmetDemand(Function<String, LocalDays> daysOfArea) {
        return totalsByArea.entrySet().stream()
                .map(area -> UnmetDemand.of(area.getKey(), area.getValue(), daysOfArea.apply(area.getKey())))
                .filter(demand -> demand.requests() > 0)
                .toList();
    }
}
