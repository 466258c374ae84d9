package dlsms.core.model.state;

import java.util.AbstractCollection;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;

/**
 * Values with mostly consecutive numbers, in the order of their numbers. A removal or a restored backup can leave gaps.
 * Not thread-safe, but a {@link #snapshot} never changes, so any thread may read it.
 *
 * <p>The values are stored in pages, which a change copies. So a snapshot only copies the list of pages.
 */
public final class IdTable<T> extends AbstractCollection<T> {

    private static final int PAGE_SIZE = 64;

    private int[] pageNumbers = {}; // ascending
    private Object[][] pages = {}; // an element of a page is null if its number has no value
    private int pageCount;
    private int size;
    private Optional<IdTable<T>> snapshot = Optional.empty();

    IdTable() {}

    /** Returns the table as it is now. */
    IdTable<T> snapshot() {
        if (snapshot.isEmpty()) {
            var copy = new IdTable<T>();
            copy.pageNumbers = Arrays.copyOf(pageNumbers, pageCount);
            copy.pages = Arrays.copyOf(pages, pageCount);
            copy.pageCount = pageCount;
            copy.size = size;
            snapshot = Optional.of(copy);
        }
        return snapshot.get();
    }

    /** Adds the value, or replaces the value with the same number. */
    void put(int number, T value) {
        int at = findPage(number);
        if (at < 0) {
            at = -at - 1;
            insertPage(at, Math.floorDiv(number, PAGE_SIZE));
        }
        set(at, number, value);
    }

    void remove(int number) {
        int at = findPage(number);
        if (at >= 0) {
            set(at, number, null);
        }
    }

    private void set(int at, int number, T value) {
        Object[] page = pages[at].clone();
        int index = Math.floorMod(number, PAGE_SIZE);
        size += (value == null ? 0 : 1) - (page[index] == null ? 0 : 1);
        page[index] = value;
        pages[at] = page;
        snapshot = Optional.empty();
    }

    private void insertPage(int at, int pageNumber) {
        if (pageCount == pages.length) {
            pageNumbers = Arrays.copyOf(pageNumbers, 2 * pageCount + 1);
            pages = Arrays.copyOf(pages, 2 * pageCount + 1);
        }
        for (int to = pageCount++; to > at; to--) {
            pageNumbers[to] = pageNumbers[to - 1];
            pages[to] = pages[to - 1];
        }
        pageNumbers[at] = pageNumber;
        pages[at] = new Object[PAGE_SIZE];
    }

    /** Returns the position of the number's page, like {@link Arrays#binarySearch}. */
    private int findPage(int number) {
        int pageNumber = Math.floorDiv(number, PAGE_SIZE);
        return pageNumber >= 0 && pageNumber < pageCount && pageNumbers[pageNumber] == pageNumber
                ? pageNumber
                : Arrays.binarySearch(pageNumbers, 0, pageCount, pageNumber);
    }

    public Optional<T> get(int number) {
        int at = findPage(number);
        return at < 0 ? Optional.empty() : Optional.ofNullable(valueAt(at, Math.floorMod(number, PAGE_SIZE)));
    }

    @SuppressWarnings("unchecked") // only put() stores values
    private T valueAt(int page, int index) {
        return (T) pages[page][index];
    }

    /** Returns at most {@code max} values whose numbers are greater than {@code number}, in order. */
    List<T> valuesAfter(int number, int max) {
        int at = findPage(number);
        var values = new ArrayList<T>();
        var cursor = new Cursor(at < 0 ? (-at - 1) * PAGE_SIZE : at * PAGE_SIZE + Math.floorMod(number, PAGE_SIZE) + 1);
        while (values.size() < max && cursor.hasNext()) {
            values.add(cursor.next());
        }
        return values;
    }

    @Override
    public Iterator<T> iterator() {
        return new Cursor(0);
    }

    @Override
    public int size() {
        return size;
    }

    private final class Cursor implements Iterator<T> {
        private int position;

        Cursor(int position) {
            this.position = position;
        }

        @Override
        public boolean hasNext() {
            while (position < pageCount * PAGE_SIZE && valueAt(position / PAGE_SIZE, position % PAGE_SIZE) == null) {
                position += 1;
            }
            return position < pageCount * PAGE_SIZE;
        }

        @Override
        public T next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            T value = valueAt(position / PAGE_SIZE, position % PAGE_SIZE);
            position += 1;
            return value;
        }
    }
}
