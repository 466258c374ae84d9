package dlsms.engine.transport;

import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Limits repeated log lines: runs a task at most once a minute for each key. Thread-safe. */
final class OncePerMinute {

    private static final int KEYS_MAX = 1_000;
    private static final long MINUTE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final ConcurrentHashMap<String, Long> lastRunNanosByKey = new ConcurrentHashMap<>();

    void run(String key, Runnable task) {
        long now = System.nanoTime();
        if (lastRunNanosByKey.size() >= KEYS_MAX) {
            lastRunNanosByKey.clear();
        }
        long lastRunNanos = lastRunNanosByKey.merge(key, now, (last, next) -> next - last < MINUTE_NANOS ? last : next);
        if (lastRunNanos == now) {
            task.run();
        }
    }
}
