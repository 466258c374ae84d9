package dlsms.sim;

import dlsms.core.codec.CommandCodec;
import dlsms.core.codec.Request;
import dlsms.core.seat.Actor;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.Role;
import dlsms.core.seat.value.UserId;
import dlsms.engine.node.AppliedProposal;
import dlsms.engine.node.ProposalOutcome;
import dlsms.engine.raft.NodeId;

/** A simulated client that sends a burst of requests to one node and never retries. */
final class Caller {
    private static final long DEADLINE_MICROS = 1_000_000;

    private Caller() {}

    static void asks(World world, SimulatedNode node, int times) {
        for (int number = 0; number < times; number++) {
            String id = "caller/" + world.timeline().happened() + "/" + number;
            ask(world, node, id);
        }
    }

    private static void ask(World world, SimulatedNode node, String id) {
        var command = new SeatCommand.Operation(id, "simulator");
        byte[] encoded = CommandCodec.encode(new Request(id, new Actor(new UserId(0), Role.STAFF, "caller"), command));
        History history = world.invariants().history();
        long floorBefore = history.floor();
        history.attempted(id);
        world.log().line("caller asks " + node.id() + ": " + id);
        node.propose(encoded, DEADLINE_MICROS).thenAccept(result -> hears(world, node.id(), id, floorBefore, result));
    }

    private static void hears(World world, NodeId node, String id, long floorBefore, ProposalOutcome result) {
        world.log().line("caller hears of " + id + " from " + node + ": " + result);
        History history = world.invariants().history();
        switch (result) {
            case AppliedProposal applied -> history.written(id, floorBefore);
            case ProposalOutcome.Refused refused -> history.refused(id);
            case ProposalOutcome.Busy busy -> history.refused(id);
            case ProposalOutcome.Unknown unknown -> {}
        }
    }
}
