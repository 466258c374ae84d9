package dlsms.feature.settings;

import dlsms.core.rules.Decision;
import dlsms.core.rules.SeatRules;
import dlsms.core.seat.Cause;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Seat;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.User;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.Slot;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import dlsms.service.Result;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * The result of a dry run of a change by staff.
 *
 * @param reservations the reservations that would be shortened, moved or cancelled, ordered by start
 * @param loans the number of loans whose holders would be notified
 */
public record ChangePreview(List<Affected> reservations, int loans) {

    /** @param after the reservation that the user would have; empty if it would be cancelled */
    public record Affected(String userName, Booked before, Optional<Booked> after) {

        public boolean isMoved() {
            return after.filter(next -> !next.seat().id().equals(before.seat().id()))
                    .isPresent();
        }
    }

    /** A reservation with its seat. */
    public record Booked(Reservation reservation, Seat seat) {}

    /** Runs the rules on the current state without changing it. Fails if they would refuse the command. */
    public static CompletableFuture<Result<ChangePreview>> of(Gateway gateway, Call call, SeatCommand command) {
        var rules = new SeatRules(gateway.machine().policy());
        return Inputs.check(gateway.tooNew(command.since()))
                .then(fine -> gateway.read(
                        call, state -> of(state, rules.decide(state, call.actor(), gateway.now(), command))))
                .thenApply(result -> result.flatMap(preview -> preview));
    }

    private static Result<ChangePreview> of(SeatState state, Decision decision) {
        if (decision.outcome() instanceof Outcome.Rejected why) {
            return Result.failed(new Failure.Rejected(why));
        }
        Map<ReservationId, Reservation> before = new TreeMap<>(); // by stay
        Map<ReservationId, Booked> after = new TreeMap<>();
        int loans = 0;
        for (SeatEvent event : decision.events()) {
            if (event instanceof SeatEvent.Changed changed && changed.record() instanceof Reservation next) {
                changed.before().ifPresent(old -> before.put(next.stayId(), (Reservation) old));
                if (next.status().isOpen()) {
                    after.put(next.stayId(), booked(state, next));
                }
            } else if (event instanceof SeatEvent.Changed changed && changed.cause() == Cause.LENT_SEAT_CLOSED) {
                loans += 1;
            }
        }
        List<Affected> affected = before.values().stream()
                .sorted(Comparator.comparing(Reservation::slot, Slot.ORDER))
                .map(old -> new Affected(
                        state.user(old.user()).map(User::name).orElse(""),
                        booked(state, old),
                        Optional.ofNullable(after.get(old.stayId()))))
                .toList();
        return Result.ok(new ChangePreview(affected, loans));
    }

    private static Booked booked(SeatState state, Reservation reservation) {
        return new Booked(reservation, state.seat(reservation.seat()).orElseThrow());
    }
}
