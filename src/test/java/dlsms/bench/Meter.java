package dlsms.bench;

import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/** Counts answers and their latencies. Any thread may count, but only one thread may read. */
final class Meter {
    private static final int SIGNIFICANT_DIGITS = 3;

    private final Recorder latencies = new Recorder(SIGNIFICANT_DIGITS);
    private final LongAdder conflicts = new LongAdder();
    private final ConcurrentSkipListMap<String, LongAdder> errors = new ConcurrentSkipListMap<>();
    private volatile String lastError = "";

    /**
     * The counts since the previous reading.
     *
     * @param microseconds the latencies of successful and conflicting calls
     * @param errors the numbers of refused and failed calls by status; their latencies are not recorded
     */
    record Reading(Histogram microseconds, long conflicts, SortedMap<String, Long> errors) {
        long definiteCount() {
            return microseconds.getTotalCount();
        }
    }

    /** @param begun the {@link System#nanoTime} at which the call was sent or was due */
    void count(Answer answer, long begun) {
        if (answer.isDefinite()) {
            latencies.recordValue(TimeUnit.NANOSECONDS.toMicros(Math.max(0, System.nanoTime() - begun)));
            if (answer.kind() == Answer.Kind.CONFLICT) {
                conflicts.increment();
            }
        } else {
            errors.computeIfAbsent(answer.status(), status -> new LongAdder()).increment();
            lastError = answer.status() + " " + answer.text();
        }
    }

    Reading read() {
        var found = new TreeMap<String, Long>();
        errors.forEach((status, count) -> {
            long number = count.sumThenReset();
            if (number > 0) {
                found.put(status, number);
            }
        });
        return new Reading(latencies.getIntervalHistogram(), conflicts.sumThenReset(), found);
    }

    /** Returns the last error message, or an empty string if there was none. */
    String lastError() {
        return lastError;
    }
}
