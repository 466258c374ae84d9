package dlsms.integration.cache;

import io.lettuce.core.Limit;
import io.lettuce.core.Range;
import io.lettuce.core.api.async.RedisAsyncCommands;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes obsolete keys from Redis and notifies the other nodes. This only saves memory and isn't needed for
 * correctness. The work runs on a background thread and is retried after Redis failures.
 */
final class Invalidator implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Invalidator.class);

    /** The maximum number of pending scopes. Beyond this limit, obsolete keys are left to expire. */
    static final int SCOPES_MAX = 10_000;

    /**
     * Changes to a scope within this interval are coalesced, because a busy cluster commits dozens of batches per
     * second.
     */
    private static final Duration BATCH_DELAY = Duration.ofMillis(50);

    private static final int BATCH_KEYS_MAX = 500;
    private static final Duration COMMAND_TIMEOUT = Duration.ofMillis(500);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    private final RedisConnections connections;
    private final Supplier<Optional<String>> clusterId;
    private final CacheCounters counters;
    private final TreeMap<String, Long> pendingScopes = new TreeMap<>();
    private boolean isFlushScheduled;
    private final ScheduledExecutorService executor = BackgroundThreads.newExecutor("redis-invalidator");

    /** @param clusterId supplies the cluster's id; empty until the cluster is initialized */
    Invalidator(RedisConnections connections, Supplier<Optional<String>> clusterId, CacheCounters counters) {
        this.connections = connections;
        this.clusterId = clusterId;
        this.counters = counters;
    }

    /**
     * Reports the cache scopes whose data has changed. The map gives the log index of each scope's latest change.
     * Thread-safe.
     */
    synchronized void invalidate(SortedMap<String, Long> scopes) {
        scopes.forEach((scope, index) -> {
            if (pendingScopes.size() < SCOPES_MAX || pendingScopes.containsKey(scope)) {
                pendingScopes.merge(scope, index, Math::max);
            }
        });
        scheduleFlush(BATCH_DELAY);
    }

    private synchronized void scheduleFlush(Duration delay) {
        if (!isFlushScheduled && !pendingScopes.isEmpty()) {
            isFlushScheduled = true;
            executor.schedule(this::flush, delay.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    private void flush() {
        SortedMap<String, Long> batch = drainPending();
        boolean isComplete = false;
        try {
            isComplete = clusterId.get().map(id -> clear(id, batch)).orElse(false);
        } catch (RuntimeException e) {
            LOG.error("event=invalidation-failed scopes={}", batch.size(), e);
        }
        synchronized (this) {
            isFlushScheduled = false;
        }
        scheduleFlush(isComplete ? BATCH_DELAY : RETRY_DELAY);
    }

    private synchronized SortedMap<String, Long> drainPending() {
        var batch = new TreeMap<>(pendingScopes);
        pendingScopes.clear();
        return batch;
    }

    /** @return whether all scopes were cleared; the remaining ones are retried later */
    private boolean clear(String id, SortedMap<String, Long> scopes) {
        var remainingScopes = new TreeMap<>(scopes);
        try {
            for (var each : scopes.entrySet()) {
                clear(new Invalidation(id, each.getValue(), each.getKey()));
                remainingScopes.remove(each.getKey());
            }
            return true;
        } catch (RedisFailureException e) {
            LOG.debug("event=invalidation-later scopes={} why={}", remainingScopes.size(), e.getMessage());
            requeue(remainingScopes);
            return false;
        }
    }

    private synchronized void requeue(SortedMap<String, Long> remainingScopes) {
        remainingScopes.forEach((scope, index) -> pendingScopes.merge(scope, index, Math::max));
    }

    private void clear(Invalidation invalidation) {
        var commands = connections.commands().orElseThrow(() -> new RedisFailureException("Redis is away"));
        while (deleteBatch(commands, invalidation) == BATCH_KEYS_MAX) {
            // A full batch was deleted, so there may be more keys.
        }
        await(commands.publish(Invalidation.CHANNEL, invalidation.toBytes()));
    }

    @SuppressWarnings("deprecation") // the successor of ZRANGEBYSCORE needs Redis 6.2
    private int deleteBatch(RedisAsyncCommands<String, byte[]> commands, Invalidation invalidation) {
        String index = CacheKey.indexKey(invalidation.cluster(), invalidation.scope());
        var olderVersions = Range.<Long>unbounded().lt(invalidation.index());
        List<byte[]> names;
        try {
            names = await(commands.zrangebyscore(index, olderVersions, Limit.create(0, BATCH_KEYS_MAX)));
        } catch (RedisFailureException e) {
            if (!e.isWrongType()) {
                throw e;
            }
            await(commands.unlink(index));
            return 0;
        }
        if (names.isEmpty()) {
            return 0;
        }
        // Other programs may have added their own keys to the sorted set that lists our keys. Delete only keys with our
        // prefix.
        String prefix = CacheKey.prefix(invalidation.cluster(), invalidation.scope());
        String[] ownKeys = names.stream()
                .map(name -> new String(name, StandardCharsets.UTF_8))
                .filter(name -> name.startsWith(prefix))
                .toArray(String[]::new);
        if (ownKeys.length > 0) {
            counters.keysDeleted.add(await(commands.unlink(ownKeys)));
        }
        await(commands.zrem(index, names.toArray(byte[][]::new)));
        return names.size();
    }

    private static <R> R await(CompletionStage<R> command) {
        try {
            return command.toCompletableFuture().get(COMMAND_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw new RedisFailureException(e.getCause());
        } catch (CancellationException e) {
            throw new RedisFailureException("the connection was let go");
        } catch (TimeoutException e) {
            throw new RedisFailureException("no answer within " + COMMAND_TIMEOUT.toMillis() + " ms");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RedisFailureException("the node is closing");
        }
    }

    @Override
    public void close() {
        executor.shutdownNow();
    }
}
