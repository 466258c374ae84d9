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
final class RedisAnswers implements AutoCloseable {

    /** The maximum number of keys in a scope's index. Further keys are left to expire. */
    static final int KEYS_INDEXED_MAX = 10_000;

    /**
     * The timeout of a write, as a multiple of the lookup timeout. It can be longer because no caller waits for writes.
     */
    private static final int STORE_TIMEOUTS = 10;

    /** The connection is replaced each time this many consecutive failures occur. */
    private static final int RENEW_AFTER_FAILURES = CircuitBreaker.FAILURES_MAX + 2;

    private final RedisLink link;
    private final CacheSettings settings;
    private final CacheCounters counters;
    private final CircuitBreaker reads = new CircuitBreaker(System::nanoTime);
    // Writes have their own breaker, because a full Redis refuses them but still answers look-ups.
    private final CircuitBreaker stores = new CircuitBreaker(System::nanoTime);
    private final AtomicInteger storing = new AtomicInteger();
    private final ScheduledExecutorService thread = BackgroundThreads.thread("redis-stores");

    RedisAnswers(RedisLink link, CacheSettings settings, CacheCounters counters) {
        this.link = link;
        this.settings = settings;
        this.counters = counters;
    }

    /** Returns the value; empty if there is none, or Redis is unavailable or too slow. */
    CompletableFuture<Optional<byte[]>> get(String key) {
        var commands = link.commands();
        if (commands.isEmpty() || !reads.allows()) {
            counters.notAsked.increment();
            return CompletableFuture.completedFuture(Optional.empty());
        }
        long start = System.nanoTime();
        // GETRANGE instead of GET limits the size, because another program may have stored a huge value.
        return commands.get()
                .getrange(key, 0, settings.answerBytesMax())
                .toCompletableFuture()
                .orTimeout(settings.timeout().toNanos(), TimeUnit.NANOSECONDS)
                .handle((bytes, error) -> {
                    counters.redisTook(System.nanoTime() - start);
                    return error == null ? found(bytes) : notFound(error);
                });
    }

    private Optional<byte[]> found(byte[] bytes) {
        reads.succeeded();
        if (bytes.length > settings.answerBytesMax()) {
            counters.badValues.increment();
            return Optional.empty();
        }
        return Optional.of(bytes).filter(some -> some.length > 0);
    }

    private Optional<byte[]> notFound(Throwable error) {
        if (isOfAnotherType(error)) {
            reads.succeeded();
            counters.badValues.increment();
            return Optional.empty();
        }
        counters.errors.increment();
        if (reads.failed() % RENEW_AFTER_FAILURES == 0) {
            link.renew();
        }
        return Optional.empty();
    }

    /**
     * Stores an answer on a best-effort basis.
     *
     * @param value encodes the answer; called on a background thread, and only if needed
     */
    void put(CacheKey key, Supplier<byte[]> value) {
        var commands = link.commands();
        if (commands.isEmpty() || !reserveStore()) {
            counters.storesDropped.increment();
            return;
        }
        CompletableFuture.supplyAsync(value, thread)
                .thenCompose(bytes -> store(commands.get(), key, bytes))
                .orTimeout(STORE_TIMEOUTS * settings.timeout().toNanos(), TimeUnit.NANOSECONDS)
                .whenComplete((counter, error) -> {
                    storing.decrementAndGet();
                    stored(key, Optional.ofNullable(counter), Optional.ofNullable(error));
                });
    }

    private boolean reserveStore() {
        if (storing.incrementAndGet() <= settings.storesMax() && stores.allows()) {
            return true;
        }
        storing.decrementAndGet();
        return false;
    }

    /** Writes the value, and returns the counter to increment for the outcome. */
    private CompletableFuture<LongAdder> store(
            RedisAsyncCommands<String, byte[]> commands, CacheKey key, byte[] value) {
        if (value.length > settings.answerBytesMax()) {
            return CompletableFuture.completedFuture(counters.storesDropped);
        }
        String name = key.text();
        String index = CacheKey.index(key.cluster(), key.scope());
        long ttlMillis = settings.ttl().toMillis();
        // The index has its own lifetime: it must outlive the newest key in it, and may expire afterwards.
        return CompletableFuture.allOf(
                        commands.set(name, value, SetArgs.Builder.px(ttlMillis)).toCompletableFuture(),
                        commands.zadd(index, key.version(), name.getBytes(StandardCharsets.UTF_8))
                                .toCompletableFuture(),
                        commands.zremrangebyrank(index, 0, -KEYS_INDEXED_MAX - 1)
                                .toCompletableFuture(),
                        commands.pexpire(index, 2 * ttlMillis).toCompletableFuture())
                .thenApply(done -> counters.stores);
    }

    private void stored(CacheKey key, Optional<LongAdder> counter, Optional<Throwable> error) {
        if (error.isEmpty()) {
            stores.succeeded();
            counter.ifPresent(LongAdder::increment);
        } else if (isOfAnotherType(error.get())) {
            // Another program has overwritten our index with a value of another type, so index commands fail while SET
            // still works.
            stores.succeeded();
            counters.badValues.increment();
            link.commands().ifPresent(commands -> commands.unlink(CacheKey.index(key.cluster(), key.scope())));
        } else {
            stores.failed();
            counters.errors.increment();
        }
    }

    static boolean isOfAnotherType(Throwable error) {
        Throwable cause = error instanceof CompletionException wrapped ? wrapped.getCause() : error;
        return cause instanceof RedisCommandExecutionException refused
                && String.valueOf(refused.getMessage()).startsWith("WRONGTYPE");
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }

    CircuitBreaker.State reads() {
        return reads.state();
    }

    CircuitBreaker.State stores() {
        return stores.state();
    }
}
