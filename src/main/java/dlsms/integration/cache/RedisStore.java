package dlsms.integration.cache;

import io.lettuce.core.RedisCommandExecutionException;
import io.lettuce.core.SetArgs;
import io.lettuce.core.api.async.RedisAsyncCommands;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

/**
 * Stores answers in Redis, shared by all nodes. If Redis fails, lookups return a miss within the timeout, and writes
 * are skipped. Answers are encoded on a separate thread. Thread-safe.
 */
final class RedisStore implements AutoCloseable {

    /**
     * The maximum size of the sorted set that lists a cache scope's keys. Keys that don't fit are not deleted when the
     * scope changes, and simply expire.
     */
    static final int INDEXED_KEYS_MAX = 10_000;

    /**
     * The timeout of a write, as a multiple of the lookup timeout. It can be longer because no caller waits for writes.
     */
    private static final int WRITE_TIMEOUT_FACTOR = 10;

    /** The connection is replaced each time this many consecutive failures occur. */
    private static final int RECONNECT_AFTER_FAILURES = CircuitBreaker.FAILURES_MAX + 2;

    private final RedisConnections connections;
    private final CacheSettings settings;
    private final CacheCounters counters;
    private final CircuitBreaker readBreaker = new CircuitBreaker(System::nanoTime);
    // Writes have their own breaker, because a full Redis refuses them but still answers look-ups.
    private final CircuitBreaker writeBreaker = new CircuitBreaker(System::nanoTime);
    private final AtomicInteger writesInFlight = new AtomicInteger();
    private final ScheduledExecutorService executor = BackgroundThreads.newExecutor("redis-stores");

    RedisStore(RedisConnections connections, CacheSettings settings, CacheCounters counters) {
        this.connections = connections;
        this.settings = settings;
        this.counters = counters;
    }

    /** Returns the value; empty if there is none, or Redis is unavailable or too slow. */
    CompletableFuture<Optional<byte[]>> get(String key) {
        var commands = connections.commands();
        if (commands.isEmpty() || !readBreaker.tryAcquire()) {
            counters.lookupsSkipped.increment();
            return CompletableFuture.completedFuture(Optional.empty());
        }
        long start = System.nanoTime();
        // GETRANGE instead of GET limits the size, because another program may have stored a huge value.
        return commands.get()
                .getrange(key, 0, settings.answerBytesMax())
                .toCompletableFuture()
                .orTimeout(settings.timeout().toNanos(), TimeUnit.NANOSECONDS)
                .handle((bytes, error) -> {
                    counters.recordRedisLatency(System.nanoTime() - start);
                    return error == null ? onReadSuccess(bytes) : onReadFailure(error);
                });
    }

    private Optional<byte[]> onReadSuccess(byte[] bytes) {
        readBreaker.recordSuccess();
        if (bytes.length > settings.answerBytesMax()) {
            counters.invalidValues.increment();
            return Optional.empty();
        }
        return Optional.of(bytes).filter(some -> some.length > 0);
    }

    private Optional<byte[]> onReadFailure(Throwable error) {
        if (isWrongType(error)) {
            readBreaker.recordSuccess();
            counters.invalidValues.increment();
            return Optional.empty();
        }
        counters.errors.increment();
        if (readBreaker.recordFailure() % RECONNECT_AFTER_FAILURES == 0) {
            connections.reconnect();
        }
        return Optional.empty();
    }

    /**
     * Stores an answer on a best-effort basis.
     *
     * @param value encodes the answer; called on a background thread, and only if needed
     */
    void put(CacheKey key, Supplier<byte[]> value) {
        var commands = connections.commands();
        if (commands.isEmpty() || !tryAcquireWritePermit()) {
            counters.redisWritesDropped.increment();
            return;
        }
        CompletableFuture.supplyAsync(value, executor)
                .thenCompose(bytes -> store(commands.get(), key, bytes))
                .orTimeout(WRITE_TIMEOUT_FACTOR * settings.timeout().toNanos(), TimeUnit.NANOSECONDS)
                .whenComplete((counter, error) -> {
                    writesInFlight.decrementAndGet();
                    onWriteComplete(key, Optional.ofNullable(counter), Optional.ofNullable(error));
                });
    }

    private boolean tryAcquireWritePermit() {
        if (writesInFlight.incrementAndGet() <= settings.concurrentWritesMax() && writeBreaker.tryAcquire()) {
            return true;
        }
        writesInFlight.decrementAndGet();
        return false;
    }

    /** Writes the value, and returns the counter to increment for the outcome. */
    private CompletableFuture<LongAdder> store(
            RedisAsyncCommands<String, byte[]> commands, CacheKey key, byte[] value) {
        if (value.length > settings.answerBytesMax()) {
            return CompletableFuture.completedFuture(counters.redisWritesDropped);
        }
        String name = key.redisKey();
        String indexKey = CacheKey.indexKey(key.cluster(), key.scope());
        long ttlMillis = settings.ttl().toMillis();
        // The sorted set at indexKey lists the cached keys. Give it a longer lifetime than the new key, so that the set
        // expires only after all keys in it.
        return CompletableFuture.allOf(
                        commands.set(name, value, SetArgs.Builder.px(ttlMillis)).toCompletableFuture(),
                        commands.zadd(indexKey, key.version(), name.getBytes(StandardCharsets.UTF_8))
                                .toCompletableFuture(),
                        commands.zremrangebyrank(indexKey, 0, -INDEXED_KEYS_MAX - 1)
                                .toCompletableFuture(),
                        commands.pexpire(indexKey, 2 * ttlMillis).toCompletableFuture())
                .thenApply(done -> counters.redisWrites);
    }

    private void onWriteComplete(CacheKey key, Optional<LongAdder> counter, Optional<Throwable> error) {
        if (error.isEmpty()) {
            writeBreaker.recordSuccess();
            counter.ifPresent(LongAdder::increment);
        } else if (isWrongType(error.get())) {
            // Another program has overwritten our sorted set of keys with a value of another type. Redis itself still
            // works, so don't count a failure. Delete the value, so that the next write can recreate the set.
            writeBreaker.recordSuccess();
            counters.invalidValues.increment();
            connections
                    .commands()
                    .ifPresent(commands -> commands.unlink(CacheKey.indexKey(key.cluster(), key.scope())));
        } else {
            writeBreaker.recordFailure();
            counters.errors.increment();
        }
    }

    static boolean isWrongType(Throwable error) {
        Throwable cause = error instanceof CompletionException wrapped ? wrapped.getCause() : error;
        return cause instanceof RedisCommandExecutionException refused
                && String.valueOf(refused.getMessage()).startsWith("WRONGTYPE");
    }

    @Override
    public void close() {
        executor.shutdownNow();
    }

    CircuitBreaker.State readBreakerState() {
        return readBreaker.state();
    }

    CircuitBreaker.State writeBreakerState() {
        return writeBreaker.state();
    }
}
