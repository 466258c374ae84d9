package dlsms.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Policy;
import dlsms.core.model.state.LibraryState;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;

/**
 * Checks the assumption behind {@code bin/dlsms recover}: among any survivors of a cluster, the newest log contains
 * every entry that any of them has applied.
 */
class NewestLogProperties {
    @Property(tries = 100)
    void newestLogContainsEveryEntryThatAnySurvivorApplied(
            @ForAll("seeds") long seed,
            @ForAll("faults") Set<Fault> faults,
            @ForAll @IntRange(max = 3_000) int events) {
        var cluster = new SimulatedCluster(new Scenario(seed, 5, events, faults));
        cluster.run();
        List<SimulatedDisk> disks = cluster.world().nodes().keySet().stream()
                .map(cluster.world().disks()::of)
                .filter(disk -> !disk.isDamaged())
                .toList();
        for (SimulatedDisk one : disks) {
            for (SimulatedDisk other : disks) {
                if (one.last().compareTo(other.last()) >= 0) {
                    long applied = other.records()
                            .load(new LibraryState(Policy.DEFAULT))
                            .position()
                            .index();
                    assertThat(one.matches(other, applied))
                            .as("%s at %s has what %s has applied, %s", one.node(), one.last(), other.node(), applied)
                            .isTrue();
                }
            }
        }
    }

    @Provide
    Arbitrary<Long> seeds() {
        return Arbitraries.longs().dontShrink();
    }

    @Provide
    Arbitrary<Set<Fault>> faults() {
        return Arbitraries.subsetOf(EnumSet.allOf(Fault.class));
    }
}
