package dlsms.engine.node;

import dlsms.engine.port.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the numbers of refused requests, at most once every ten seconds. Confined to the main loop's thread. */
final class RefusalLog {

    private static final Logger LOG = LoggerFactory.getLogger(RefusalLog.class);
    private static final long LOG_INTERVAL_NANOS = Duration.ofSeconds(10).toNanos();

    private final String node;
    private final Counters counters;
    private final Clock clock;
    private SortedMap<String, Long> loggedCounts;
    private long nextLogNanos;

    RefusalLog(String node, Counters counters, Clock clock) {
        this.node = node;
        this.counters = counters;
        this.clock = clock;
        this.loggedCounts = counters.refusalCounts();
        this.nextLogNanos = clock.nanos();
    }

    /** Logs the new refusals if a log line is due. Called periodically. */
    void logIfDue() {
        pollSummary().ifPresent(summary -> LOG.warn("event=refused node={} {}", node, summary));
    }

    /** Returns the number of refusals by limit since the last log line, if a new line is due. */
    Optional<String> pollSummary() {
        if (clock.nanos() - nextLogNanos < 0) {
            return Optional.empty();
        }
        var currentCounts = counters.refusalCounts();
        var newRefusals = new TreeMap<String, Long>();
        currentCounts.forEach((limit, count) -> {
            if (count > loggedCounts.get(limit)) {
                newRefusals.put(limit, count - loggedCounts.get(limit));
            }
        });
        if (newRefusals.isEmpty()) {
            return Optional.empty();
        }
        loggedCounts = currentCounts;
        nextLogNanos = clock.nanos() + LOG_INTERVAL_NANOS;
        return Optional.of(newRefusals.entrySet().stream()
                .map(each -> each.getKey() + "=" + each.getValue())
                .collect(Collectors.joining(" ")));
    }
}
