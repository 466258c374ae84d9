package dlsms.server;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.service.Readiness.NotReadyReason;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ReadyWaitTest {

    @Test
    void nodeIsReadyOnceAllConditionsAreMet() {
        var answers =
                new ArrayDeque<>(List.of(Optional.of(NotReadyReason.LEADER), Optional.of(NotReadyReason.ACCOUNTS)));

        var lack = new ReadyWait(() -> answers.isEmpty() ? Optional.empty() : answers.poll(), () -> true)
                .await(() -> false);

        assertThat(lack).isEmpty();
        assertThat(answers).isEmpty();
    }

    /** A script may start the next node only after this one is READY, and there is no leader until then. */
    @Test
    void nodeWithoutAMajorityDoesNotWaitForever() {
        var lack = new ReadyWait(() -> Optional.of(NotReadyReason.LEADER), () -> false).await(() -> false);

        assertThat(lack).contains(NotReadyReason.LEADER);
    }

    @Test
    void nodeThatIsNotYetAMemberIsReadyImmediately() {
        assertThat(ReadyWait.timeoutFor(NotReadyReason.MEMBERSHIP, true)).isZero();
    }

    @Test
    void nodeWaitsLongerForTheLogOrItsVoteThanForALeader() {
        assertThat(ReadyWait.timeoutFor(NotReadyReason.LOG, true)).isGreaterThan(ReadyWait.TIMEOUT);
        assertThat(ReadyWait.timeoutFor(NotReadyReason.VOTE, true)).isGreaterThan(ReadyWait.TIMEOUT);
        assertThat(ReadyWait.timeoutFor(NotReadyReason.LEADER, true)).isEqualTo(ReadyWait.TIMEOUT);
        assertThat(ReadyWait.timeoutFor(NotReadyReason.LEADER, false)).isEqualTo(ReadyWait.NO_MAJORITY_TIMEOUT);
    }

    @Test
    void stoppedNodeStopsWaiting() {
        assertThat(new ReadyWait(() -> Optional.of(NotReadyReason.LOG), () -> true).await(() -> true))
                .contains(NotReadyReason.LOG);
    }
}
