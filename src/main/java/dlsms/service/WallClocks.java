package dlsms.service;

import dlsms.core.seat.Reservation;
import dlsms.core.seat.Scope;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.SeatId;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** The clock on the wall of the place that a caller speaks of: who names no zone means that one. Any thread. */
public final class WallClocks {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final Gateway gateway;

    public WallClocks(Gateway gateway) {
        this.gateway = gateway;
    }

    /** The places that a request names. The first one that exists counts. */
    public record Subject(Optional<SeatId> seat, Optional<ReservationId> reservation, Optional<String> branch) {}

    /** Turns what that clock shows into a moment. Where nobody has set a zone, it is UTC. */
    public CompletableFuture<Result<Function<LocalDateTime, Instant>>> at(Subject subject) {
        return gateway.read(Call.bySystem("", TIMEOUT), state -> {
            Scope place = place(state, subject);
            return state.calendars().at(place).zone()::instant;
        });
    }

    private static Scope place(SeatState state, Subject subject) {
        return subject.seat()
                .or(() -> subject.reservation().flatMap(state::reservation).map(Reservation::seat))
                .flatMap(state::seat)
                .map(Scope::of)
                .or(() -> subject.branch().flatMap(name -> state.places().find(new Scope(name, ""))))
                .orElse(Scope.ALL);
    }
}
