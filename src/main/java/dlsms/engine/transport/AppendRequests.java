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
    // A cache of encoded entries, shared by the Appends for different peers.
    private final IdentityHashMap<LogEntry, dlsms.wire.raft.LogEntry> entries = new IdentityHashMap<>();
    private Optional<Encoded> last = Optional.empty();

    private record Encoded(Message.Append append, AppendEntriesRequest request) {}

    AppendRequests(String self) {
        this.self = self;
    }

    AppendEntriesRequest of(Message.Append append) {
        return last.filter(made -> made.append.equals(append)).orElseGet(() -> make(append)).request;
    }

    private Encoded make(Message.Append append) {
        var made = new Encoded(append, WireMessages.append(append, self, entries));
        last = Optional.of(made);
        return made;
    }
}
