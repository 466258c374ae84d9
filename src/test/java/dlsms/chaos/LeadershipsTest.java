package dlsms.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class LeadershipsTest {

    private static String role(String role, String leader, int term) {
        return "time=2026-12-17T20:34:38.445Z level=INFO source=NodeLoop event=role node=n2 role=" + role + " leader="
                + leader + " term=" + term + " last=1 commit=0";
    }

    @Test
    void leaderThatStepsDownWithinItsTermIsReported() {
        String end = role("FOLLOWER", "none", 4);

        assertThat(Leaderships.unforcedStepDowns(List.of(role("CANDIDATE", "none", 4), role("LEADER", "n2", 4), end)))
                .containsExactly(end);
    }

    @Test
    void leaderThatIsReplacedOrRestartedIsNotReported() {
        assertThat(Leaderships.unforcedStepDowns(List.of(role("LEADER", "n2", 4), role("FOLLOWER", "none", 5))))
                .isEmpty();
        assertThat(Leaderships.unforcedStepDowns(List.of(
                        role("LEADER", "n2", 4), "event=starting node=n2 data=x", role("PRE_CANDIDATE", "none", 4))))
                .isEmpty();
    }
}
