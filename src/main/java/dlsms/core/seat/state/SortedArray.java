package dlsms.core.seat.state;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Holds values in the order of their keys, in arrays. A key is a number and an id. Not thread-safe. */
final class SortedArray<V> {

    private static final int ROOM_MIN = 4;

    private long[] numbers = new long[ROOM_MIN];
    private int[] ids = new int[ROOM_MIN];
    private final ArrayList<V> values = new ArrayList<>(ROOM_MIN);

    int size() {
        return values.size();
    }

    /** Returns the place of the last key that is at most this one, or -1 if there is none. */
    int floor(long number, int id) {
        int low = -1;
        int high = size() - 1;
        // New keys are often the greatest ones, so the search looks at the end first.
        for (int middle = high; low < high; middle = (low + high + 1) >> 1) {
            if (numbers[middle] < number || numbers[middle] == number && ids[middle] <= id) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    int id(int place) {
        return ids[place];
    }

    boolean has(int place, long number, int id) {
        return place >= 0 && numbers[place] == number && ids[place] == id;
    }

    long number(int place) {
        return numbers[place];
    }

    /** Gives the value at that place another key, which must leave the order as it is. */
    void setKey(int place, long number, int id) {
        numbers[place] = number;
        ids[place] = id;
    }

    V value(int place) {
        return values.get(place);
    }

    /** Moves the values from that place on up by one. */
    void insert(int place, long number, int id, V value) {
        if (size() == numbers.length) {
            resize(2 * numbers.length);
        }
        for (int at = size(); at > place; at--) {
            setKey(at, numbers[at - 1], ids[at - 1]);
        }
        setKey(place, number, id);
        values.add(place, value);
    }

    void remove(int place) {
        for (int at = place + 1; at < size(); at++) {
            setKey(at - 1, numbers[at], ids[at]);
        }
        values.remove(place);
        if (numbers.length > ROOM_MIN && size() <= numbers.length / 4) {
            resize(numbers.length / 2);
            values.trimToSize();
        }
    }

    /** Takes the upper half away. */
    SortedArray<V> split() {
        int from = size() / 2;
        var upper = new SortedArray<V>();
        List<V> gone = values.subList(from, size());
        upper.numbers = Arrays.copyOfRange(numbers, from, size());
        upper.ids = Arrays.copyOfRange(ids, from, size());
        upper.values.addAll(gone);
        gone.clear();
        resize(from);
        values.trimToSize();
        return upper;
    }

    private void resize(int room) {
        numbers = Arrays.copyOf(numbers, room);
        ids = Arrays.copyOf(ids, room);
    }
}
