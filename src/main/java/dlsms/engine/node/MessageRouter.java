package dlsms.engine.node;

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
    private final Peers others;
    private final Inbox inbox;

    MessageRouter(NodeId self, Peers others, Inbox inbox) {
        this.self = self;
        this.others = others;
        this.inbox = inbox;
    }

    void send(List<Envelope> envelopes) {
        var away = new ArrayList<Envelope>(envelopes.size());
        for (Envelope envelope : envelopes) {
            if (envelope.to().equals(self)) {
                inbox.addOwn(new Input.Received(self, envelope.message()));
            } else {
                away.add(envelope);
            }
        }
        if (!away.isEmpty()) {
            others.send(away);
        }
    }
}
