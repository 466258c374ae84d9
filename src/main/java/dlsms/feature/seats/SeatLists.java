package dlsms.feature.seats;

import dlsms.core.model.Cluster;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.state.Timetable;
import dlsms.integration.cache.AnswerCache;
import dlsms.integration.cache.CacheKey;
import dlsms.integration.cache.CachedAnswer;
import dlsms.service.Blocking;
import dlsms.service.Call;
import dlsms.service.FailureException;
import dlsms.service.Gateway;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/**
 * Answers queries about many seats, from the cache or from the state. A read first waits until this node's state is as
 * fresh as the caller requires. Then the main loop takes a {@link StateCopy} of the state, and other threads look up or
 * compute the answer for it. Thread-safe.
 */
final class SeatLists {

    /** With more seats than this, a list is computed with {@link Blocking#compute}. */
    private static final int INLINE_SEATS_MAX = 200;

    /**
     * The minimum interval between computations of the same long list. Callers whose timeout allows it wait until the
     * interval ends and then share one result. This leaves processor time for reservations.
     */
    static final int COOLDOWN_MILLIS = 250;

    /**
     * The timeout of a read that several callers share. A caller who would have less than this time left after the
     * cooldown gets a separate read.
     */
    private static final Duration SHARED_READ_TIMEOUT = Duration.ofSeconds(1);

    private final Gateway gateway;
    private final AnswerCache<SeatList> cache;
    private final Executor delayedExecutor;
    private final ConcurrentHashMap<SeatQuery, Cooldown> cooldowns = new ConcurrentHashMap<>();

    /** @param delayedExecutor runs each task after a delay of {@link #COOLDOWN_MILLIS} */
    SeatLists(Gateway gateway, AnswerCache<SeatList> cache, Executor delayedExecutor) {
        this.gateway = gateway;
        this.cache = cache;
        this.delayedExecutor = delayedExecutor;
    }

    /**
     * The parts of the state that an answer depends on.
     *
     * @param cluster the cluster's id; without it, the answer is not cached
     */
    private record StateCopy(
            SeatQuery query, Timetable seats, long version, SeatViews views, Optional<String> cluster) {

        Optional<CacheKey> key() {
            return query.isCacheable()
                    ? cluster.map(id -> new CacheKey(id, query.scope(), version, query.text()))
                    : Optional.empty();
        }
    }

    SeatList query(Call call, SeatQuery query) {
        Cooldown cooldown = cooldowns.get(query);
        Duration remaining = call.timeout().minusMillis(COOLDOWN_MILLIS);
        return cooldown == null || !remaining.isPositive()
                ? queryNow(call, query)
                : cooldown.queryAfterCooldown(call.withTimeout(remaining), query);
    }

    /** Like {@link #query}, but needs no thread if the answer is in this node's cache. */
    CompletableFuture<SeatList> queryAsync(Call call, SeatQuery query) {
        if (cooldowns.containsKey(query)) {
            return CompletableFuture.supplyAsync(() -> query(call, query), Blocking::start);
        }
        return gateway.readAsync(call, state -> copyState(state, query))
                .thenCompose(stateCopy -> stateCopy
                        .key()
                        .flatMap(key -> cache.findLocal(key, stateCopy.views().now()))
                        .map(cached -> CompletableFuture.completedFuture(cached.value()))
                        .orElseGet(
                                () -> CompletableFuture.supplyAsync(() -> answer(stateCopy, query), Blocking::start)));
    }

    /**
     * The delay before a list may be recomputed. Waiting callers with the same freshness requirement share one read.
     */
    private final class Cooldown {

        private final CompletableFuture<Void> cooldownEnd = new CompletableFuture<>();
        private final Map<Call.Freshness, CompletableFuture<SharedList>> answers = new ConcurrentHashMap<>();

        SeatList queryAfterCooldown(Call call, SeatQuery query) {
            if (call.timeout().compareTo(SHARED_READ_TIMEOUT) < 0) { // a shared read may take too long
                Blocking.await(cooldownEnd);
                return queryNow(call, query);
            }
            CompletableFuture<SharedList> answer = answers.computeIfAbsent(
                    call.freshness(),
                    _ -> CompletableFuture.supplyAsync(() -> queryForAll(call, query), Blocking::start));
            try {
                SharedList shared = Blocking.await(answer);
                call.basis().recordRead(shared.index());
                return shared.list();
            } catch (FailureException e) {
                throw Gateway.readFailure(call, e.failure());
            }
        }

        private SharedList queryForAll(Call firstCall, SeatQuery query) {
            Blocking.await(cooldownEnd);
            var sharedCall = new Call(firstCall.actor(), "", SHARED_READ_TIMEOUT, firstCall.freshness());
            SeatList list = queryNow(sharedCall, query);
            return new SharedList(list, sharedCall.basis().index());
        }
    }

    private record SharedList(SeatList list, long index) {}

    private SeatList queryNow(Call call, SeatQuery originalQuery) {
        return answer(gateway.read(call, state -> copyState(state, originalQuery)), originalQuery);
    }

    private SeatList answer(StateCopy stateCopy, SeatQuery originalQuery) {
        return stateCopy
                .key()
                .map(key -> cache.get(key, stateCopy.views().now(), () -> compute(stateCopy, originalQuery)))
                .orElseGet(() -> compute(stateCopy, originalQuery))
                .value();
    }

    /** Captures the state for a query. Runs on the main loop. */
    private StateCopy copyState(LibraryState state, SeatQuery originalQuery) {
        SeatQuery query = originalQuery.withStoredNames(state.places());
        return new StateCopy(
                query,
                state.timetable(),
                query.version(gateway.machine()),
                new SeatViews(gateway.now(), state.calendars()),
                state.cluster().map(Cluster::id));
    }

    private CachedAnswer<SeatList> compute(StateCopy stateCopy, SeatQuery originalQuery) {
        SeatQuery query = stateCopy.query();
        if (stateCopy.seats().size() <= INLINE_SEATS_MAX) {
            return query.answer(stateCopy.seats(), stateCopy.views(), stateCopy.version());
        }
        if (query instanceof SeatQuery.Find) { // only staff change the branches, and they wait for the result
            cooldowns.computeIfAbsent(originalQuery, this::startCooldown);
        }
        return Blocking.compute(() -> query.answer(stateCopy.seats(), stateCopy.views(), stateCopy.version()));
    }

    private Cooldown startCooldown(SeatQuery originalQuery) {
        var cooldown = new Cooldown();
        delayedExecutor.execute(() -> {
            cooldowns.remove(originalQuery);
            cooldown.cooldownEnd.complete(null);
        });
        return cooldown;
    }
}
