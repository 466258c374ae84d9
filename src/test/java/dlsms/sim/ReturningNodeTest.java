package dlsms.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.sim.SimulatedNetwork.Link;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that a node that has just restarted counts towards a leader's majority. */
class ReturningNodeTest {

    /** Returns clusters whose election timeout is long compared with a disk write and a round trip. */
    static Stream<ControlledCluster> scenes() {
        return LongStream.rangeClosed(1, 20)
                .mapToObj(seed -> ControlledCluster.of(5, seed))
                .filter(scene -> scene.electionMicros() >= 200_000);
    }

    /**
     * One of five nodes is down and one has just restarted when the leader dies. A third node dies right after voting
     * for the next leader. A majority remains, but the new leader has not yet connected to the restarted node.
     */
    @ParameterizedTest
    @MethodSource("scenes")
    void newLeaderWaitsForANodeThatHasJustRestarted(ControlledCluster scene) {
        SimulatedNode old = scene.leader();
        List<SimulatedNode> others = scene.allBut(old);
        SimulatedNode returning = others.getFirst();
        returning.crash();
        old.crash();
        SimulatedNode next = scene.leaderAmong(others.subList(1, others.size()));
        long term = scene.term(next);
        scene.allBut(old, returning, next).getFirst().crash();
        var link = new Link(next.id(), returning.id());
        scene.world().network().cut(link);
        returning.start();

        scene.advance(scene.electionMicros() * 3 / 2);
        scene.world().network().heal(link);

        scene.write(next, ControlledCluster.register("r1", "S1"));
        assertThat(next.observe().isLeader()).isTrue();
        assertThat(scene.term(next)).isEqualTo(term);
    }

    /**
     * One of five nodes is down. Each follower stops as soon as the previous one hears from the leader again, so the
     * leader's majority depends on the node that has just restarted.
     */
    @ParameterizedTest
    @MethodSource("scenes")
    void leaderKeepsLeadershipDuringARollingRestartOfFollowers(ControlledCluster scene) {
        SimulatedNode leader = scene.leader();
        long term = scene.term(leader);
        SimulatedNode dead = scene.allBut(leader).getFirst();
        dead.crash();

        for (SimulatedNode follower : scene.allBut(leader, dead)) {
            follower.stop();
            scene.advance(scene.electionMicros() * 3);
            scene.write(leader, ControlledCluster.register("r-" + follower.id(), "S-" + follower.id()));
            follower.start();
            scene.await(
                    follower.id() + " hears a leader",
                    () -> follower.isUp()
                            && follower.observe().status().leader().isPresent());
        }

        assertThat(leader.observe().isLeader()).isTrue();
        assertThat(scene.term(leader)).isEqualTo(term);
    }
}
