package dlsms.core.rules;

import dlsms.core.seat.Actor;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.PartyWish;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.ReservationDetails;
import dlsms.core.seat.command.ImportReservations.Row;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.ReservationId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Checks an imported reservation that is current or in the future. Its seat must exist. */
public final class ImportConflicts {

    private ImportConflicts() {}

    /** Returns why the row can't be imported even if no other reservation has its seat. */
    public static Optional<Outcome.Rejected> obstacle(SeatState state, Instant now, Row row) {
        if (state.accounts().orErased(row.user()).isErased()) {
            return Optional.of(Refusal.USER_UNKNOWN.rejected());
        }
        // A row that ends during a long import is accepted, and the next tick completes it.
        return state.policy()
                .refuses(row.slot(), now)
                .filter(why -> why.refusal() != Refusal.ALREADY_OVER)
                .or(() -> Availability.closed(state.seat(row.seat()).orElseThrow(), row.slot()));
    }

    /**
     * Returns the first rule that would prevent the user from making the reservation now.
     *
     * @param replaced the reservation that the row replaces
     * @param withdrawn all reservations that the file replaces or deletes
     * @param earlier the user's earlier rows in the same file
     */
    public static Optional<Outcome.Rejected> brokenRule(
            SeatState state,
            Instant now,
            Row row,
            Optional<ReservationId> replaced,
            Set<ReservationId> withdrawn,
            List<Row> earlier) {
        RuleContext context =
                new RuleContext(state, Actor.SYSTEM, now).by(row.user()).about(row.slot());
        List<Reservation> made = earlier.stream()
                .map(each -> each.numbered(0).with(ReservationDetails.USUAL))
                .toList();
        var request = new SeatRequest(
                BookingPath.RESERVE,
                row.user(),
                row.slot(),
                replaced.flatMap(state::reservation),
                made,
                new PartyWish(row.extras().people(), List.of()));
        return Eligibility.refusedByRules(
                RuledRequest.of(context, state.seat(row.seat()).orElseThrow(), request)
                        .without(withdrawn));
    }
}
