package dlsms.sim;

import dlsms.core.codec.CommandCodec;
import dlsms.core.codec.Request;
import dlsms.core.model.Actor;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.UserId;
import dlsms.engine.port.AppliedProposal;
import dlsms.engine.port.ProposalOutcome;
import dlsms.engine.raft.NodeId;

/** A simulated client that sends a burst of requests to one node and never retries. */
final class BurstClient {
    private static final long DEADLINE_MICROS = 1_000_000;

    private BurstClient() {}

    static void sendBurst(World world, SimulatedNode node, int times) {
        for (int number = 0; number < times; number++) {
            String id = "caller/" + world.timeline().eventCount() + "/" + number;
            send(world, node, id);
        }
    }

    private static void send(World world, SimulatedNode node, String id) {
        var command = new LibraryCommand.Operation(id, "simulator");
        byte[] encoded = CommandCodec.encode(new Request(id, new Actor(new UserId(0), Role.STAFF, "caller"), command));
        History history = world.invariants().history();
        long floorBefore = history.minVisibleIndex();
        history.recordAttempt(id);
        world.log().add("caller asks " + node.id() + ": " + id);
        node.propose(encoded, DEADLINE_MICROS)
                .thenAccept(result -> onOutcome(world, node.id(), id, floorBefore, result));
    }

    private static void onOutcome(World world, NodeId node, String id, long floorBefore, ProposalOutcome result) {
        world.log().add("caller hears of " + id + " from " + node + ": " + result);
        History history = world.invariants().history();
        switch (result) {
            case AppliedProposal applied -> history.recordWrite(id, floorBefore);
            case ProposalOutcome.Refused refused -> history.recordRefusal(id);
            case ProposalOutcome.Busy busy -> history.recordRefusal(id);
            case ProposalOutcome.Unknown unknown -> {}
        }
    }
}
