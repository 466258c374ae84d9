package dlsms.core.model.state;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A table of values numbered consecutively from 1, with constant-time lookup. Not thread-safe.
 *
 * <p>A removal or a restored backup can leave a gap. Values after the first gap are found by a tree search.
 */
final class IdTable<T> {

    private final TreeMap<Integer, T> byNumber = new TreeMap<>();
    private List<T> densePrefix = new ArrayList<>();

    /** Adds the value, or replaces the value with the same number. */
    void put(int number, T value) {
        byNumber.put(number, value);
        if (isInDensePrefix(number)) {
            densePrefix.set(number - 1, value);
        } else if (number == densePrefix.size() + 1) {
            densePrefix.add(value);
        }
    }

    void remove(int number) {
        byNumber.remove(number);
        if (isInDensePrefix(number)) {
            densePrefix = new ArrayList<>(densePrefix.subList(0, number - 1));
        }
    }

    /** Returns at most {@code max} values whose numbers are greater than {@code number}, in order. */
    List<T> valuesAfter(int number, int max) {
        var values = new ArrayList<T>();
        for (var each = byNumber.tailMap(number, false).values().iterator(); each.hasNext() && values.size() < max; ) {
            values.add(each.next());
        }
        return values;
    }

    Optional<T> get(int number) {
        return isInDensePrefix(number)
                ? Optional.of(densePrefix.get(number - 1))
                : Optional.ofNullable(byNumber.get(number));
    }

    /** Returns all values, ordered by number. */
    Collection<T> all() {
        return Collections.unmodifiableCollection(byNumber.values());
    }

    private boolean isInDensePrefix(int number) {
        return number >= 1 && number <= densePrefix.size();
    }
}
