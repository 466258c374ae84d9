package dlsms.sample;

import java.time.Instant;
import java.util.Comparator;
import java.util.PriorityQueue;

/** The things that the sample's people will do, in the order of time. One thread. */
final class Agenda {

    private record Item(Instant time, long number, Runnable action) {}

    private final PriorityQueue<Item> items =
            new PriorityQueue<>(Comparator.comparing(Item::time).thenComparing(Item::number));

    private long added;

    void at(Instant time, Runnable action) {
        added += 1;
        items.add(new Item(time, added, action));
    }

    /** Runs what is due, also what these actions add for a time up to {@code now}. */
    void runUntil(Instant now) {
        while (!items.isEmpty() && !items.peek().time().isAfter(now)) {
            items.remove().action().run();
        }
    }
}
