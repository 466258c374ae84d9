package dlsms.core.model.state;

import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.TypedText;
import java.util.Comparator;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * An index of branch or area names that finds a name by any equivalent spelling. Results depend only on the names that
 * seats use now, not on names that they used earlier, so a restarted node gives the same results.
 */
final class SpellingIndex {

    // Seats by normalized name, and then by exact spelling.
    private final TreeMap<String, TreeMap<String, TreeSet<SeatId>>> seatsByNormalizedName = new TreeMap<>();
    private final TreeMap<String, String> normalizedNames =
            new TreeMap<>(); // caches normalized names, which are slow to compute

    /** @param before the seat's previous branch or area name, or empty if the seat is new */
    void put(Optional<String> before, String name, SeatId seat) {
        if (before.equals(Optional.of(name))) {
            return;
        }
        before.ifPresent(old -> seatsByNormalizedName.computeIfPresent(normalize(old), (key, names) -> {
            names.computeIfPresent(old, (same, seats) -> {
                seats.remove(seat);
                return seats.isEmpty() ? null : seats;
            });
            return names.isEmpty() ? null : names;
        }));
        seatsByNormalizedName
                .computeIfAbsent(
                        normalizedNames.computeIfAbsent(name, TypedText::comparisonKey), key -> new TreeMap<>())
                .computeIfAbsent(name, same -> new TreeSet<>())
                .add(seat);
    }

    private String normalize(String name) {
        String cachedKey = normalizedNames.get(name);
        return cachedKey == null ? TypedText.comparisonKey(name) : cachedKey;
    }

    /**
     * Returns the stored spelling of a name. An exact match is preferred. If there are only equivalent spellings,
     * returns the one that is used by the seat with the lowest id.
     */
    Optional<String> find(String input) {
        return Optional.ofNullable(seatsByNormalizedName.get(normalize(input)))
                .map(names -> names.containsKey(input) ? input : spellingOfFirstSeat(names));
    }

    private static String spellingOfFirstSeat(TreeMap<String, TreeSet<SeatId>> names) {
        return names.entrySet().stream()
                .min(Comparator.comparing(each -> each.getValue().first()))
                .orElseThrow()
                .getKey();
    }
}
