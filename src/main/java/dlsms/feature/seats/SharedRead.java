package dlsms.feature.seats;

import dlsms.core.model.BookingRules;
import dlsms.core.model.PlaceDetails;
import dlsms.core.model.Scope;
import dlsms.core.model.state.Calendars;
import dlsms.core.model.state.PlaceTable;
import dlsms.core.model.state.Timetable;
import dlsms.core.model.value.Slot;
import dlsms.service.Basis;
import dlsms.service.Blocking;
import dlsms.service.Call;
import dlsms.service.Gateway;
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

    private record Cached<T>(Slot valid, CompletableFuture<Answer<T>> answer) {}

    private record Answer<T>(T value, long index) {}

    /** @param compute gets the state and the current time; doesn't run on the main loop */
    SharedRead(Gateway gateway, BiFunction<StateCopy, Instant, T> compute) {
        this.gateway = gateway;
        this.compute = compute;
    }

    /** @param basis receives the log index of the state that the answer was computed from */
    T get(Basis basis) {
        Answer<T> answer = Blocking.await(currentAnswer());
        basis.recordRead(answer.index());
        return answer.value();
    }

    private synchronized CompletableFuture<Answer<T>> currentAnswer() {
        Instant now = gateway.now();
        if (cached.filter(each -> each.valid().contains(now)).isEmpty()) {
            CompletableFuture<Answer<T>> answer = CompletableFuture.supplyAsync(() -> load(now), Blocking::start);
            cached = Optional.of(new Cached<>(new Slot(now, now.plus(CACHE_TTL)), answer));
        }
        return cached.orElseThrow().answer();
    }

    private Answer<T> load(Instant now) {
        Call call = Call.bySystem("", CACHE_TTL).withLocalRead(0);
        StateCopy copy = gateway.read(
                call,
                state -> new StateCopy(
                        state.timetable(),
                        state.calendars(),
                        state.places().details(),
                        List.copyOf(state.rules().all())));
        return new Answer<>(
                Blocking.compute(() -> compute.apply(copy, now)), call.basis().index());
    }
}
