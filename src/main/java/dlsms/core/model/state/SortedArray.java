package dlsms.core.model.state;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** An array-backed map sorted by key. A key consists of a number and an id. Not thread-safe. */
final class SortedArray<V> {

    private static final int CAPACITY_MIN = 4;

    private long[] numbers = new long[CAPACITY_MIN];
    private int[] ids = new int[CAPACITY_MIN];
    private final ArrayList<V> values = new ArrayList<>(CAPACITY_MIN);
    private boolean isCopy;

    SortedArray<V> copy() {
        var copy = new SortedArray<V>();
        copy.numbers = numbers.clone();
        copy.ids = ids.clone();
        copy.values.addAll(values);
        copy.isCopy = true;
        return copy;
    }

    boolean isCopy() {
        return isCopy;
    }

    int size() {
        return values.size();
    }

    /** Returns the index of the greatest key that is less than or equal to the given key, or -1 if there is none. */
    int floorIndex(long number, int id) {
        int low = -1;
        int high = size() - 1;
        // New keys are often the largest, so the search probes the last element first.
        for (int middle = high; low < high; middle = (low + high + 1) >> 1) {
            if (numbers[middle] < number || numbers[middle] == number && ids[middle] <= id) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    int id(int index) {
        return ids[index];
    }

    boolean hasKeyAt(int index, long number, int id) {
        return index >= 0 && numbers[index] == number && ids[index] == id;
    }

    long number(int index) {
        return numbers[index];
    }

    /** Replaces the key at an index. The new key must preserve the order. */
    void setKey(int index, long number, int id) {
        numbers[index] = number;
        ids[index] = id;
    }

    V value(int index) {
        return values.get(index);
    }

    void setValue(int index, V value) {
        values.set(index, value);
    }

    /** Inserts an entry at an index, shifting the later entries up by one. */
    void insert(int index, long number, int id, V value) {
        if (size() == numbers.length) {
            resize(2 * numbers.length);
        }
        for (int at = size(); at > index; at--) {
            setKey(at, numbers[at - 1], ids[at - 1]);
        }
        setKey(index, number, id);
        values.add(index, value);
    }

    void remove(int index) {
        for (int at = index + 1; at < size(); at++) {
            setKey(at - 1, numbers[at], ids[at]);
        }
        values.remove(index);
        if (numbers.length > CAPACITY_MIN && size() <= numbers.length / 4) {
            resize(numbers.length / 2);
            values.trimToSize();
        }
    }

    /** Removes the upper half of the entries and returns it. */
    SortedArray<V> split() {
        int from = size() / 2;
        var upper = new SortedArray<V>();
        List<V> moved = values.subList(from, size());
        upper.numbers = Arrays.copyOfRange(numbers, from, size());
        upper.ids = Arrays.copyOfRange(ids, from, size());
        upper.values.addAll(moved);
        moved.clear();
        resize(from);
        values.trimToSize();
        return upper;
    }

    private void resize(int capacity) {
        numbers = Arrays.copyOf(numbers, capacity);
        ids = Arrays.copyOf(ids, capacity);
    }
}
