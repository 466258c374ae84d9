package dlsms.feature.seats;

import dlsms.core.seat.PlaceDetails;
import dlsms.core.seat.Scope;
import dlsms.core.seat.state.Calendars;
import dlsms.core.seat.state.PlaceTable;
import dlsms.core.seat.state.SeatSchedule;
import dlsms.core.seat.state.Timetable;
import dlsms.core.seat.value.Slot;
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
    private Optional<Count> latest = Optional.empty();

    public FreeSeats(Gateway gateway) {
        this.gateway = gateway;
    }

    /**
     * The seat counts of an area, or of a branch with its areas.
     *
     * @param seats the number of seats that are neither closed nor lent
     */
    public record Place(String id, PlaceDetails details, int seats, int free, boolean open, List<Place> areas) {}

    private record Count(Slot valid, CompletableFuture<Result<List<Place>>> branches) {}

    private record Moment(Timetable seats, Calendars calendars, PlaceTable<PlaceDetails> details) {}

    /** Returns the counts of all branches, ordered by id. Reads the local state, so it works without a majority. */
    public synchronized CompletableFuture<Result<List<Place>>> now() {
        Instant now = gateway.now();
        if (latest.filter(count -> count.valid().contains(now)).isEmpty()) {
            CompletableFuture<Result<List<Place>>> counted = gateway.read(
                            Call.bySystem("", CACHE_TTL).here(0),
                            state -> new Moment(
                                    state.timetable(),
                                    state.calendars(),
                                    state.places().details()))
                    .thenCompose(result -> gateway.runAsync(() -> result.map(moment -> count(moment, now))));
            latest = Optional.of(new Count(new Slot(now, now.plus(CACHE_TTL)), counted));
        }
        return latest.orElseThrow().branches();
    }

    private static List<Place> count(Moment moment, Instant now) {
        var at = new Slot(now, now.plus(1, ChronoUnit.MICROS));
        var byArea = new TreeMap<Scope, List<SeatSchedule>>();
        moment.seats().seats().stream()
                .filter(each -> !each.seat().details().retired())
                .forEach(each -> byArea.computeIfAbsent(Scope.of(each.seat()), any -> new ArrayList<>())
                        .add(each));
        var byBranch = new TreeMap<String, List<Place>>();
        byArea.forEach((area, seats) -> {
            seats.removeIf(each -> each.seat().isClosed(at));
            boolean open = moment.calendars().at(area).isOpen(at.start(), at.end());
            int free = open
                    ? (int) seats.stream().filter(each -> !each.isTaken(at)).count()
                    : 0;
            byBranch.computeIfAbsent(area.branch(), any -> new ArrayList<>())
                    .add(new Place(area.area(), details(moment, area), seats.size(), free, open, List.of()));
        });
        return byBranch.entrySet().stream()
                .map(branch -> branch(moment, branch.getKey(), branch.getValue()))
                .toList();
    }

    private static Place branch(Moment moment, String id, List<Place> areas) {
        return new Place(
                id,
                details(moment, new Scope(id, "")),
                areas.stream().mapToInt(Place::seats).sum(),
                areas.stream().mapToInt(Place::free).sum(),
                areas.stream().anyMatch(Place::open),
                List.copyOf(areas));
    }

    private static PlaceDetails details(Moment moment, Scope place) {
        return moment.details().get(place).orElseGet(() -> PlaceDetails.none(0, place));
    }
}
