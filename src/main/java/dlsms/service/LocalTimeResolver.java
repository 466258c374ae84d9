package dlsms.service;

import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.state.Calendars;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Finds the time zone of the seat or branch that a request refers to. Times without a zone are interpreted in that
 * zone. Thread-safe.
 */
public final class LocalTimeResolver {

    /** The reason for refusing a local time. */
    public static final String ZONE_MISSING = "local times need a time zone: set one with the opening hours first";

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final Gateway gateway;

    public LocalTimeResolver(Gateway gateway) {
        this.gateway = gateway;
    }

    /**
     * The seat, reservation and branch that a request names. The time zone is that of the seat if it exists, otherwise
     * that of the reservation, otherwise that of the branch.
     */
    public record Subject(Optional<SeatId> seat, Optional<ReservationId> reservation, Optional<String> branch) {}

    /** Returns a function that converts the subject's local time to an instant. Fails if no time zone is set. */
    public Function<LocalDateTime, Instant> forSubject(Subject subject) {
        return gateway.read(Call.bySystem("", TIMEOUT), state -> {
            Scope scope = findScope(state, subject);
            Inputs.check(requireZone(state.calendars().hasZone(scope)));
            return state.calendars().at(scope).zone()::toInstant;
        });
    }

    /**
     * Refuses times of day for a place that has no time zone, unless each of its areas has one. An unknown place is
     * left to the rules.
     */
    public static Optional<Failure> checkZone(LibraryState state, Calendars calendars, Scope input) {
        return state.places()
                .find(input.of(""))
                .filter(place -> !calendars.hasZone(place))
                .flatMap(place -> {
                    List<Scope> areas = state.seats().stream()
                            .filter(place::contains)
                            .map(Scope::of)
                            .distinct()
                            .toList();
                    return requireZone(!areas.isEmpty() && areas.stream().allMatch(calendars::hasZone));
                });
    }

    private static Optional<Failure> requireZone(boolean isSet) {
        return Inputs.require(isSet, "time_zone", ZONE_MISSING);
    }

    private static Scope findScope(LibraryState state, Subject subject) {
        return subject.seat()
                .or(() -> subject.reservation().flatMap(state::reservation).map(Reservation::seat))
                .flatMap(state::seat)
                .map(Scope::of)
                .or(() -> subject.branch().flatMap(name -> state.places().find(new Scope(name, ""))))
                .orElse(Scope.ALL);
    }
}
