package dlsms.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.engine.raft.Envelope;
import dlsms.engine.raft.Message;
import dlsms.engine.raft.NodeId;
import dlsms.sim.SimulatedNetwork.Link;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests diverged logs: a leader and one follower have entries that the majority never saw. Messages from that period
 * must have no effect later. Random runs rarely reach this state.
 */
class DivergedLogsTest {
    private record Said(NodeId from, Envelope envelope) {}

    private final List<Said> said = new ArrayList<>();
    private final ControlledCluster scene =
            ControlledCluster.withListener(5, 1, (from, envelope) -> said.add(new Said(from, envelope)));
    private SimulatedNode old;
    private SimulatedNode follower;
    private SimulatedNode next;

    @BeforeEach
    void growApart() {
        old = scene.leader();
        follower = scene.allBut(old).getFirst();
        scene.write(old, ControlledCluster.register("r1", "S1"));
        scene.awaitApplied(scene.all());
        scene.isolate(old, follower);
        for (int number = 2; number <= 4; number++) {
            scene.propose(old, ControlledCluster.register("r" + number, "S" + number));
        }
        scene.await(
                "the tail is there",
                () -> last(Message.Appended.class, follower, old)
                        .filter(each -> each.matchIndex() == scene.disk(old).lastIndex())
                        .filter(each -> each.matchIndex() >= 5)
                        .isPresent());
        next = scene.leaderAmong(scene.allBut(old, follower));
        scene.write(next, ControlledCluster.register("r5", "S5"));
    }

    private <M extends Message> Optional<M> last(Class<M> kind, SimulatedNode from, SimulatedNode to) {
        return said.reversed().stream()
                .filter(each ->
                        each.from().equals(from.id()) && each.envelope().to().equals(to.id()))
                .map(each -> each.envelope().message())
                .filter(kind::isInstance)
                .map(kind::cast)
                .findFirst();
    }

    // Fails with MATCH_IS_DURABLE if Replication.onAppended accepts an answer from an earlier term.
    @Test
    void reelectedLeaderIgnoresAcknowledgementsFromAnEarlierTerm() {
        Message.Appended ofBefore = last(Message.Appended.class, follower, old).orElseThrow();
        scene.heal();
        scene.awaitApplied(scene.all());
        next.transfer(old.id());
        scene.await("it leads again", () -> old.observe().isLeader());
        scene.isolate(follower);

        old.receive(follower.id(), ofBefore);
        scene.write(old, ControlledCluster.register("r6", "S6"));

        assertThat(scene.disk(old).lastIndex()).isGreaterThanOrEqualTo(ofBefore.matchIndex());
    }

    // Fails with STATE_MACHINE_SAFETY if Following.onLeaderCommit trusts a match with another leader's log.
    @Test
    void readIndexAnswerDoesNotCommitEntriesFromAPreviousLeader() {
        scene.heal();
        scene.world().network().cut(new Link(next.id(), follower.id()));
        scene.isolate(old);
        var status = next.observe().status();
        // The new leader's first append: the follower's log is too short, so it refuses and keeps its entries.
        follower.receive(
                next.id(),
                new Message.Append(
                        status.term(), status.last(), status.lastChain(), List.of(), status.commitIndex(), 0));
        scene.read(follower);
        scene.await(
                "the read is granted",
                () -> last(Message.ReadGranted.class, next, follower).isPresent());

        follower.receive(
                next.id(), last(Message.ReadGranted.class, next, follower).orElseThrow());
        scene.advance(10_000);

        assertThat(follower.observe().status().commitIndex()).isLessThanOrEqualTo(2);
        scene.heal();
        scene.awaitApplied(scene.all());
    }
}
