package dlsms.sample;

import java.time.Instant;
import java.util.Comparator;
import java.util.PriorityQueue;

/** The scheduled actions of the simulated users, ordered by time. Not thread-safe. */
final class Agenda {

    private record Item(Instant time, long sequence, Runnable action) {}

    private final PriorityQueue<Item> items =
            new PriorityQueue<>(Comparator.comparing(Item::time).thenComparing(Item::sequence));

    private long nextSequence;

    void schedule(Instant time, Runnable action) {
        nextSequence += 1;
        items.add(new Item(time, nextSequence, action));
    }

    /** Runs all actions that are due by {@code now}, including any due actions that they schedule. */
    void runUntil(Instant now) {
        while (!items.isEmpty() && !items.peek().time().isAfter(now)) {
            items.remove().action().run();
        }
    }
}
