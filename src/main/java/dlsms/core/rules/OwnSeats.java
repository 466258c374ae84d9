package dlsms.core.rules;

import dlsms.core.seat.BookingRules;
import dlsms.core.seat.DrawEntry;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Scope;
import dlsms.core.seat.SeatWish;
import dlsms.core.seat.User;
import dlsms.core.seat.command.DrawCommand;
import dlsms.core.seat.command.PartyCommand;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds the booking rules of the places in which a command gives a user a seat, or changes one that they have.
 *
 * @param past finds reservations that have left the state
 */
record OwnSeats(SeatState state, UserId user, Instant now, Function<ReservationId, Optional<Reservation>> past) {

    /** Returns the user's rules in each area that the command concerns, or none if it is for somebody else. */
    Stream<BookingRules> rulesOf(SeatCommand command) {
        if (command instanceof SeatCommand.OfReservation one) {
            return of(one);
        }
        if (command instanceof SeatCommand.Reserve reserve && user.equals(reserve.user())) {
            return at(reserve.seat(), reserve.slot().start());
        }
        if (command instanceof SeatCommand.ReserveSeveral several && user.equals(several.user())) {
            return several.wanted().stream()
                    .flatMap(each -> at(each.seat(), each.slot().start()));
        }
        if (command instanceof SeatCommand.SitDown sitDown && user.equals(sitDown.user())) {
            return at(sitDown.seat(), now);
        }
        if (command instanceof SeatCommand.JoinWaitlist join && user.equals(join.user())) {
            return waiting(join.seat(), new Scope(join.branch(), join.area()), join.desired());
        }
        if (command instanceof SeatCommand.LeaveWaitlist leave) {
            return state.waitlistEntry(leave.entry()).filter(entry -> user.equals(entry.user())).stream()
                    .flatMap(entry -> waiting(entry.seat(), new Scope(entry.branch(), entry.area()), entry.desired()));
        }
        return wishOf(command).filter(wish -> user.equals(wish.user())).stream().flatMap(this::of);
    }

    private Optional<SeatWish> wishOf(SeatCommand command) {
        if (command instanceof SeatCommand.ReserveAny any) {
            return Optional.of(any.wish());
        }
        if (command instanceof DrawCommand.EnterDraw enter) {
            return Optional.of(enter.wish());
        }
        return command instanceof DrawCommand.LeaveDraw leave
                ? state.draws().entry(leave.entry()).map(DrawEntry::wish)
                : Optional.empty();
    }

    private Stream<BookingRules> of(SeatWish wish) {
        return wish.preferences().stream()
                .flatMap(each -> Preferences.placeOf(state, each).stream())
                .flatMap(place -> in(place, wish.slot().start()));
    }

    private Stream<BookingRules> waiting(Optional<SeatId> seat, Scope typed, Optional<Instant> desired) {
        Instant start = desired.orElse(now);
        return seat.isPresent()
                ? at(seat.get(), start)
                : state.places().find(typed).stream().flatMap(place -> in(place, start));
    }

    private Stream<BookingRules> of(SeatCommand.OfReservation command) {
        Optional<Reservation> own = state.reservation(command.reservation())
                .or(() -> past.apply(command.reservation()))
                .filter(found -> isOwn(command, found));
        if (own.isEmpty()) {
            return Stream.empty();
        }
        Slot slot = own.get().slot();
        Stream<BookingRules> here = at(own.get().seat(), slot.start());
        if (command instanceof SeatCommand.Move move) {
            Instant start = move.time().orElse(slot).start();
            return Stream.concat(here, at(move.seat(), start.isAfter(now) ? start : now));
        }
        return here;
    }

    /** Returns whether the user acts as the host, or as a guest who answers for themselves or has confirmed. */
    private boolean isOwn(SeatCommand.OfReservation command, Reservation reservation) {
        return user.equals(reservation.user())
                || reservation.party().isConfirmedBy(user)
                || command instanceof PartyCommand.AnswerInvitation answer && user.equals(answer.guest());
    }

    private Stream<BookingRules> in(Scope place, Instant start) {
        return state.seatIndex().firstOfEachArea(state.seatIndex().in(place)).flatMap(seat -> at(seat.id(), start));
    }

    private Stream<BookingRules> at(SeatId seat, Instant start) {
        String group = User.groupOf(state.user(user));
        return state.seat(seat).stream()
                .map(found -> state.rules().at(Scope.of(found).of(group), start));
    }
}
