package dlsms.backing;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.process.Stack;
import dlsms.tier.Tier;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Runs each PostgreSQL and Redis measurement for a second, and checks correctness only. */
@Tier.Release
class BackingIT {
    private static final Duration WINDOW = Duration.ofSeconds(1);
    private static final Duration WARMUP = Duration.ofMillis(500);

    private static final String GAP = "INSERT INTO projection.audit_log"
            + " SELECT cluster, 0, 0, 0, now(), 0, true, 'nobody', 'Gap', null, null FROM projection.position";

    @Test
    void allReservationsSucceedAndReachPostgres() {
        var backing = new Backing(new Backing.Settings(8, WARMUP, WINDOW, 1, true));
        try (var stack = Stack.start("BackingIT", 3)) {
            assertSound(backing.lag(stack), stack);
            assertSound(backing.outage(stack), stack);
            assertSound(backing.beside(stack), stack);
            assertFound(stack);
        }
    }

    private static void assertSound(List<String> wrong, Stack stack) {
        assertThat(wrong).as(() -> stack.cluster().tailOfLogs()).isEmpty();
        stack.verifyAtLeader();
    }

    /** Asserts that the soundness check reports injected problems. */
    private static void assertFound(Stack stack) {
        var correctness = CorrectnessCheck.from(stack);
        var failures = new Failures();
        assertThat(correctness.wrong(failures)).isEmpty();
        failures.add(new IllegalStateException("refused"));
        stack.postgres().executeAsOwner(GAP);
        assertThat(correctness.wrong(failures))
                .containsExactly(
                        "failed reservations: 1, the last one: java.lang.IllegalStateException: refused",
                        "gaps in audit_log: 1");
    }
}
