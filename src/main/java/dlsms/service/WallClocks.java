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

/**
 * Finds the time zone of the seat or branch that a request refers to. Times without a zone are interpreted in that
 * zone. Thread-safe.
 */
public final class WallClocks {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final Gateway gateway;

    public WallClocks(Gateway gateway) {
        this.gateway = gateway;
    }

    /** The seat, reservation and branch that a request names. The first one that exists determines the time zone. */
    public record Subject(Optional<SeatId> seat, Optional<ReservationId> reservation, Optional<String> branch) {}

    /** Returns a function that converts the subject's local time to an instant. Uses UTC if no time zone is set. */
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
