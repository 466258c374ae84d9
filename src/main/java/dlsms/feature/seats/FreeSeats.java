package dlsms.feature.seats;

import dlsms.core.model.PlaceDetails;
import dlsms.core.model.Scope;
import dlsms.core.model.state.SeatSchedule;
import dlsms.core.model.value.Slot;
import dlsms.feature.seats.SharedRead.StateCopy;
import dlsms.service.Call;
import dlsms.service.Gateway;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** Counts the free seats of each branch and area. The result is cached briefly for all callers. Thread-safe. */
public final class FreeSeats {

    /** A seat counts as free only if it stays free for this long. The hall screens' {@code free.js} does the same. */
    private static final Duration FREE_TIME_MIN = Duration.ofMinutes(15);

    private final SharedRead<List<PlaceCounts>> counts;

    public FreeSeats(Gateway gateway) {
        this.counts = new SharedRead<>(gateway, FreeSeats::count);
    }

    /**
     * The seat counts of an area, or of a branch with its areas.
     *
     * @param seats the number of seats that are neither closed nor lent
     */
    public record PlaceCounts(
            String id, PlaceDetails details, int seats, int free, boolean open, List<PlaceCounts> areas) {}

    /** Returns the counts of all branches, ordered by id. */
    public List<PlaceCounts> currentCounts(Call call) {
        return counts.get(call.basis());
    }

    private static List<PlaceCounts> count(StateCopy stateCopy, Instant now) {
        var currentSlot = new Slot(now, now.plus(1, ChronoUnit.MICROS));
        var shortestStay = new Slot(now, now.plus(FREE_TIME_MIN));
        var byArea = new TreeMap<Scope, List<SeatSchedule>>();
        stateCopy.seats().seats().stream()
                .filter(each -> !each.seat().details().retired())
                .forEach(each -> byArea.computeIfAbsent(Scope.of(each.seat()), any -> new ArrayList<>())
                        .add(each));
        var byBranch = new TreeMap<String, List<PlaceCounts>>();
        byArea.forEach((area, seats) -> {
            boolean hasClosure = seats.stream().anyMatch(each -> each.seat().isClosedByStaff(now));
            seats.removeIf(each -> each.seat().isClosed(currentSlot));
            boolean isClosedByStaff = hasClosure && seats.isEmpty();
            boolean open =
                    !isClosedByStaff && stateCopy.calendars().at(area).isOpen(currentSlot.start(), currentSlot.end());
            int free = open
                    ? (int) seats.stream()
                            .filter(each ->
                                    !each.isTaken(shortestStay) && !each.seat().hasOpenReport(currentSlot))
                            .count()
                    : 0;
            byBranch.computeIfAbsent(area.branch(), any -> new ArrayList<>())
                    .add(new PlaceCounts(area.area(), stateCopy.details(area), seats.size(), free, open, List.of()));
        });
        return byBranch.entrySet().stream()
                .map(branch -> sumBranch(stateCopy, branch.getKey(), branch.getValue()))
                .toList();
    }

    private static PlaceCounts sumBranch(StateCopy stateCopy, String id, List<PlaceCounts> areas) {
        return new PlaceCounts(
                id,
                stateCopy.details(new Scope(id, "")),
                areas.stream().mapToInt(PlaceCounts::seats).sum(),
                areas.stream().mapToInt(PlaceCounts::free).sum(),
                areas.stream().anyMatch(PlaceCounts::open),
                List.copyOf(areas));
    }
}
