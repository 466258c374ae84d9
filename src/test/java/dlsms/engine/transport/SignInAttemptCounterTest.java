package dlsms.engine.transport;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.engine.raft.NodeId;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Checks that sign-in attempts are counted across the whole cluster. */
class SignInAttemptCounterTest {

    private static final Duration PAUSE = Duration.ofMinutes(30);

    private final AtomicLong nanos = new AtomicLong(Long.MAX_VALUE - PAUSE.toNanos()); // overflows during the test
    private final SignInAttemptCounter counts = new SignInAttemptCounter(nanos::get);

    private Duration count(String account, int max) {
        return Duration.ofMillis(counts.count(new SignInAttemptCounter.Attempt(account, max, PAUSE).toRequest())
                .getWaitMillis());
    }

    private void pass(Duration time) {
        nanos.addAndGet(time.toNanos());
    }

    @Test
    void lockoutCountsFromTheLastAllowedAttempt() {
        assertThat(count("s77", 2)).isZero();
        pass(PAUSE.minusSeconds(1));
        assertThat(count("s77", 2)).isZero();
        pass(PAUSE.minusSeconds(1));
        assertThat(count("s77", 2)).isBetween(Duration.ofSeconds(1), Duration.ofSeconds(2));
        assertThat(count("s78", 2)).isZero();
        pass(Duration.ofSeconds(1));
        assertThat(count("s77", 2)).isZero();
        assertThat(count("s77", 2)).isZero();
        assertThat(count("s77", 2)).isPositive();
    }

    @Test
    void successfulSignInResetsTheCount() {
        assertThat(count("s77", 1)).isZero();
        assertThat(count("s77", 1)).isPositive();
        assertThat(count("s77", 0)).isZero();
        assertThat(count("s77", 1)).isZero();
    }

    @Test
    void leaderCountsAttemptsAndNodesCountLocallyWithoutALeader() {
        try (var cluster = LoopbackCluster.of(3).start()) {
            LoopbackNode leader = cluster.leader();
            Optional<NodeId> name = Optional.of(leader.id);
            var attempt = new SignInAttemptCounter.Attempt("s77", 2, PAUSE);
            for (int i = 0; i < 4; i++) {
                LoopbackNode asked = cluster.members.get(i % 3);
                Duration wait = asked.links
                        .countAttempt(asked == leader ? Optional.empty() : name, attempt)
                        .join();
                assertThat(wait.isPositive()).isEqualTo(i >= 2);
            }
            LoopbackNode other = cluster.follower();
            cluster.kill(leader);
            assertThat(other.links.countAttempt(name, attempt).join()).isZero();
        }
    }
}
