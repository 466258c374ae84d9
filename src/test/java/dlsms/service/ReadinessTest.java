package dlsms.service;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.engine.node.NodeHealth;
import dlsms.engine.node.NodeHealth.MemberStatus;
import dlsms.service.Readiness.NotReadyReason;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class ReadinessTest {

    private static final NodeHealth GOOD = new NodeHealth(false, false, true, 0, MemberStatus.VOTES);

    private final AtomicReference<NodeHealth> standing = new AtomicReference<>(GOOD);
    private final Readiness readiness = new Readiness(standing::get);

    private void assertLacks(NotReadyReason lack, NodeHealth now) {
        standing.set(now);
        assertThat(readiness.notReadyReason()).contains(lack);
    }

    @Test
    void upToDateVoterWithALeaderIsReady() {
        assertThat(readiness.notReadyReason()).isEmpty();
    }

    @Test
    void learnerIsReadyWithoutAVote() {
        standing.set(new NodeHealth(false, false, true, 0, MemberStatus.LEARNS));

        assertThat(readiness.notReadyReason()).isEmpty();
    }

    @Test
    void readinessNamesTheMissingCondition() {
        assertLacks(NotReadyReason.LOOP, new NodeHealth(true, true, true, 0, MemberStatus.VOTES));
        assertLacks(NotReadyReason.DISK, new NodeHealth(false, true, true, 0, MemberStatus.VOTES));
        assertLacks(NotReadyReason.MEMBERSHIP, new NodeHealth(false, false, false, 0, MemberStatus.OUTSIDE));
        assertLacks(NotReadyReason.LEADER, new NodeHealth(false, false, false, 0, MemberStatus.VOTES));
        assertLacks(NotReadyReason.VOTE, new NodeHealth(false, false, true, 0, MemberStatus.RETURNS));
    }

    @Test
    void nodeIsReadyUpToTheLagLimit() {
        standing.set(new NodeHealth(false, false, true, Readiness.LAG_ENTRIES_MAX, MemberStatus.VOTES));
        assertThat(readiness.notReadyReason()).isEmpty();

        assertLacks(
                NotReadyReason.LOG,
                new NodeHealth(false, false, true, Readiness.LAG_ENTRIES_MAX + 1, MemberStatus.VOTES));
    }

    @Test
    void registeredConditionsAffectReadiness() {
        var missing = new AtomicBoolean(true);
        readiness.addCondition(NotReadyReason.ACCOUNTS, missing::get);

        assertThat(readiness.notReadyReason()).contains(NotReadyReason.ACCOUNTS);
        missing.set(false);
        assertThat(readiness.notReadyReason()).isEmpty();
    }

    @Test
    void stoppingNodeIsNotReady() {
        readiness.stopping();

        assertThat(readiness.notReadyReason()).contains(NotReadyReason.STOPPING);
    }
}
