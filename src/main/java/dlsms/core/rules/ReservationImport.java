package dlsms.core.rules;

import dlsms.core.seat.Cause;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Policy;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.command.ImportReservations;
import dlsms.core.seat.command.ImportReservations.Row;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.Slot;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Imports past reservations. Booking rules, opening hours and closures are ignored, because they may have been
 * different then. Completed reservations enter the state, so that new ones can't overlap them, and leave it as usual.
 */
final class ReservationImport {

    private final Policy policy;
    private final Function<ReservationId, Optional<Reservation>> past;

    ReservationImport(Policy policy, Function<ReservationId, Optional<Reservation>> past) {
        this.policy = policy;
        this.past = past;
    }

    Decision decide(RuleContext context, ImportReservations command) {
        SeatState state = context.state();
        int last = state.lastIds().reservation();
        if (last - command.comparedUpTo() > ImportReservations.UNCOMPARED_MAX) {
            return Decision.of(Refusal.limitReached("uncomparedReservationsMax", ImportReservations.UNCOMPARED_MAX));
        }
        SortedMap<SeatId, List<Row>> bySeat = after(state, command.comparedUpTo());
        var changes = new ImportedChanges();
        int live = state.liveReservations();
        for (int at = 0; at < command.rows().size(); at++) {
            Row row = command.rows().get(at);
            List<Row> others = bySeat.computeIfAbsent(row.seat(), seat -> new ArrayList<>());
            state.overlapping(row.seat(), row.slot()).map(Row::of).ifPresent(others::add);
            boolean isNew = others.stream().noneMatch(row::isSame);
            Optional<Outcome.Rejected> refused =
                    impossible(context, row).or(() -> isNew ? taken(row, others) : Optional.empty());
            if (refused.isPresent()) {
                return Decision.of(refused.get().ofItem(at + 1));
            }
            if (isNew) {
                others.add(row);
                changes.add(Cause.RESERVATION_IMPORTED, row.numbered(last + changes.added() + 1));
                live += row.status().blocks() ? 1 : 0;
            }
        }
        return live > policy.liveReservationsMax()
                ? Decision.of(Refusal.limitReached("liveReservationsMax", policy.liveReservationsMax()))
                : changes.decision(List.of());
    }

    /** Returns the live and past reservations with numbers above the given one, by seat. */
    private SortedMap<SeatId, List<Row>> after(SeatState state, int number) {
        SortedMap<SeatId, List<Row>> bySeat = new TreeMap<>();
        IntStream.rangeClosed(number + 1, state.lastIds().reservation())
                .mapToObj(ReservationId::new)
                .flatMap(id -> state.reservation(id).or(() -> past.apply(id)).stream())
                .forEach(each -> bySeat.computeIfAbsent(each.seat(), seat -> new ArrayList<>())
                        .add(Row.of(each)));
        return bySeat;
    }

    private Optional<Outcome.Rejected> impossible(RuleContext context, Row row) {
        if (context.state().user(row.user()).isEmpty()) {
            return Optional.of(Refusal.USER_UNKNOWN.rejected());
        }
        if (context.state().seat(row.seat()).isEmpty()) {
            return Optional.of(Refusal.SEAT_UNKNOWN.rejected());
        }
        if (!row.slot().length().isPositive()) {
            return Optional.of(Refusal.END_NOT_AFTER_START.rejected());
        }
        if (row.slot().length().compareTo(policy.reservationMax()) > 0) {
            return Optional.of(Refusal.TOO_LONG.rejected(policy.reservationMax().toHours()));
        }
        return row.status().isOpen() || row.slot().end().isAfter(context.now())
                ? Optional.of(Refusal.NOT_OVER.rejected())
                : Optional.empty();
    }

    private static Optional<Outcome.Rejected> taken(Row row, List<Row> others) {
        return others.stream()
                .filter(row::collides)
                .map(Row::slot)
                .min(Slot.ORDER)
                .map(Refusal.SEAT_TAKEN::rejected);
    }
}
