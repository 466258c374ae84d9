package dlsms.core.statemachine;

import dlsms.core.codec.CommandCodec;
import dlsms.core.codec.Request;
import dlsms.engine.port.LogStore;
import dlsms.engine.raft.LogEntry;
import dlsms.engine.raft.LogReadRequest;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Describes the newest entries of this node's log as text. Reads the disk, so it must not run on the main loop. */
public final class LogTail {

    private static final int READ_BYTES_MAX = 1 << 20;

    private final LogStore log;

    public LogTail(LogStore log) {
        this.log = log;
    }

    /**
     * The description of one log entry.
     *
     * @param chain the rolling hash of this entry and all earlier ones
     * @param text a summary that never contains secrets or password hashes
     * @param request the entry's request, or empty for Raft's own entries
     */
    public record Line(long index, long term, Instant stamp, String text, long chain, Optional<Request> request) {}

    /**
     * Returns the {@code count} lines that end at {@code lastIndex}, oldest first. Returns fewer if the log is shorter
     * or is truncated meanwhile.
     */
    public List<Line> upTo(long lastIndex, int count) {
        var lines = new ArrayList<Line>();
        long nextIndex = Math.max(1, lastIndex - count + 1);
        while (nextIndex <= lastIndex) {
            List<LogEntry> entries = log.read(new LogReadRequest(nextIndex, READ_BYTES_MAX));
            if (entries.isEmpty() && lines.isEmpty()) {
                nextIndex += 1; // the log may begin later, because old entries are deleted
                continue;
            }
            if (entries.isEmpty()) {
                return lines;
            }
            entries.stream()
                    .limit(lastIndex - nextIndex + 1)
                    .map(LogTail::describe)
                    .forEach(lines::add);
            nextIndex = entries.getLast().index() + 1;
        }
        return lines;
    }

    private static Line describe(LogEntry entry) {
        Instant stamp = Instant.EPOCH.plus(entry.stampMicros(), ChronoUnit.MICROS);
        Optional<Request> request = entry.kind() == LogEntry.Kind.COMMAND
                ? Optional.of(CommandCodec.decode(entry.command()))
                : Optional.empty();
        String text = request.map(CommandCodec::describe).orElseGet(() -> CommandCodec.describe(entry));
        return new Line(entry.index(), entry.term(), stamp, text, entry.chain(), request);
    }
}
