package dlsms.engine.transport;

import dlsms.engine.raft.LogEntry;
import dlsms.engine.raft.Message;
import dlsms.wire.raft.AppendEntriesRequest;
import java.util.IdentityHashMap;
import java.util.Optional;

/**
 * Converts the Appends of one turn to requests. An Append for several peers is converted only once. Not thread-safe.
 */
final class AppendRequests {

    private final String self;
    // Even if peers need different Appends, these share encoded entries.
    private final IdentityHashMap<LogEntry, dlsms.wire.raft.LogEntry> entries = new IdentityHashMap<>();
    private Optional<Made> last = Optional.empty();

    private record Made(Message.Append append, AppendEntriesRequest request) {}

    AppendRequests(String self) {
        this.self = self;
    }

    AppendEntriesRequest of(Message.Append append) {
        return last.filter(made -> made.append.equals(append)).orElseGet(() -> make(append)).request;
    }

    private Made make(Message.Append append) {
        var made = new Made(append, WireMessages.append(append, self, entries));
        last = Optional.of(made);
        return made;
    }
}
