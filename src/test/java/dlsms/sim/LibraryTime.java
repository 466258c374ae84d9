package dlsms.sim;

import dlsms.core.codec.CommandCodec;
import dlsms.core.model.command.LibraryCommand;
import dlsms.engine.raft.LogEntry;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The time that the booking rules see. A run lasts seconds but a loan lasts months, so a run can skip time between two
 * log entries. All nodes add the skipped time to the stamp of each later entry before applying it. Raft, timeouts and
 * the nodes' clocks are not affected.
 */
final class LibraryTime {

    /** The total skipped time, keyed by the first log index that it applies to. */
    private final NavigableMap<Long, Duration> skipped = new TreeMap<>(Map.of(0L, Duration.ZERO));

    /** The stamp of each command, including skipped time, by log index. */
    private final NavigableMap<Long, Instant> stamps = new TreeMap<>();

    /** The time that each {@link LibraryCommand.SetTimeBack} asks for, by log index. */
    private final NavigableMap<Long, Instant> resets = new TreeMap<>();

    private long highestIndex;

    /** Skips time before the first entry that no node has applied yet. */
    void skip(Duration time) {
        skipped.put(highestIndex + 1, skipped().plus(time));
    }

    Duration skipped() {
        return skipped.lastEntry().getValue();
    }

    /** Returns the committed entries with the skipped time added to their stamps. */
    List<LogEntry> shift(List<LogEntry> entries) {
        return skipped().isZero() ? entries : entries.stream().map(this::shift).toList();
    }

    private LogEntry shift(LogEntry entry) {
        highestIndex = Math.max(highestIndex, entry.index());
        if (entry.kind() != LogEntry.Kind.COMMAND) {
            return entry;
        }
        long micros = entry.stampMicros()
                + skipped.floorEntry(entry.index()).getValue().toNanos() / 1_000;
        if (stamps.put(entry.index(), Instant.EPOCH.plus(micros, ChronoUnit.MICROS)) == null
                && CommandCodec.decode(entry.command()).command() instanceof LibraryCommand.SetTimeBack(Instant now)) {
            resets.put(entry.index(), now);
        }
        return new LogEntry(entry.position(), entry.kind(), micros, entry.command(), entry.chain());
    }

    /** Returns the earlier of {@code time} and any time that an entry in the index range set the clock back to. */
    Instant earliest(Instant time, long fromIndex, long toIndex) {
        return Stream.concat(Stream.of(time), resets.subMap(fromIndex, true, toIndex, true).values().stream())
                .min(Comparator.naturalOrder())
                .orElseThrow();
    }

    /** Returns the maximum age of the earlier command when the later one is applied. Zero in a run without skips. */
    Duration between(long oneIndex, long otherIndex) {
        long from = Math.min(oneIndex, otherIndex);
        long to = Math.max(oneIndex, otherIndex);
        return stamps.containsKey(from) && stamps.containsKey(to)
                ? Duration.between(earliest(stamps.get(from), from, to), stamps.get(to))
                : Duration.ZERO;
    }
}
