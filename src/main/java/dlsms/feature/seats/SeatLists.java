package dlsms.feature.seats;

import dlsms.core.seat.Cluster;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.state.Timetable;
import dlsms.integration.cache.AnswerCache;
import dlsms.integration.cache.CacheKey;
import dlsms.integration.cache.CachedAnswer;
import dlsms.service.Call;
import dlsms.service.Gateway;
import dlsms.service.Result;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/**
 * Answers queries about many seats, from the cache or from the state. A read first waits until this node's state is as
 * fresh as the caller requires. Then the main loop takes a {@link Moment} of the state, and other threads look up or
 * compute the answer for it. Thread-safe.
 */
final class SeatLists {

    /** With more seats than this, a list is computed on a separate thread, to keep the I/O thread free. */
    private static final int ON_IO_MAX = 200;

    /**
     * The minimum interval between computations of the same long list. Callers with enough time wait for the end of the
     * interval and share the next result, which leaves processor time for reservations.
     */
    static final int PAUSE_MILLIS = 250;

    /** The timeout of a shared read. A caller can share the read only with this much time left after the delay. */
    private static final Duration SHARED_READ_TIMEOUT = Duration.ofSeconds(1);

    private final Gateway gateway;
    private final AnswerCache<SeatList> cache;
    private final Executor afterPause;
    private final ConcurrentHashMap<SeatQuery, Pause> pauses = new ConcurrentHashMap<>();

    /** @param afterPause runs each task after a delay of {@link #PAUSE_MILLIS} */
    SeatLists(Gateway gateway, AnswerCache<SeatList> cache, Executor afterPause) {
        this.gateway = gateway;
        this.cache = cache;
        this.afterPause = afterPause;
    }

    /**
     * The parts of the state that an answer depends on.
     *
     * @param cluster the cluster's id; without it, the answer is not cached
     */
    private record Moment(SeatQuery query, Timetable seats, long version, SeatViews views, Optional<String> cluster) {}

    CompletableFuture<Result<SeatList>> ask(Call call, SeatQuery query) {
        Pause pause = pauses.get(query);
        Duration left = call.timeout().minusMillis(PAUSE_MILLIS);
        return pause == null || !left.isPositive() ? askNow(call, query) : pause.next(call.within(left), query);
    }

    /**
     * The delay before a list may be recomputed. Waiting callers with the same freshness requirement share one read.
     */
    private final class Pause {

        private final CompletableFuture<Void> over = new CompletableFuture<>();
        private final Map<Call.Freshness, CompletableFuture<Result<SeatList>>> answers = new ConcurrentHashMap<>();

        CompletableFuture<Result<SeatList>> next(Call call, SeatQuery query) {
            if (call.timeout().compareTo(SHARED_READ_TIMEOUT) < 0) {
                return over.thenCompose(now -> askNow(call, query)); // a shared read may take too long
            }
            var any = new Call(call.actor(), "", SHARED_READ_TIMEOUT, call.freshness());
            return answers.computeIfAbsent(call.freshness(), fresh -> over.thenCompose(now -> askNow(any, query)));
        }
    }

    private CompletableFuture<Result<SeatList>> askNow(Call call, SeatQuery query) {
        return gateway.read(call, state -> moment(state, query))
                .thenCompose(result -> result.then(moment ->
                        answer(moment, query).thenApply(answer -> new Result.Ok<>(answer.value(), result.index()))));
    }

    /** Captures the state for a query. Runs on the main loop. */
    private Moment moment(SeatState state, SeatQuery asked) {
        SeatQuery query = asked.with(state.places());
        return new Moment(
                query,
                state.timetable(),
                query.version(gateway.machine()),
                new SeatViews(gateway.now(), state.calendars()),
                state.cluster().map(Cluster::id));
    }

    private CompletableFuture<CachedAnswer<SeatList>> answer(Moment moment, SeatQuery asked) {
        SeatQuery query = moment.query();
        if (!query.keepable()) {
            return make(moment, asked);
        }
        return moment.cluster()
                .map(id -> new CacheKey(id, query.scope(), moment.version(), query.text()))
                .map(key -> gateway.onIo(cache.answer(key, moment.views().now(), () -> make(moment, asked))))
                .orElseGet(() -> make(moment, asked));
    }

    private CompletableFuture<CachedAnswer<SeatList>> make(Moment moment, SeatQuery asked) {
        SeatQuery query = moment.query();
        if (moment.seats().size() <= ON_IO_MAX) {
            return CompletableFuture.completedFuture(query.answer(moment.seats(), moment.views(), moment.version()));
        }
        pauses.computeIfAbsent(asked, this::pause);
        return gateway.runAsync(() -> query.answer(moment.seats(), moment.views(), moment.version()));
    }

    private Pause pause(SeatQuery asked) {
        var pause = new Pause();
        afterPause.execute(() -> {
            pauses.remove(asked);
            pause.over.complete(null);
        });
        return pause;
    }
}
