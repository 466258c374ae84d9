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
final class HistoryRecorder {
    /** The number of sample seats in use. Each is reserved by the sample user with the same id. */
    static final int SEATS = 10;

    private static final int RECENT_MAX = 24;
    private static final int QUARTERS = 16;
    private static final long QUARTER_SECONDS = 900;
    private static final long TWO_HOURS_SECONDS = 7_200;
    private static final long DAY_SECONDS = 86_400;

    private final List<Call> history = new ArrayList<>();
    private final List<String> strange = new ArrayList<>();
    private final TreeMap<Integer, Deque<Integer>> recent = new TreeMap<>();
    private final Map<Integer, Long> startTimes = new HashMap<>();
    private final long firstQuarter;
    private long logSeconds;
    private long unknownCount;
    private long writeCount;

    /** @param nowSeconds the current time in epoch seconds */
    HistoryRecorder(long nowSeconds) {
        logSeconds = nowSeconds;
        firstQuarter = (nowSeconds / DAY_SECONDS + 3) * DAY_SECONDS;
    }

    /** Returns the time before which a reservation must start to allow check-in. No reservation starts close to it. */
    long horizon() {
        return firstQuarter - DAY_SECONDS;
    }

    synchronized void add(Call call) {
        history.add(call);
        if (!call.result().isKnown()) {
            unknownCount += 1;
        }
        if (call.operation().isWrite() && call.result().isKnown()) {
            writeCount += 1;
        }
        if (call.result() instanceof OperationResult.Reserved(int id)
                && call.operation() instanceof SeatOperation.Reserve(Span span)) {
            remember(call.seat(), id, span);
        } else if (call.result() instanceof OperationResult.ActiveBookings(List<Booking> seen)) {
            seen.forEach(booking -> remember(call.seat(), booking.id(), booking.span()));
        }
    }

    private void remember(int seat, int id, Span span) {
        startTimes.put(id, span.start());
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
    synchronized void recordStamp(long seconds) {
        logSeconds = Math.max(logSeconds, seconds);
    }

    synchronized Optional<Integer> randomReservationId(int seat, RandomGenerator random) {
        var ids = new ArrayList<>(recent.getOrDefault(seat, new ArrayDeque<>()));
        return ids.isEmpty() ? Optional.empty() : Optional.of(ids.get(random.nextInt(ids.size())));
    }

    /**
     * Returns a request to extend or shorten a reservation. Skips reservations that allow check-in, because their
     * maximum length depends on the current time.
     */
    synchronized Optional<SeatOperation> randomEndChange(int seat, RandomGenerator random) {
        long length = QUARTER_SECONDS * (1 + random.nextInt(4));
        return randomReservationId(seat, random)
                .filter(id -> startTimes.get(id) >= horizon())
                .map(id -> new SeatOperation.ChangeEnd(id, startTimes.get(id) + length));
    }

    /** Returns a few quarter hours of one contended afternoon, or sometimes the next two hours. */
    synchronized Span randomSpan(RandomGenerator random) {
        if (random.nextInt(12) == 0) {
            return new Span(logSeconds - 60, logSeconds + TWO_HOURS_SECONDS);
        }
        long start = firstQuarter + QUARTER_SECONDS * random.nextInt(QUARTERS);
        return new Span(start, start + QUARTER_SECONDS * (1 + random.nextInt(3)));
    }

    synchronized List<Call> history() {
        return List.copyOf(history);
    }

    synchronized List<String> strange() {
        return List.copyOf(strange);
    }

    synchronized int callCount() {
        return history.size();
    }

    synchronized long unknownCount() {
        return unknownCount;
    }

    /** Returns the number of answered writes, including refusals. */
    synchronized long writeCount() {
        return writeCount;
    }
}
