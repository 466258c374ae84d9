package dlsms.chaos;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/** The state shared by the clients of a run: the history, recent reservation ids and the log's time. Thread-safe. */
final class Board {
    /** The number of sample seats in use. Each is reserved by the sample user with the same id. */
    static final int SEATS = 10;

    private static final int RECENT_MAX = 24;
    private static final int QUARTERS = 16;
    private static final long QUARTER = 900;
    private static final long TWO_HOURS = 7_200;
    private static final long DAY = 86_400;

    private final List<Call> history = new ArrayList<>();
    private final List<String> strange = new ArrayList<>();
    private final TreeMap<Integer, Deque<Integer>> recent = new TreeMap<>();
    private final Map<Integer, Long> begins = new HashMap<>();
    private final long firstQuarter;
    private long logSeconds;
    private long unknown;
    private long writes;

    /** @param nowSeconds the current time in epoch seconds */
    Board(long nowSeconds) {
        logSeconds = nowSeconds;
        firstQuarter = (nowSeconds / DAY + 3) * DAY;
    }

    /** Returns the time before which a reservation must start to allow check-in. No reservation starts close to it. */
    long horizon() {
        return firstQuarter - DAY;
    }

    synchronized void add(Call call) {
        history.add(call);
        if (!call.told().isKnown()) {
            unknown += 1;
        }
        if (call.ask().writes() && call.told().isKnown()) {
            writes += 1;
        }
        if (call.told() instanceof Told.Reserved(int id) && call.ask() instanceof Ask.Reserve(Span span)) {
            remember(call.seat(), id, span);
        } else if (call.told() instanceof Told.Held(List<Booking> seen)) {
            seen.forEach(booking -> remember(call.seat(), booking.id(), booking.span()));
        }
    }

    private void remember(int seat, int id, Span span) {
        begins.put(id, span.start());
        var ids = recent.computeIfAbsent(seat, number -> new ArrayDeque<>());
        if (!ids.contains(id)) {
            ids.addLast(id);
        }
        if (ids.size() > RECENT_MAX) {
            ids.removeFirst();
        }
    }

    synchronized void strange(String what) {
        strange.add(what);
    }

    /** Records the timestamp of an entry that a client received. */
    synchronized void stamped(long seconds) {
        logSeconds = Math.max(logSeconds, seconds);
    }

    synchronized Optional<Integer> anyOf(int seat, RandomGenerator random) {
        var ids = new ArrayList<>(recent.getOrDefault(seat, new ArrayDeque<>()));
        return ids.isEmpty() ? Optional.empty() : Optional.of(ids.get(random.nextInt(ids.size())));
    }

    /**
     * Returns a request to extend or shorten a reservation. Skips reservations that allow check-in, because their
     * maximum length depends on the current time.
     */
    synchronized Optional<Ask> anyNewEnd(int seat, RandomGenerator random) {
        long length = QUARTER * (1 + random.nextInt(4));
        return anyOf(seat, random)
                .filter(id -> begins.get(id) >= horizon())
                .map(id -> new Ask.ChangeEnd(id, begins.get(id) + length));
    }

    /** Returns a few quarter hours of one contended afternoon, or sometimes the next two hours. */
    synchronized Span anySpan(RandomGenerator random) {
        if (random.nextInt(12) == 0) {
            return new Span(logSeconds - 60, logSeconds + TWO_HOURS);
        }
        long start = firstQuarter + QUARTER * random.nextInt(QUARTERS);
        return new Span(start, start + QUARTER * (1 + random.nextInt(3)));
    }

    synchronized List<Call> history() {
        return List.copyOf(history);
    }

    synchronized List<String> strange() {
        return List.copyOf(strange);
    }

    synchronized int calls() {
        return history.size();
    }

    synchronized long unknown() {
        return unknown;
    }

    /** Returns the number of answered writes, including refusals. */
    synchronized long writes() {
        return writes;
    }
}
