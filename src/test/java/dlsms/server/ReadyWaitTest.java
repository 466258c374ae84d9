package dlsms.server;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.service.Readiness.Lack;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ReadyWaitTest {

    @Test
    void nodeIsReadyOnceAllConditionsAreMet() {
        var answers = new ArrayDeque<>(List.of(Optional.of(Lack.LEADER), Optional.of(Lack.ACCOUNTS)));

        var lack = new ReadyWait(() -> answers.isEmpty() ? Optional.empty() : answers.poll(), () -> true)
                .await(() -> false);

        assertThat(lack).isEmpty();
        assertThat(answers).isEmpty();
    }

    /** A script may start the next node only after this one is READY, and there is no leader until then. */
    @Test
    void nodeWithoutAMajorityDoesNotWaitForever() {
        var lack = new ReadyWait(() -> Optional.of(Lack.LEADER), () -> false).await(() -> false);

        assertThat(lack).contains(Lack.LEADER);
    }

    @Test
    void nodeThatIsNotYetAMemberIsReadyImmediately() {
        assertThat(ReadyWait.patience(Lack.MEMBERSHIP, true)).isZero();
    }

    @Test
    void nodeWaitsLongerForTheLogOrItsVoteThanForALeader() {
        assertThat(ReadyWait.patience(Lack.LOG, true)).isGreaterThan(ReadyWait.LONGEST);
        assertThat(ReadyWait.patience(Lack.VOTE, true)).isGreaterThan(ReadyWait.LONGEST);
        assertThat(ReadyWait.patience(Lack.LEADER, true)).isEqualTo(ReadyWait.LONGEST);
        assertThat(ReadyWait.patience(Lack.LEADER, false)).isEqualTo(ReadyWait.WITHOUT_MAJORITY);
    }

    @Test
    void stoppedNodeStopsWaiting() {
        assertThat(new ReadyWait(() -> Optional.of(Lack.LOG), () -> true).await(() -> true))
                .contains(Lack.LOG);
    }
}
