package dlsms.sim;

import dlsms.core.rules.CommandGenerator;
import dlsms.core.rules.LendingGenerator;
import dlsms.core.rules.StepGenerator;
import dlsms.core.seat.Policy;
import java.util.Optional;
import java.util.Random;

/**
 * The source of a run's commands. Workloads are not mixed: the generators erase users, change rules and skip months,
 * whereas the clients check guarantees that depend on fixed users and rules.
 */
enum Workload {
    /** {@link SimulatedClient}s, {@link Visitors} and {@link Regulars}. */
    CLIENTS(Policy.DEFAULT),
    /** The commands of {@link StepGenerator}: everything except loans. */
    STEPS(StepGenerator.POLICY),
    /** The commands of {@link LendingGenerator}. */
    LOANS(LendingGenerator.POLICY);

    final Policy policy;

    Workload(Policy policy) {
        this.policy = policy;
    }

    /** Returns the seed's workload. Of four consecutive seeds, two use the clients and one uses each generator. */
    static Workload of(long seed) {
        return switch (Math.floorMod(seed, 4)) {
            case 2 -> STEPS;
            case 3 -> LOANS;
            default -> CLIENTS;
        };
    }

    Optional<CommandGenerator> generator(long seed) {
        return switch (this) {
            case CLIENTS -> Optional.empty();
            case STEPS -> Optional.of(new StepGenerator(seed));
            case LOANS -> Optional.of(new LendingGenerator(new Random(seed)));
        };
    }
}
