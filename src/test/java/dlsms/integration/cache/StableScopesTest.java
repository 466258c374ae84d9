package dlsms.integration.cache;

import static dlsms.integration.cache.TestCache.key;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class StableScopesTest {

    private static final Duration AFTER = Duration.ofMillis(50);

    private final AtomicLong nanos = new AtomicLong();
    private final StableScopes stableScopes = new StableScopes(AFTER, nanos::get);

    @Test
    void scopeSeenForTheFirstTimeCountsAsStable() {
        assertThat(stableScopes.isStable(key("Main", 7, "q"))).isTrue();
    }

    @Test
    void newVersionBecomesStableAfterADelay() {
        stableScopes.isStable(key("Main", 7, "q"));
        assertThat(stableScopes.isStable(key("Main", 8, "q"))).isFalse();
        nanos.addAndGet(AFTER.toNanos() - 1);
        assertThat(stableScopes.isStable(key("Main", 8, "p"))).isFalse();
        nanos.addAndGet(1);
        assertThat(stableScopes.isStable(key("Main", 8, "p"))).isTrue();
        assertThat(stableScopes.isStable(key("Main", 9, "p"))).isFalse();
    }

    @Test
    void olderVersionIsNotStable() {
        stableScopes.isStable(key("Main", 8, "q"));
        assertThat(stableScopes.isStable(key("Main", 7, "q"))).isFalse();
        assertThat(stableScopes.isStable(key("Main", 8, "q"))).isTrue();
        assertThat(stableScopes.isStable(key("Science", 7, "q"))).isTrue();
    }

    @Test
    void numberOfTrackedScopesIsBounded() {
        stableScopes.isStable(key("Main", 7, "q"));
        stableScopes.isStable(key("Main", 8, "q"));
        for (int i = 0; i < StableScopes.SCOPES_MAX; i++) {
            stableScopes.isStable(key("Branch " + i, 7, "q"));
        }
        assertThat(stableScopes.isStable(key("Main", 8, "q"))).isTrue();
    }
}
