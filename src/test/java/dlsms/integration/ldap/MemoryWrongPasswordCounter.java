package dlsms.integration.ldap;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Counts wrong passwords in memory for one node. The counts never expire. */
public final class MemoryWrongPasswordCounter implements WrongPasswordCounter {

    final Map<String, Integer> counts = new ConcurrentHashMap<>();

    @Override
    public Duration countAttempt(String account, int max, Duration pause) {
        boolean allowed = counts.getOrDefault(account, 0) < max;
        if (allowed) {
            counts.merge(account, 1, Integer::sum);
        }
        return allowed ? Duration.ZERO : pause;
    }

    @Override
    public void reset(String account) {
        counts.remove(account);
    }
}
