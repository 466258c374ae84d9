package dlsms.service;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.engine.node.NodeHealth;
import dlsms.engine.node.NodeHealth.Part;
import dlsms.service.Readiness.Lack;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class ReadinessTest {

    private static final NodeHealth GOOD = new NodeHealth(false, false, true, 0, Part.VOTES);

    private final AtomicReference<NodeHealth> standing = new AtomicReference<>(GOOD);
    private final Readiness readiness = new Readiness(standing::get);

    private void assertLacks(Lack lack, NodeHealth now) {
        standing.set(now);
        assertThat(readiness.lacks()).contains(lack);
    }

    @Test
    void upToDateVoterWithALeaderIsReady() {
        assertThat(readiness.lacks()).isEmpty();
    }

    @Test
    void learnerIsReadyWithoutAVote() {
        standing.set(new NodeHealth(false, false, true, 0, Part.LEARNS));

        assertThat(readiness.lacks()).isEmpty();
    }

    @Test
    void readinessNamesTheMissingCondition() {
        assertLacks(Lack.LOOP, new NodeHealth(true, true, true, 0, Part.VOTES));
        assertLacks(Lack.DISK, new NodeHealth(false, true, true, 0, Part.VOTES));
        assertLacks(Lack.MEMBERSHIP, new NodeHealth(false, false, false, 0, Part.OUTSIDE));
        assertLacks(Lack.LEADER, new NodeHealth(false, false, false, 0, Part.VOTES));
        assertLacks(Lack.VOTE, new NodeHealth(false, false, true, 0, Part.RETURNS));
    }

    @Test
    void nodeIsReadyUpToTheLagLimit() {
        standing.set(new NodeHealth(false, false, true, Readiness.BEHIND_ENTRIES_MAX, Part.VOTES));
        assertThat(readiness.lacks()).isEmpty();

        assertLacks(Lack.LOG, new NodeHealth(false, false, true, Readiness.BEHIND_ENTRIES_MAX + 1, Part.VOTES));
    }

    @Test
    void registeredConditionsAffectReadiness() {
        var missing = new AtomicBoolean(true);
        readiness.watch(Lack.ACCOUNTS, missing::get);

        assertThat(readiness.lacks()).contains(Lack.ACCOUNTS);
        missing.set(false);
        assertThat(readiness.lacks()).isEmpty();
    }

    @Test
    void stoppingNodeIsNotReady() {
        readiness.stopping();

        assertThat(readiness.lacks()).contains(Lack.STOPPING);
    }
}
