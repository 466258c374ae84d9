package dlsms.feature.overview;

import dlsms.core.model.PlaceDetails;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.state.LibraryState;
import dlsms.feature.seats.Seats;
import dlsms.service.SearchText;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The branches and areas that have seats, with their details. Immutable. */
final class PlaceCatalogue {

    private final Map<Scope, PlaceDetails> details = new HashMap<>();
    private final List<Seats.Branch> branches;

    /** The number of seats in each area, in the order of the areas' first seats. */
    private final Map<Scope, Integer> seatCounts = new LinkedHashMap<>();

    PlaceCatalogue(LibraryState state) {
        state.places().details().all().forEach(each -> details.put(each.scope(), each));
        var byId = new TreeMap<String, Seats.Branch>();
        for (Seat seat : state.seats()) {
            if (!seat.details().retired()) {
                Seats.Branch before = byId.getOrDefault(seat.branch(), new Seats.Branch(seat.branch(), 0, 0, 0));
                byId.put(seat.branch(), before.plus(seat));
                seatCounts.merge(Scope.of(seat), 1, Integer::sum);
            }
        }
        branches = byId.values().stream()
                .sorted(Comparator.comparing(
                        each -> detailsOf(new Scope(each.name(), "")).displayName(), SearchText.NATURAL_ORDER))
                .toList();
    }

    /**
     * Returns the area to show. If the library has no seats at all, returns {@link Scope#ALL}.
     *
     * @param preferences the preferred places, best first. The first preferred branch is chosen, and then the first
     *     preferred area in that branch. Places without seats are skipped
     */
    Scope chooseArea(List<Scope> preferences) {
        return Stream.concat(
                        preferences.stream().map(Scope::branch),
                        branches.stream().map(Seats.Branch::name))
                .flatMap(branch -> preferences.stream()
                        .filter(preference -> preference.branch().equals(branch) && hasArea(preference))
                        .findFirst()
                        .or(() -> areasOf(branch).findFirst())
                        .stream())
                .findFirst()
                .orElse(Scope.ALL);
    }

    boolean hasArea(Scope area) {
        return seatCounts.containsKey(area);
    }

    /** Returns the branches, ordered by display name. */
    List<Seats.Branch> branches() {
        return branches;
    }

    Stream<Scope> areasOf(String branch) {
        return seatCounts.keySet().stream().filter(area -> area.branch().equals(branch));
    }

    int seatCount(Scope area) {
        return seatCounts.get(area);
    }

    Map<Scope, PlaceDetails> details() {
        return Collections.unmodifiableMap(details);
    }

    PlaceDetails detailsOf(Scope place) {
        return details.getOrDefault(place, PlaceDetails.empty(0, place));
    }
}
