package dlsms.engine.node;

import dlsms.engine.port.Peers;
import dlsms.engine.raft.Envelope;
import dlsms.engine.raft.Input;
import dlsms.engine.raft.NodeId;
import java.util.ArrayList;
import java.util.List;

/**
 * Sends messages to the other nodes. A message to this node itself becomes an input of its next turn. Confined to the
 * main loop's thread.
 */
final class MessageRouter {

    private final NodeId self;
    private final Peers peers;
    private final Inbox inbox;
    private final Counters counters;

    MessageRouter(NodeId self, Peers peers, Inbox inbox, Counters counters) {
        this.self = self;
        this.peers = peers;
        this.inbox = inbox;
        this.counters = counters;
    }

    void send(List<Envelope> envelopes) {
        var remote = new ArrayList<Envelope>(envelopes.size());
        for (Envelope envelope : envelopes) {
            if (envelope.to().equals(self)) {
                inbox.addOwnInput(new Input.Received(self, envelope.message()));
            } else {
                remote.add(envelope);
            }
        }
        if (!remote.isEmpty()) {
            counters.recordSentMessages(remote.size());
            peers.send(remote);
        }
    }
}
