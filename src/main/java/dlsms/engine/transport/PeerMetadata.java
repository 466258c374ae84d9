package dlsms.engine.transport;

import dlsms.engine.raft.NodeId;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Metadata that nodes attach to their calls and answers. Unknown keys are ignored. The callbacks may run on any thread.
 *
 * @param own returns this node's metadata in ASCII; an empty string is not sent
 * @param onReceived receives a peer and its metadata; an empty string means that the connection broke, so the metadata
 *     may be outdated
 */
public record PeerMetadata(Supplier<String> own, BiConsumer<NodeId, String> onReceived) {

    /** Sends no metadata and ignores received metadata. */
    public static final PeerMetadata NONE = new PeerMetadata(() -> "", (peer, text) -> {});
}
