package dlsms.core.model.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A map sorted by a long key, with an int id as tie-breaker. Entries are stored in runs (small sorted arrays), so a
 * search reads adjacent memory and keys need no objects. Not thread-safe.
 */
final class NumberMap<V> {

    /**
     * The maximum size of a run. An insertion shifts about half of a run's keys, which at this size costs less than a
     * search.
     */
    private static final int RUN_SIZE_MAX = 128;

    // The runs, each keyed by its first key. A run keeps that key even if its first entry is removed. No run is empty.
    private final SortedArray<SortedArray<V>> runs;
    private int size;

    NumberMap() {
        this.runs = new SortedArray<>();
    }

    /** Creates a map for a {@link StateDraft}. It shares each run with the original until it changes that run. */
    NumberMap(NumberMap<V> original) {
        this.runs = original.runs.copy();
        this.size = original.size;
    }

    int size() {
        return size;
    }

    boolean isEmpty() {
        return size == 0;
    }

    Optional<V> get(long number, int id) {
        int runIndex = runs.floorIndex(number, id);
        if (runIndex < 0) {
            return Optional.empty();
        }
        SortedArray<V> run = runs.value(runIndex);
        int index = run.floorIndex(number, id);
        return run.hasKeyAt(index, number, id) ? Optional.of(run.value(index)) : Optional.empty();
    }

    Optional<V> first() {
        return isEmpty() ? Optional.empty() : Optional.of(runs.value(0).value(0));
    }

    /** @throws IllegalStateException if the key is already present */
    void add(long number, int id, V value) {
        if (isEmpty()) {
            runs.insert(0, number, id, new SortedArray<>());
        }
        int runIndex = runs.floorIndex(number, id);
        if (runIndex < 0) {
            runIndex = 0;
            runs.setKey(0, number, id);
        }
        SortedArray<V> run = runForUpdate(runIndex);
        int index = run.floorIndex(number, id);
        if (run.hasKeyAt(index, number, id)) {
            throw new IllegalStateException("key " + number + ", " + id + " is taken by " + run.value(index));
        }
        run.insert(index + 1, number, id, value);
        size += 1;
        if (run.size() == RUN_SIZE_MAX) {
            SortedArray<V> upperHalf = run.split();
            runs.insert(runIndex + 1, upperHalf.number(0), upperHalf.id(0), upperHalf);
        }
    }

    /** Removes the entry with this key, if there is one. */
    void remove(long number, int id) {
        int runIndex = runs.floorIndex(number, id);
        if (runIndex < 0) {
            return;
        }
        SortedArray<V> run = runForUpdate(runIndex);
        int index = run.floorIndex(number, id);
        if (run.hasKeyAt(index, number, id)) {
            run.remove(index);
            size -= 1;
            if (run.size() == 0) {
                runs.remove(runIndex);
            }
        }
    }

    private SortedArray<V> runForUpdate(int runIndex) {
        if (runs.isCopy() && !runs.value(runIndex).isCopy()) {
            runs.setValue(runIndex, runs.value(runIndex).copy());
        }
        return runs.value(runIndex);
    }

    /** Returns at most {@code max} values with numbers from {@code first} to {@code last}, both included, in order. */
    List<V> values(long first, long last, int max) {
        var result = new ArrayList<V>();
        for (int runIndex = Math.max(0, runs.floorIndex(first, Integer.MIN_VALUE));
                runIndex < runs.size();
                runIndex++) {
            SortedArray<V> run = runs.value(runIndex);
            for (int index = Math.max(0, run.floorIndex(first, Integer.MIN_VALUE)); index < run.size(); index++) {
                if (run.number(index) > last || result.size() == max) {
                    return result;
                }
                if (run.number(index) >= first) {
                    result.add(run.value(index));
                }
            }
        }
        return result;
    }

    List<V> values() {
        return values(Long.MIN_VALUE, Long.MAX_VALUE, size);
    }
}
