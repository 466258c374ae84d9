package dlsms.core.statemachine;

import dlsms.core.codec.CommandCodec;
import dlsms.core.codec.Request;
import dlsms.core.model.Actor;
import dlsms.core.model.command.LibraryCommand;
import dlsms.engine.raft.LogEntry;
import dlsms.engine.raft.LogPosition;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** A hand-built committed log, in which a test controls the entries and their timestamps. */
final class CommittedLog {

    static final Instant START = Instant.parse("2026-11-02T08:00:00Z");

    private final List<LogEntry> entries = new ArrayList<>();
    private Instant clock = START;

    /** Advances the timestamp of the following entries. */
    CommittedLog after(Duration time) {
        clock = clock.plus(time);
        return this;
    }

    Instant clock() {
        return clock;
    }

    LogEntry add(LibraryCommand command) {
        return add(new Request("", Actor.SYSTEM, command));
    }

    LogEntry add(String requestId, LibraryCommand command) {
        return add(new Request(requestId, Actor.SYSTEM, command));
    }

    LogEntry add(Request request) {
        return add(LogEntry.Kind.COMMAND, CommandCodec.encode(request));
    }

    LogEntry add(LogEntry.Kind kind, byte[] command) {
        long chain = entries.isEmpty() ? 0 : entries.getLast().chain();
        long micros = clock.getEpochSecond() * 1_000_000 + clock.getNano() / 1_000;
        var entry = LogEntry.chained(chain, new LogPosition(1, entries.size() + 1), kind, micros, command);
        entries.add(entry);
        return entry;
    }

    int size() {
        return entries.size();
    }

    /** Returns the entries from {@code index} to the end. */
    List<LogEntry> from(long index) {
        return List.copyOf(entries.subList((int) index - 1, entries.size()));
    }

    List<LogEntry> all() {
        return from(1);
    }
}
