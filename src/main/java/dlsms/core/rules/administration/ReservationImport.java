package dlsms.core.rules.administration;

import dlsms.core.model.Cause;
import dlsms.core.model.ImportSource;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Outcome;
import dlsms.core.model.Policy;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.command.ImportReservations;
import dlsms.core.model.command.ImportReservations.Row;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.context.Decision;
import dlsms.core.rules.context.RuleContext;
import dlsms.core.rules.waitlist.OfferRules;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Imports reservations. Booking rules, opening hours and closures are ignored, because they may have changed since the
 * reservations were made. Completed reservations are loaded into memory, so that new ones can't overlap them, and are
 * evicted as usual.
 */
public final class ReservationImport {

    private final Policy policy;
    private final Function<ReservationId, Optional<Reservation>> pastReservations;

    public ReservationImport(Policy policy, Function<ReservationId, Optional<Reservation>> pastReservations) {
        this.policy = policy;
        this.pastReservations = pastReservations;
    }

    public Decision decide(RuleContext context, ImportReservations command) {
        LibraryState state = context.state();
        int lastId = state.lastIds().reservation();
        if (lastId - command.comparedUpTo() > ImportReservations.UNCOMPARED_RESERVATIONS_MAX) {
            return Decision.of(
                    Refusal.limitReached("uncomparedReservationsMax", ImportReservations.UNCOMPARED_RESERVATIONS_MAX));
        }
        SortedMap<ReservationId, Reservation> withdrawn = new TreeMap<>();
        command.withdrawn().forEach(id -> find(state, id).ifPresent(reservation -> withdrawn.put(id, reservation)));
        return withdrawn.values().stream().allMatch(ImportSource::isReplaceable)
                ? replace(context, command, withdrawn)
                : Decision.of(Refusal.SEAT_TAKEN.rejected());
    }

    private Decision replace(
            RuleContext context, ImportReservations command, SortedMap<ReservationId, Reservation> withdrawn) {
        LibraryState state = context.state();
        SortedMap<SeatId, List<Row>> rowsBySeat = rowsAfter(state, command.comparedUpTo(), withdrawn.keySet());
        List<Reservation> newReservations = new ArrayList<>();
        for (int i = 0; i < command.rows().size(); i++) {
            Row row = command.rows().get(i);
            List<Row> seatRows = rowsBySeat.computeIfAbsent(row.seat(), seat -> new ArrayList<>());
            findOverlapping(state, row, withdrawn.keySet()).map(Row::of).ifPresent(seatRows::add);
            boolean isNew = seatRows.stream().noneMatch(row::isSameReservation);
            Optional<Outcome.Rejected> refusal =
                    checkRow(context, row).or(() -> isNew ? checkConflicts(row, seatRows) : Optional.empty());
            if (refusal.isPresent()) {
                return Decision.of(refusal.get().withItem(i + 1));
            }
            if (isNew) {
                newReservations.add(prepareForStorage(
                        context, row.toReservation(state.lastIds().reservation() + newReservations.size() + 1)));
                if (!row.allowsDuplicates()) {
                    seatRows.add(row);
                }
            }
        }
        long liveCount = state.liveReservationCount()
                + newReservations.stream()
                        .filter(each -> each.status().occupiesSeat())
                        .count();
        return liveCount > policy.liveReservationsMax()
                ? Decision.of(Refusal.limitReached("liveReservationsMax", policy.liveReservationsMax()))
                : toDecision(context, withdrawn.values(), newReservations);
    }

    private static Decision toDecision(
            RuleContext context, Collection<Reservation> withdrawn, List<Reservation> newReservations) {
        List<LibraryEvent> events = new ArrayList<>();
        withdrawn.forEach(each -> events.add(LibraryEvent.Changed.removed(Cause.IMPORT_WITHDRAWN, each)));
        newReservations.forEach(each -> events.add(LibraryEvent.Changed.added(
                each.status().isOpen() ? Cause.UPCOMING_IMPORTED : Cause.RESERVATION_IMPORTED, each)));
        events.addAll(OfferRules.endAcceptedOffers(
                context,
                newReservations.stream().filter(each -> each.status().isOpen()).toList()));
        return new Decision(new Outcome.Imported(newReservations.size(), 0), List.copyOf(events));
    }

    /** Exempts an open reservation from checking in, because its user may not know this system yet. */
    private static Reservation prepareForStorage(RuleContext context, Reservation row) {
        if (!row.status().isOpen()) {
            return row;
        }
        Reservation openReservation =
                row.with(row.details().withNoCheckIn(true)).asConfirmed();
        return openReservation.slot().start().isAfter(context.now())
                ? openReservation
                : openReservation.checkedInAt(
                        context.notAfterNow(row.checkedIn().orElse(row.usableFrom())),
                        row.details().proof());
    }

    private Optional<Reservation> find(LibraryState state, ReservationId id) {
        return state.reservation(id).or(() -> pastReservations.apply(id));
    }

    /** Returns the earliest live reservation that overlaps the row and is not withdrawn. */
    private static Optional<Reservation> findOverlapping(LibraryState state, Row row, Set<ReservationId> withdrawn) {
        Optional<Reservation> reservation = state.findOverlapping(row.seat(), row.slot());
        while (reservation.isPresent() && withdrawn.contains(reservation.get().id())) {
            var rest = new Slot(reservation.get().slot().end(), row.slot().end());
            reservation = rest.length().isPositive() ? state.findOverlapping(row.seat(), rest) : Optional.empty();
        }
        return reservation;
    }

    /** Returns the live and past reservations with numbers above the given one, by seat. */
    private SortedMap<SeatId, List<Row>> rowsAfter(LibraryState state, int number, Set<ReservationId> withdrawn) {
        SortedMap<SeatId, List<Row>> rowsBySeat = new TreeMap<>();
        IntStream.rangeClosed(number + 1, state.lastIds().reservation())
                .mapToObj(ReservationId::new)
                .filter(id -> !withdrawn.contains(id))
                .flatMap(id -> find(state, id).stream())
                .forEach(each -> rowsBySeat
                        .computeIfAbsent(each.seat(), seat -> new ArrayList<>())
                        .add(Row.of(each)));
        return rowsBySeat;
    }

    private Optional<Outcome.Rejected> checkRow(RuleContext context, Row row) {
        boolean isAnonymous = row.sourceId().isPresent() && row.user().equals(Reservation.ANONYMOUS_USER);
        if (!isAnonymous && context.state().user(row.user()).isEmpty()) {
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
        if (row.sourceId().isPresent() && row.status() != Reservation.Status.COMPLETED) {
            return row.status().isOpen()
                    ? ImportConflicts.checkImportable(context.state(), context.now(), row)
                    : Optional.empty();
        }
        return row.status().isOpen() || row.slot().end().isAfter(context.now())
                ? Optional.of(Refusal.NOT_OVER.rejected())
                : Optional.empty();
    }

    private static Optional<Outcome.Rejected> checkConflicts(Row row, List<Row> seatRows) {
        return seatRows.stream()
                .filter(row::conflictsWith)
                .map(Row::slot)
                .min(Slot.ORDER)
                .map(Refusal.SEAT_TAKEN::rejected);
    }
}
