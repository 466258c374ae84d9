package dlsms.engine.transport;

import dlsms.engine.raft.LogEntry;
import dlsms.engine.raft.Message;
import dlsms.wire.raft.AppendEntriesRequest;
import java.util.IdentityHashMap;
import java.util.Optional;

/**
 * Converts the Appends of one turn to requests. An Append for several peers is converted only once. Not thread-safe.
 */
final class AppendRequestCache {

    private final String self;
    // A cache of encoded entries, shared by the Appends for different peers.
    private final IdentityHashMap<LogEntry, dlsms.wire.raft.LogEntry> entries = new IdentityHashMap<>();
    private Optional<Encoded> last = Optional.empty();

    private record Encoded(Message.Append append, AppendEntriesRequest request) {}

    AppendRequestCache(String self) {
        this.self = self;
    }

    AppendEntriesRequest of(Message.Append append) {
        return last.filter(encoded -> encoded.append.equals(append)).orElseGet(() -> encode(append)).request;
    }

    private Encoded encode(Message.Append append) {
        var encoded = new Encoded(append, WireMessages.appendRequest(append, self, entries));
        last = Optional.of(encoded);
        return encoded;
    }
}
