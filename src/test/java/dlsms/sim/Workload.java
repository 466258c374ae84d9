package dlsms.sim;

import dlsms.core.model.Policy;
import dlsms.core.rules.CommandGenerator;
import dlsms.core.rules.DailyDrawGenerator;
import dlsms.core.rules.LendingGenerator;
import dlsms.core.rules.StepGenerator;
import dlsms.term.TermCommands;
import java.util.Optional;
import java.util.Random;

/**
 * The source of a run's commands. Workloads are not mixed: the generators erase users, change rules and skip months,
 * whereas the clients check guarantees that depend on fixed users and rules.
 */
enum Workload {
    /** {@link SimulatedClient}s, {@link TimingClients} and {@link PresenceClients}. */
    CLIENTS(Policy.DEFAULT),
    /** The commands of {@link StepGenerator}: everything except loans and draws. */
    STEPS(StepGenerator.POLICY),
    /** The commands of {@link LendingGenerator}. */
    LOANS(LendingGenerator.POLICY),
    /** The commands of {@link DailyDrawGenerator}. */
    DRAWS(Policy.DEFAULT),
    /** The commands of a simulated term, from {@link TermCommands}. */
    TERM(Policy.DEFAULT);

    final Policy policy;

    Workload(Policy policy) {
        this.policy = policy;
    }

    /** Returns the seed's workload. Half of the seeds use the clients, and the others a generator. */
    static Workload of(long seed) {
        return switch (Math.floorMod(seed, 4)) {
            case 2 -> Math.floorMod(seed, 16) == 14 ? TERM : STEPS;
            case 3 -> Math.floorMod(seed, 8) == 3 ? LOANS : DRAWS;
            default -> CLIENTS;
        };
    }

    Optional<CommandGenerator> generator(long seed) {
        return switch (this) {
            case CLIENTS -> Optional.empty();
            case STEPS -> Optional.of(new StepGenerator(seed));
            case DRAWS -> Optional.of(new DailyDrawGenerator(new Random(seed)));
            case TERM -> Optional.of(new TermCommands(seed));
            case LOANS -> Optional.of(new LendingGenerator(new Random(seed)));
        };
    }
}
