package dlsms.core.rules;

import dlsms.core.model.BookingRules;
import dlsms.core.model.DrawEntry;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.SeatCriteria;
import dlsms.core.model.command.ChangeReservations;
import dlsms.core.model.command.DrawCommand;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.PartyCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.seating.SeatPreferences;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds the booking rules that apply when a command reserves or changes a user's own seat.
 *
 * @param pastReservations finds reservations that are no longer in memory
 */
record OwnSeatRuleLookup(
        LibraryState state, UserId user, Instant now, Function<ReservationId, Optional<Reservation>> pastReservations) {

    /** Returns the user's rules in each area that the command concerns, or none if it is for somebody else. */
    Stream<BookingRules> rulesOf(LibraryCommand command) {
        if (command instanceof LibraryCommand.ReservationScoped scopedCommand) {
            return rulesFor(scopedCommand);
        }
        if (command instanceof ChangeReservations list) {
            return list.changes().stream().flatMap(this::rulesFor);
        }
        if (command instanceof LibraryCommand.Reserve reserve && user.equals(reserve.user())) {
            return forSeat(reserve.seat(), reserve.slot().start());
        }
        if (command instanceof LibraryCommand.ReserveSeveral several && user.equals(several.user())) {
            return several.items().stream()
                    .flatMap(each -> forSeat(each.seat(), each.slot().start()));
        }
        if (command instanceof LibraryCommand.SitDown sitDown && user.equals(sitDown.user())) {
            return forSeat(sitDown.seat(), now);
        }
        if (command instanceof LibraryCommand.JoinWaitlist join && user.equals(join.user())) {
            return forWaitlist(join.seat(), new Scope(join.branch(), join.area()), join.desired());
        }
        if (command instanceof LibraryCommand.LeaveWaitlist leave) {
            return state.waitlistEntry(leave.entry()).filter(entry -> user.equals(entry.user())).stream()
                    .flatMap(entry ->
                            forWaitlist(entry.seat(), new Scope(entry.branch(), entry.area()), entry.desired()));
        }
        return criteriaOf(command).filter(criteria -> user.equals(criteria.user())).stream()
                .flatMap(this::rulesFor);
    }

    private Optional<SeatCriteria> criteriaOf(LibraryCommand command) {
        if (command instanceof LibraryCommand.ReserveAny any) {
            return Optional.of(any.criteria());
        }
        if (command instanceof DrawCommand.EnterDraw enter) {
            return Optional.of(enter.criteria());
        }
        return command instanceof DrawCommand.LeaveDraw leave
                ? state.draws().entry(leave.entry()).map(DrawEntry::criteria)
                : Optional.empty();
    }

    private Stream<BookingRules> rulesFor(SeatCriteria criteria) {
        return criteria.preferences().stream()
                .flatMap(each -> SeatPreferences.placeOf(state, each).stream())
                .flatMap(place -> forPlace(place, criteria.slot().start()));
    }

    private Stream<BookingRules> forWaitlist(
            Optional<SeatId> seat, Scope requestedScope, Optional<Instant> desiredStart) {
        Instant start = desiredStart.orElse(now);
        return seat.isPresent()
                ? forSeat(seat.get(), start)
                : state.places().find(requestedScope).stream().flatMap(place -> forPlace(place, start));
    }

    private Stream<BookingRules> rulesFor(LibraryCommand.ReservationScoped command) {
        Optional<Reservation> ownReservation = state.reservation(command.reservation())
                .or(() -> pastReservations.apply(command.reservation()))
                .filter(found -> isOwn(command, found));
        if (ownReservation.isEmpty()) {
            return Stream.empty();
        }
        Slot slot = ownReservation.get().slot();
        Stream<BookingRules> currentRules = forSeat(ownReservation.get().seat(), slot.start());
        if (command instanceof LibraryCommand.Move move) {
            Instant start = move.time().orElse(slot).start();
            return Stream.concat(currentRules, forSeat(move.seat(), start.isAfter(now) ? start : now));
        }
        return currentRules;
    }

    /** A similar seat may be in any area of the branch. */
    private Stream<BookingRules> rulesFor(ChangeReservations.Change change) {
        List<BookingRules> currentRules =
                rulesFor(new LibraryCommand.Cancel(change.reservation())).toList();
        Optional<Reservation> open = state.reservation(change.reservation());
        if (currentRules.isEmpty() || open.isEmpty() || !(change instanceof ChangeReservations.Edit edit)) {
            return currentRules.stream();
        }
        Instant start = Collections.max(List.of(edit.applyTo(open.get().slot()).start(), now));
        var branch = new Scope(state.seat(open.get().seat()).orElseThrow().branch(), "");
        return Stream.concat(
                currentRules.stream(),
                edit.toSimilarSeat()
                        ? forPlace(branch, start)
                        : forSeat(edit.seat().orElse(open.get().seat()), start));
    }

    /**
     * Returns whether the reservation counts as the user's own: the user is its host, a confirmed guest, or a guest who
     * is answering their own invitation.
     */
    private boolean isOwn(LibraryCommand.ReservationScoped command, Reservation reservation) {
        return user.equals(reservation.user())
                || reservation.party().isConfirmedBy(user)
                || command instanceof PartyCommand.AnswerInvitation answer && user.equals(answer.guest());
    }

    private Stream<BookingRules> forPlace(Scope place, Instant start) {
        return state.seatIndex()
                .firstOfEachArea(state.seatIndex().seatsIn(place))
                .flatMap(seat -> forSeat(seat.id(), start));
    }

    private Stream<BookingRules> forSeat(SeatId seat, Instant start) {
        return state.seat(seat).stream()
                .map(found -> state.rules().at(state.rules().scopeFor(Scope.of(found), user), start));
    }
}
