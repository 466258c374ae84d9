package dlsms.feature.seats;

import dlsms.core.model.BookingRules;
import dlsms.core.model.PlaceDetails;
import dlsms.core.model.Scope;
import dlsms.core.model.state.Calendars;
import dlsms.core.model.state.PlaceTable;
import dlsms.core.model.state.Timetable;
import dlsms.core.model.value.Slot;
import dlsms.service.Call;
import dlsms.service.Gateway;
import dlsms.service.Result;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

/**
 * An answer that needs no sign-in and is the same for all callers. However many ask, it is computed at most once in
 * {@link #CACHE_TTL}. It reads the local state, so it works without a majority. Thread-safe.
 */
final class SharedRead<T> {

    static final Duration CACHE_TTL = Duration.ofSeconds(5);

    private final Gateway gateway;
    private final BiFunction<StateCopy, Instant, T> compute;
    private Optional<Cached<T>> cached = Optional.empty();

    record StateCopy(Timetable seats, Calendars calendars, PlaceTable<PlaceDetails> places, List<BookingRules> rules) {

        PlaceDetails details(Scope place) {
            return places.get(place).orElseGet(() -> PlaceDetails.empty(0, place));
        }
    }

    private record Cached<T>(Slot valid, CompletableFuture<Result<T>> answer) {}

    /** @param compute gets the state and the current time; doesn't run on the main loop */
    SharedRead(Gateway gateway, BiFunction<StateCopy, Instant, T> compute) {
        this.gateway = gateway;
        this.compute = compute;
    }

    synchronized CompletableFuture<Result<T>> get() {
        Instant now = gateway.now();
        if (cached.filter(each -> each.valid().contains(now)).isEmpty()) {
            CompletableFuture<Result<T>> answer = gateway.read(
                            Call.bySystem("", CACHE_TTL).withLocalRead(0),
                            state -> new StateCopy(
                                    state.timetable(),
                                    state.calendars(),
                                    state.places().details(),
                                    List.copyOf(state.rules().all())))
                    .thenCompose(result -> gateway.runAsync(() -> result.map(copy -> compute.apply(copy, now))));
            cached = Optional.of(new Cached<>(new Slot(now, now.plus(CACHE_TTL)), answer));
        }
        return cached.orElseThrow().answer();
    }
}
