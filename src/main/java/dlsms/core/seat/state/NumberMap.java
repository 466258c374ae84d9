package dlsms.core.seat.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A map sorted by a long key, with an int id as tie-breaker. Entries are stored in runs (small sorted arrays), so a
 * search reads adjacent memory and keys need no objects. Not thread-safe.
 */
final class NumberMap<V> {

    /** The maximum size of a run. Shifting half this many keys costs less than a search. */
    private static final int RUN_MAX = 128;

    // The runs, each keyed by its first key or a former first key. No run is empty.
    private final SortedArray<SortedArray<V>> runs = new SortedArray<>();
    private int size;

    int size() {
        return size;
    }

    boolean isEmpty() {
        return size == 0;
    }

    Optional<V> get(long number, int id) {
        int at = runs.floor(number, id);
        if (at < 0) {
            return Optional.empty();
        }
        SortedArray<V> run = runs.value(at);
        int place = run.floor(number, id);
        return run.has(place, number, id) ? Optional.of(run.value(place)) : Optional.empty();
    }

    Optional<V> first() {
        return isEmpty() ? Optional.empty() : Optional.of(runs.value(0).value(0));
    }

    /** @throws IllegalStateException if the key is already present */
    void add(long number, int id, V value) {
        if (isEmpty()) {
            runs.insert(0, number, id, new SortedArray<>());
        }
        int at = runs.floor(number, id);
        if (at < 0) {
            at = 0;
            runs.setKey(0, number, id);
        }
        SortedArray<V> run = runs.value(at);
        int place = run.floor(number, id);
        if (run.has(place, number, id)) {
            throw new IllegalStateException("key " + number + ", " + id + " is taken by " + run.value(place));
        }
        run.insert(place + 1, number, id, value);
        size += 1;
        if (run.size() == RUN_MAX) {
            SortedArray<V> upper = run.split();
            runs.insert(at + 1, upper.number(0), upper.id(0), upper);
        }
    }

    /** Removes the entry with this key, if there is one. */
    void remove(long number, int id) {
        int at = runs.floor(number, id);
        if (at < 0) {
            return;
        }
        SortedArray<V> run = runs.value(at);
        int place = run.floor(number, id);
        if (run.has(place, number, id)) {
            run.remove(place);
            size -= 1;
            if (run.size() == 0) {
                runs.remove(at);
            }
        }
    }

    /** Returns at most {@code max} values with numbers from {@code first} to {@code last}, both included, in order. */
    List<V> values(long first, long last, int max) {
        var found = new ArrayList<V>();
        for (int at = Math.max(0, runs.floor(first, Integer.MIN_VALUE)); at < runs.size(); at++) {
            SortedArray<V> run = runs.value(at);
            for (int place = Math.max(0, run.floor(first, Integer.MIN_VALUE)); place < run.size(); place++) {
                if (run.number(place) > last || found.size() == max) {
                    return found;
                }
                if (run.number(place) >= first) {
                    found.add(run.value(place));
                }
            }
        }
        return found;
    }

    List<V> values() {
        return values(Long.MIN_VALUE, Long.MAX_VALUE, size);
    }
}
