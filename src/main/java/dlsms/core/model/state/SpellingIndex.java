package dlsms.core.model.state;

import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.TypedText;
import java.util.Comparator;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * An index of the seats' branch or area names that finds a name by any equivalent spelling. Results depend only on the
 * current seats, not on their earlier names, so a restarted node gives the same results.
 */
final class SpellingIndex {

    // Seats by normalized name, and then by exact spelling.
    private final TreeMap<String, TreeMap<String, TreeSet<SeatId>>> byKey = new TreeMap<>();
    private final TreeMap<String, String> keys = new TreeMap<>(); // caches normalized names, which are slow to compute

    /** @param before the seat's previous branch or area name, or empty if the seat is new */
    void put(Optional<String> before, String name, SeatId seat) {
        if (before.equals(Optional.of(name))) {
            return;
        }
        before.ifPresent(old -> byKey.computeIfPresent(key(old), (key, names) -> {
            names.computeIfPresent(old, (same, seats) -> {
                seats.remove(seat);
                return seats.isEmpty() ? null : seats;
            });
            return names.isEmpty() ? null : names;
        }));
        byKey.computeIfAbsent(keys.computeIfAbsent(name, TypedText::key), key -> new TreeMap<>())
                .computeIfAbsent(name, same -> new TreeSet<>())
                .add(seat);
    }

    private String key(String name) {
        String known = keys.get(name);
        return known == null ? TypedText.key(name) : known;
    }

    /** Returns the typed spelling if a seat uses it, or else the equivalent spelling of the seat with the lowest id. */
    Optional<String> find(String typed) {
        return Optional.ofNullable(byKey.get(key(typed))).map(names -> names.containsKey(typed) ? typed : first(names));
    }

    private static String first(TreeMap<String, TreeSet<SeatId>> names) {
        return names.entrySet().stream()
                .min(Comparator.comparing(each -> each.getValue().first()))
                .orElseThrow()
                .getKey();
    }
}
