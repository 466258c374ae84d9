package dlsms.core.seat.state;

import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.TypedText;
import java.util.Comparator;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The names that seats have for where they stand, found by whatever spelling. What is found depends on the seats alone,
 * not on what they were called before: so a node that starts anew finds the same.
 */
final class SpelledNames {

    private final TreeMap<String, TreeMap<String, TreeSet<SeatId>>> byKey = new TreeMap<>(); // then by spelling
    private final TreeMap<String, String> keys =
            new TreeMap<>(); // of names that were in use: working one out takes long

    /** @param before the seat's name until now; absent: it is new */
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

    /** As it is typed, where any seat has that; else the spelling of the first seat that has one like it. */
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
