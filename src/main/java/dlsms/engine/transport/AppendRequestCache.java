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
    private final IdentityHashMap<LogEntry, dlsms.wire.raft.LogEntry> encodedEntries = new IdentityHashMap<>();
    private Optional<EncodedAppend> lastAppend = Optional.empty();

    private record EncodedAppend(Message.Append append, AppendEntriesRequest request) {}

    AppendRequestCache(String self) {
        this.self = self;
    }

    AppendEntriesRequest toRequest(Message.Append append) {
        return lastAppend.filter(encoded -> encoded.append.equals(append)).orElseGet(() -> encode(append)).request;
    }

    private EncodedAppend encode(Message.Append append) {
        var encoded = new EncodedAppend(append, WireMessages.encodeAppendRequest(append, self, encodedEntries));
        lastAppend = Optional.of(encoded);
        return encoded;
    }
}
