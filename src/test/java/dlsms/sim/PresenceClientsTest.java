package dlsms.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.tier.Tier;
import java.util.EnumSet;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * Checks that the presence and room invariants are exercised. They would hold trivially if all commands were refused.
 */
@Tier.Release
class PresenceClientsTest {
    private static final int SEEDS_MAX = 100;
    private static final List<String> KINDS = List.of(
            "CheckIn code",
            "CheckIn gate",
            "CheckIn unproven",
            "SitDown",
            "Arrive",
            "PassGate",
            "PassGate outdated",
            "ReportEmpty",
            "FinishRound",
            "ClearSeat",
            "SuspendPresence",
            "SeeScreen",
            "ChangeParty",
            "AnswerInvitation yes",
            "AnswerInvitation no",
            "DecideApproval yes",
            "DecideApproval no",
            "EndAccounts",
            "NoteUse",
            "ReviewAccounts");

    @Test
    void everyPresenceAndRoomCommandIsAcceptedUnderFaults() {
        var accepted = new TreeSet<String>();
        for (long seed = 1; seed <= SEEDS_MAX && !accepted.containsAll(KINDS); seed++) {
            var scenario = new Scenario(seed, 3, 12_000, EnumSet.of(Fault.LOSS, Fault.DELAY, Fault.CRASH));
            accepted.addAll(Simulation.run(scenario).report().accepted().keySet());
        }

        assertThat(accepted).containsAll(KINDS);
    }
}
