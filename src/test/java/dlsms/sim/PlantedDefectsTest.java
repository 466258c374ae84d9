package dlsms.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.tier.Tier;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Checks that each invariant detects its injected bug. {@link ClusterProperties} checks that there are no false alarms.
 */
@Tier.Release
class PlantedDefectsTest {
    private static final int SEEDS_MAX = 300;
    private static final Set<Fault> LOST_AND_SENT =
            EnumSet.of(Fault.EMPTY_DISK, Fault.SHORT_LOGS, Fault.TRANSFER, Fault.PARTITION, Fault.CRASH);

    @ParameterizedTest
    @EnumSource(Invariant.class)
    void eachInvariantDetectsItsInjectedDefect(Invariant invariant) {
        Optional<InvariantViolation> found = LongStream.rangeClosed(firstSeed(invariant), SEEDS_MAX)
                .mapToObj(seed ->
                        broken(scenario(invariant, seed), Set.of(invariant), PlantedDefects.violating(invariant)))
                .flatMap(Optional::stream)
                .findFirst();

        assertThat(found).map(InvariantViolation::invariant).contains(invariant);
    }

    @ParameterizedTest
    @CsvSource({"STEPS, REQUEST_ONCE", "LOANS, REQUEST_ONCE", "STEPS, EQUAL_STATES", "LOANS, EQUAL_STATES"})
    void generatedCommandsRevealDefectsToo(Workload workload, Invariant invariant) {
        Set<Fault> faults = EnumSet.of(Fault.CRASH, Fault.TRANSFER, Fault.BROKEN_CONNECTION);

        assertThat(LongStream.rangeClosed(1, SEEDS_MAX)
                        .mapToObj(seed -> new Scenario(seed, 3, 3_000, faults, workload))
                        .anyMatch(scenario -> broken(scenario, Set.of(invariant), PlantedDefects.violating(invariant))
                                .isPresent()))
                .isTrue();
    }

    @Test
    void treatingANewDiskAsTheLostOneIsDetected() {
        assertThat(found(Invariant.COMMITTED_ON_MAJORITY, PlantedDiskDefects::disksAreNotToldApart))
                .isTrue();
    }

    @Test
    void batchedReadAnsweredByAnEarlierRoundIsDetected() {
        assertThat(found(Invariant.READ_IS_FRESH, PlantedDefects::batchedReadsUseTheLastRound))
                .isTrue();
    }

    @Test
    void snapshotWithoutRequestIdsIsDetected() {
        assertThat(found(Invariant.REQUEST_ONCE, PlantedDiskDefects::snapshotsForgetRequests, 246))
                .isTrue();
    }

    @Test
    void snapshotWithIncompleteStateIsDetected() {
        assertThat(found(Invariant.EQUAL_STATES, PlantedDiskDefects::snapshotsForgetEvents))
                .isTrue();
    }

    private static boolean found(Invariant invariant, Supplier<Defect> defect) {
        return found(invariant, defect, 1);
    }

    /** @param firstSeed a seed known to reveal a rare defect, which saves a minute of searching */
    private static boolean found(Invariant invariant, Supplier<Defect> defect, long firstSeed) {
        return LongStream.range(firstSeed, firstSeed + SEEDS_MAX)
                .mapToObj(seed -> new Scenario(seed, 3, 4_000, LOST_AND_SENT))
                .anyMatch(scenario ->
                        broken(scenario, Set.of(invariant), defect.get()).isPresent());
    }

    @Test
    void everyInvariantIsActuallyChecked() {
        var checked = EnumSet.noneOf(Invariant.class);
        for (Invariant invariant : Invariant.values()) {
            for (long seed = firstSeed(invariant); seed <= SEEDS_MAX && !checked.contains(invariant); seed++) {
                checked.addAll(Simulation.run(scenario(invariant, seed))
                        .checker()
                        .checks()
                        .keySet());
            }
        }

        assertThat(checked).containsExactlyInAnyOrder(Invariant.values());
    }

    /** Returns a seed that is known to show the defect, for the invariants whose runs are long. */
    private static long firstSeed(Invariant invariant) {
        return switch (invariant) {
            case RELEASED_IN_TIME -> 9;
            case REFUSED_IN_TIME -> 7;
            case NOBODY_WAITS_IN_VAIN -> 50;
            default -> 1;
        };
    }

    /**
     * Returns a scenario suited to the invariant. Some bugs need two elections and a crash in quick succession, or a
     * leader with a wrong clock.
     */
    private static Scenario scenario(Invariant invariant, long seed) {
        int nodes = seed % 2 == 0 ? 3 : 5;
        return switch (invariant) {
            case ONE_VOTE ->
                new Scenario(seed, nodes, 3_000, EnumSet.of(Fault.LOSS, Fault.DELAY, Fault.CRASH, Fault.CRASH_IN_TURN));
            case STAMP_IS_AGREED, RELEASED_IN_TIME, REFUSED_IN_TIME ->
                new Scenario(seed, nodes, 12_000, EnumSet.of(Fault.CLOCK_JUMP, Fault.TRANSFER));
            // It takes hundreds of commands until a seat is freed while two users wait. A single node commits fastest.
            case NOBODY_WAITS_IN_VAIN -> new Scenario(seed, 1, 14_000, Set.of());
            case HELD_FOR_ONE,
                    QUOTA_KEPT,
                    CLOSED_MEANS_EMPTY,
                    CHECK_IN_IS_PROVEN,
                    PASSAGE_NEVER_BACK,
                    PENDING_IS_NOT_USED,
                    PENDING_IS_NO_NO_SHOW,
                    GUEST_IN_ONE_ROOM -> new Scenario(seed, nodes, 12_000, EnumSet.of(Fault.DELAY));
            default -> new Scenario(seed, nodes, 3_000, Scenario.of(seed).faults());
        };
    }

    /** Returns the violated invariant, if any. Exceptions from the production code's own checks don't count. */
    private static Optional<InvariantViolation> broken(Scenario scenario, Set<Invariant> watched, Defect defect) {
        try {
            new SimulatedCluster(scenario, watched, defect).run();
            return Optional.empty();
        } catch (InvariantViolation broken) {
            return Optional.of(broken);
        } catch (RuntimeException noticed) {
            return Optional.empty();
        }
    }
}
