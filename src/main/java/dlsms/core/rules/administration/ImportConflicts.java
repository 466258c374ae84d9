package dlsms.core.rules.administration;

import dlsms.core.model.Actor;
import dlsms.core.model.BookingRule;
import dlsms.core.model.Outcome;
import dlsms.core.model.PartyRequest;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.ReservationDetails;
import dlsms.core.model.Seat;
import dlsms.core.model.command.ImportReservations.Row;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.ReservationId;
import dlsms.core.rules.context.BookingAttempt;
import dlsms.core.rules.context.BookingPath;
import dlsms.core.rules.context.RuleContext;
import dlsms.core.rules.context.SeatRequest;
import dlsms.core.rules.eligibility.AvailabilityChecks;
import dlsms.core.rules.eligibility.Eligibility;
import dlsms.core.rules.eligibility.TurnoverChecks;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Checks an imported reservation that is current or in the future. Its seat must exist. */
public final class ImportConflicts {

    private ImportConflicts() {}

    /** Returns why the row can't be imported, ignoring conflicts with other reservations. */
    public static Optional<Outcome.Rejected> checkImportable(LibraryState state, Instant now, Row row) {
        if (state.accounts().getOrPlaceholder(row.user()).isErased()) {
            return Optional.of(Refusal.USER_UNKNOWN.rejected());
        }
        // A row's end may pass while a long import is running. Accept the row anyway; the next tick completes the
        // reservation.
        return state.policy()
                .checkSlot(row.slot(), now)
                .filter(rejected -> rejected.refusal() != Refusal.ALREADY_OVER)
                .or(() ->
                        AvailabilityChecks.checkSeatOpen(state.seat(row.seat()).orElseThrow(), row.slot()));
    }

    /**
     * Returns the first rule that would prevent the user from making the reservation now.
     *
     * @param replacedId the reservation that the row replaces
     * @param withdrawnIds all reservations that the file replaces or deletes
     * @param earlierRows the user's earlier rows in the same file
     */
    public static Optional<Outcome.Rejected> checkRules(
            LibraryState state,
            Instant now,
            Row row,
            Optional<ReservationId> replacedId,
            Set<ReservationId> withdrawnIds,
            List<Row> earlierRows) {
        RuleContext context =
                new RuleContext(state, Actor.SYSTEM, now).asUser(row.user()).forSlot(row.slot());
        List<Reservation> earlierReservations = earlierRows.stream()
                .map(each -> each.toReservation(0).with(ReservationDetails.DEFAULT))
                .toList();
        var request = new SeatRequest(
                BookingPath.RESERVE,
                row.user(),
                row.slot(),
                replacedId.flatMap(state::reservation),
                earlierReservations,
                new PartyRequest(row.extras().people(), List.of()));
        return Eligibility.checkRules(
                BookingAttempt.of(context, state.seat(row.seat()).orElseThrow(), request)
                        .without(withdrawnIds));
    }

    /**
     * Refuses a row that is too close to another user's reservation.
     *
     * @param withdrawnIds all reservations that the file replaces or deletes
     * @param earlierRows the seat's earlier rows in the same file
     */
    public static Optional<Outcome.Rejected> checkTurnovers(
            LibraryState state, Instant now, Row row, Set<ReservationId> withdrawnIds, List<Row> earlierRows) {
        if (!state.rules().isSet(BookingRule.TURNOVER_MINUTES)) {
            return Optional.empty();
        }
        var context = new RuleContext(state, Actor.SYSTEM, now);
        Seat seat = state.seat(row.seat()).orElseThrow();
        return context.turnoversExcluding(row.user(), seat, row.slot()).stream()
                .filter(each -> each.use()
                        .reservation()
                        .map(Reservation::id)
                        .filter(withdrawnIds::contains)
                        .isEmpty())
                .findFirst()
                .map(TurnoverChecks::refusalFor)
                .or(() -> TurnoverChecks.checkAgainst(
                        context,
                        row.user(),
                        seat,
                        row.slot(),
                        earlierRows.stream().map(each -> each.toReservation(0)).toList()));
    }
}
