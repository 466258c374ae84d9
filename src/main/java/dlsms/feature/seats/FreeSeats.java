package dlsms.feature.seats;

import dlsms.core.model.PlaceDetails;
import dlsms.core.model.Scope;
import dlsms.core.model.state.Calendars;
import dlsms.core.model.state.PlaceTable;
import dlsms.core.model.state.SeatSchedule;
import dlsms.core.model.state.Timetable;
import dlsms.core.model.value.Slot;
import dlsms.service.Call;
import dlsms.service.Gateway;
import dlsms.service.Result;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Counts the free seats of each branch and area. The result is cached briefly for all callers. Thread-safe. */
public final class FreeSeats {

    private static final Duration CACHE_TTL = Duration.ofSeconds(5);

    private final Gateway gateway;
    private Optional<CachedCounts> cachedCounts = Optional.empty();

    public FreeSeats(Gateway gateway) {
        this.gateway = gateway;
    }

    /**
     * The seat counts of an area, or of a branch with its areas.
     *
     * @param seats the number of seats that are neither closed nor lent
     */
    public record PlaceCounts(
            String id, PlaceDetails details, int seats, int free, boolean open, List<PlaceCounts> areas) {}

    private record CachedCounts(Slot valid, CompletableFuture<Result<List<PlaceCounts>>> branches) {}

    private record StateCopy(Timetable seats, Calendars calendars, PlaceTable<PlaceDetails> details) {}

    /** Returns the counts of all branches, ordered by id. Reads the local state, so it works without a majority. */
    public synchronized CompletableFuture<Result<List<PlaceCounts>>> currentCounts() {
        Instant now = gateway.now();
        if (cachedCounts.filter(count -> count.valid().contains(now)).isEmpty()) {
            CompletableFuture<Result<List<PlaceCounts>>> counts = gateway.read(
                            Call.bySystem("", CACHE_TTL).withLocalRead(0),
                            state -> new StateCopy(
                                    state.timetable(),
                                    state.calendars(),
                                    state.places().details()))
                    .thenCompose(result -> gateway.runAsync(() -> result.map(stateCopy -> count(stateCopy, now))));
            cachedCounts = Optional.of(new CachedCounts(new Slot(now, now.plus(CACHE_TTL)), counts));
        }
        return cachedCounts.orElseThrow().branches();
    }

    private static List<PlaceCounts> count(StateCopy stateCopy, Instant now) {
        var currentSlot = new Slot(now, now.plus(1, ChronoUnit.MICROS));
        var byArea = new TreeMap<Scope, List<SeatSchedule>>();
        stateCopy.seats().seats().stream()
                .filter(each -> !each.seat().details().retired())
                .forEach(each -> byArea.computeIfAbsent(Scope.of(each.seat()), any -> new ArrayList<>())
                        .add(each));
        var byBranch = new TreeMap<String, List<PlaceCounts>>();
        byArea.forEach((area, seats) -> {
            seats.removeIf(each -> each.seat().isClosed(currentSlot));
            boolean open = stateCopy.calendars().at(area).isOpen(currentSlot.start(), currentSlot.end());
            int free = open
                    ? (int) seats.stream()
                            .filter(each -> !each.isTaken(currentSlot))
                            .count()
                    : 0;
            byBranch.computeIfAbsent(area.branch(), any -> new ArrayList<>())
                    .add(new PlaceCounts(area.area(), details(stateCopy, area), seats.size(), free, open, List.of()));
        });
        return byBranch.entrySet().stream()
                .map(branch -> sumBranch(stateCopy, branch.getKey(), branch.getValue()))
                .toList();
    }

    private static PlaceCounts sumBranch(StateCopy stateCopy, String id, List<PlaceCounts> areas) {
        return new PlaceCounts(
                id,
                details(stateCopy, new Scope(id, "")),
                areas.stream().mapToInt(PlaceCounts::seats).sum(),
                areas.stream().mapToInt(PlaceCounts::free).sum(),
                areas.stream().anyMatch(PlaceCounts::open),
                List.copyOf(areas));
    }

    private static PlaceDetails details(StateCopy stateCopy, Scope place) {
        return stateCopy.details().get(place).orElseGet(() -> PlaceDetails.empty(0, place));
    }
}
