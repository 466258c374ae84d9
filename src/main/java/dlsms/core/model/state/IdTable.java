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

    private final TreeMap<Integer, T> all = new TreeMap<>();
    private List<T> beforeFirstGap = new ArrayList<>();

    /** Adds the value, or replaces the value with the same number. */
    void put(int number, T value) {
        all.put(number, value);
        if (isBeforeFirstGap(number)) {
            beforeFirstGap.set(number - 1, value);
        } else if (number == beforeFirstGap.size() + 1) {
            beforeFirstGap.add(value);
        }
    }

    void remove(int number) {
        all.remove(number);
        if (isBeforeFirstGap(number)) {
            beforeFirstGap = new ArrayList<>(beforeFirstGap.subList(0, number - 1));
        }
    }

    /** Returns at most {@code max} values whose numbers are greater than {@code number}, in order. */
    List<T> after(int number, int max) {
        var found = new ArrayList<T>();
        for (var each = all.tailMap(number, false).values().iterator(); each.hasNext() && found.size() < max; ) {
            found.add(each.next());
        }
        return found;
    }

    Optional<T> get(int number) {
        return isBeforeFirstGap(number)
                ? Optional.of(beforeFirstGap.get(number - 1))
                : Optional.ofNullable(all.get(number));
    }

    /** Returns all values, ordered by number. */
    Collection<T> all() {
        return Collections.unmodifiableCollection(all.values());
    }

    private boolean isBeforeFirstGap(int number) {
        return number >= 1 && number <= beforeFirstGap.size();
    }
}
