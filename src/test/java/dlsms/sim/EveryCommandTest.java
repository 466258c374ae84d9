package dlsms.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.command.LibraryCommand;
import dlsms.tier.Tier;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Checks that the simulation gets every command accepted, so that each is tested with crashes, snapshots and retries.
 */
class EveryCommandTest {

    private static final int SEEDS_MAX = 150;
    private static final int EVENTS = 6_000;
    private static final Set<Fault> FAULTS = EnumSet.of(
            Fault.DUPLICATION, Fault.REORDERING, Fault.CRASH, Fault.POWER_CUT, Fault.EMPTY_DISK, Fault.SHORT_LOGS);

    /** Seeds known to cover all commands. If a code change makes them miss a command, more seeds are tried. */
    private static final List<Scenario> KNOWN = List.of(
            scenario(Workload.CLIENTS, 9),
            scenario(Workload.LOANS, 1),
            scenario(Workload.LOANS, 7),
            scenario(Workload.STEPS, 17),
            scenario(Workload.STEPS, 19),
            scenario(Workload.STEPS, 21),
            scenario(Workload.STEPS, 39),
            scenario(Workload.TERM, 6),
            scenario(Workload.TERM, 17));

    private final CommandCounts accepted = new CommandCounts();

    @Test
    @Tier.All
    void everyCommandIsAcceptedUnderFaults() {
        KNOWN.forEach(this::run);
        for (long seed = 1; seed <= SEEDS_MAX && !accepted.missing().isEmpty(); seed++) {
            run(scenario(Workload.TERM, seed));
            run(scenario(Workload.CLIENTS, seed));
            run(scenario(Workload.STEPS, seed));
            run(scenario(Workload.LOANS, seed));
            run(scenario(Workload.DRAWS, seed));
        }

        assertThat(accepted.missing())
                .as("commands that no simulation got accepted; add them to a CommandGenerator")
                .isEmpty();
    }

    @Test
    void summaryListsCommandsThatWereNeverAccepted() {
        accepted.add(new LibraryCommand.Tick());

        assertThat(accepted.missing()).contains("LeaveWaitlist", "Remind").doesNotContain("Tick", "LoanScoped");
        assertThat(new CampaignStatistics().text(Duration.ofSeconds(1)).lines())
                .containsAll(accepted.byName().keySet().stream()
                        .map(name -> "  " + name + " 0")
                        .toList());
    }

    private static Scenario scenario(Workload workload, long seed) {
        return new Scenario(seed, 3, EVENTS, FAULTS, workload);
    }

    private void run(Scenario scenario) {
        Report report = Simulation.run(scenario).report();
        if (report.faults().containsKey(Fault.CRASH)) {
            accepted.addAll(report.commands());
        }
    }
}
