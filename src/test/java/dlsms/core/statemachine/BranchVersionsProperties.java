package dlsms.core.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.tier.Tier;
import java.util.Random;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Checks that two nodes with the same version of a branch show the same seats. */
@Tier.All
class BranchVersionsProperties {

    private static final int STEPS = 250;

    @Property(tries = 25)
    void equalVersionsMeanEqualSeatsOnAllNodes(@ForAll long seed) {
        var nodes = new VersionedNodes(new Random(seed));
        for (int step = 0; step < STEPS; step++) {
            nodes.step();
        }
        nodes.finish();
    }

    /** The property proves nothing about a kind of change that the random commands never cause. */
    @Example
    void randomCommandsCoverEveryKindOfBranchChange() {
        var seen = new VersionedNodes.Seen();
        for (long seed = 1; seed <= 20; seed++) {
            var nodes = new VersionedNodes(new Random(seed));
            for (int step = 0; step < STEPS; step++) {
                nodes.step();
            }
            nodes.finish();
            seen = seen.and(nodes.seen());
        }
        assertThat(seen.changedByEvents()).isGreaterThan(500);
        assertThat(seen.changedByForgettingAlone()).isGreaterThan(10);
        assertThat(seen.changedByDroppedHistory()).isGreaterThan(5);
        assertThat(seen.leftAlone()).isGreaterThan(500);
        assertThat(seen.sameVersionAgain()).isGreaterThan(500);
    }
}
