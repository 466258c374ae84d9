package dlsms.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.sim.SimulatedNetwork.Link;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Nodes that have just come back count for those who need them. */
class ReturningNodeTest {

    /** Whose election timeouts are long beside a write and a way there and back. */
    static Stream<Scene> scenes() {
        return LongStream.rangeClosed(1, 20)
                .mapToObj(seed -> Scene.of(5, seed))
                .filter(scene -> scene.electionMicros() >= 200_000);
    }

    /**
     * Of five, one is dead and one has just started when the leader dies; a third that elected the next leader dies at
     * once. What is left is a majority, but the new leader is still to connect to the one that came back.
     */
    @ParameterizedTest
    @MethodSource("scenes")
    void aNewLeaderWaitsForOneThatHasJustComeBack(Scene scene) {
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

        scene.pass(scene.electionMicros() * 3 / 2);
        scene.world().network().mend(link);

        scene.write(next, Scene.register("r1", "S1"));
        assertThat(next.standing().leads()).isTrue();
        assertThat(scene.term(next)).isEqualTo(term);
    }

    /**
     * Of five, one is dead. Each follower stops as soon as the one before it hears the leader again, so the leader's
     * majority needs the node that has just come back.
     */
    @ParameterizedTest
    @MethodSource("scenes")
    void aLeaderStaysWhileItsFollowersRestartInTurn(Scene scene) {
        SimulatedNode leader = scene.leader();
        long term = scene.term(leader);
        SimulatedNode dead = scene.allBut(leader).getFirst();
        dead.crash();

        for (SimulatedNode follower : scene.allBut(leader, dead)) {
            follower.stop();
            scene.pass(scene.electionMicros() * 3);
            scene.write(leader, Scene.register("r-" + follower.id(), "S-" + follower.id()));
            follower.start();
            scene.await(
                    follower.id() + " hears a leader",
                    () -> follower.isUp()
                            && follower.standing().status().leader().isPresent());
        }

        assertThat(leader.standing().leads()).isTrue();
        assertThat(scene.term(leader)).isEqualTo(term);
    }
}
