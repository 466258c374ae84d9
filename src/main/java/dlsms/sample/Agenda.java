package dlsms.sample;

import java.time.Instant;
import java.util.Comparator;
import java.util.PriorityQueue;

/** The scheduled actions of the simulated users, ordered by time. Not thread-safe. */
final class Agenda {

    private record Item(Instant time, long number, Runnable action) {}

    private final PriorityQueue<Item> items =
            new PriorityQueue<>(Comparator.comparing(Item::time).thenComparing(Item::number));

    private long added;

    void at(Instant time, Runnable action) {
        added += 1;
        items.add(new Item(time, added, action));
    }

    /** Runs all actions that are due by {@code now}, including any due actions that they schedule. */
    void runUntil(Instant now) {
        while (!items.isEmpty() && !items.peek().time().isAfter(now)) {
            items.remove().action().run();
        }
    }
}
