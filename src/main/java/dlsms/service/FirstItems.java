package dlsms.service;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Keeps the items that come first in an order, out of any number that are added. Not thread-safe. */
public final class FirstItems<T> {

    private final Comparator<T> order;
    private final int max;
    private final List<T> items = new ArrayList<>();
    private boolean isFull; // whether the list begins with max sorted items

    /** @param max at least 1 */
    public FirstItems(Comparator<T> order, int max) {
        this.order = order;
        this.max = max;
    }

    public void add(T item) {
        if (!isFull || order.compare(item, items.get(max - 1)) < 0) {
            items.add(item);
            if (items.size() == 2 * max) {
                sortAndTrim();
            }
        }
    }

    /** Returns an upper bound for the items that are kept, or empty if there is none yet. */
    public Optional<T> cutoff() {
        return isFull ? Optional.of(items.get(max - 1)) : Optional.empty();
    }

    /** Returns the first items, in order. */
    public List<T> toList() {
        sortAndTrim();
        return List.copyOf(items);
    }

    private void sortAndTrim() {
        items.sort(order);
        isFull = items.size() >= max;
        if (isFull) {
            items.subList(max, items.size()).clear();
        }
    }
}
