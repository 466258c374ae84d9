package dlsms.feature.cluster;

import dlsms.core.codec.Request;
import dlsms.core.model.Guest;
import dlsms.core.model.Reservation;
import dlsms.core.model.command.AllocationCommand;
import dlsms.core.model.command.ChangeReservations;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.LoanCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.UserId;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** Finds the log entries that concern an erased person. The log itself keeps their data until it is compacted. */
final class LogErasureCheck {

    private LogErasureCheck() {}

    /**
     * Returns a predicate that tests whether a request may identify an erased person. This method may read from disk,
     * but the predicate never does.
     *
     * @param pastLookup finds a reservation that is no longer in the state
     */
    static Predicate<LibraryState> forRequest(
            Request request, Function<ReservationId, Optional<Reservation>> pastLookup) {
        LibraryCommand command = request.command();
        if (command instanceof LibraryCommand.Register register) {
            return state -> state.userByStudentId(register.studentId()).isEmpty();
        }
        if (command instanceof LibraryCommand.LinkPerson link) {
            return state -> state.userByStudentId(link.studentId()).isEmpty();
        }
        if (command instanceof LibraryCommand.ChangeUser change) {
            return state -> isErased(state, change.user());
        }
        if (command instanceof LibraryCommand.ChooseMessages choose) {
            return state -> isErased(state, choose.user());
        }
        return request.actor().reason().isEmpty() ? state -> false : forCommandWithReason(command, pastLookup);
    }

    private static Predicate<LibraryState> forCommandWithReason(
            LibraryCommand command, Function<ReservationId, Optional<Reservation>> pastLookup) {
        if (command instanceof LibraryCommand.ReservationScoped scopedCommand) {
            return forReservation(scopedCommand.reservation(), pastLookup);
        }
        if (command instanceof ChangeReservations list) {
            List<Predicate<LibraryState>> checks = list.changes().stream()
                    .map(change -> forReservation(change.reservation(), pastLookup))
                    .toList();
            return state -> checks.stream().anyMatch(check -> check.test(state));
        }
        if (command instanceof LibraryCommand.ReserveSeveral several) {
            return state -> isAnyErased(state, several.user(), several.party().guests());
        }
        if (command instanceof AllocationCommand.RemoveTicket removal) {
            return state -> state.loans().applications(removal.allocation()).byCode(removal.code()).stream()
                    .allMatch(each -> isErased(state, each.user()));
        }
        if (command instanceof LibraryCommand.Reserve reserve) {
            return state -> isAnyErased(state, reserve.user(), reserve.party().guests());
        }
        if (command instanceof LibraryCommand.ReserveAny any) {
            return state -> isAnyErased(
                    state, any.criteria().user(), any.criteria().party().guests());
        }
        if (command instanceof LoanCommand.Lend lend) {
            return state -> isErased(state, lend.user());
        }
        if (command instanceof LoanCommand.LoanScoped scopedCommand) {
            return state ->
                    state.loans().loan(scopedCommand.loan()).stream().allMatch(loan -> isErased(state, loan.user()));
        }
        return state -> command instanceof LibraryCommand.EraseUser;
    }

    private static Predicate<LibraryState> forReservation(
            ReservationId id, Function<ReservationId, Optional<Reservation>> pastLookup) {
        Optional<Reservation> pastReservation = pastLookup.apply(id);
        return state -> state.reservation(id).or(() -> pastReservation).stream()
                .allMatch(reservation -> isAnyErased(
                        state, reservation.user(), reservation.party().guests()));
    }

    private static boolean isAnyErased(LibraryState state, UserId host, List<Guest> guests) {
        return isErased(state, host) || guests.stream().anyMatch(guest -> isErased(state, guest.user()));
    }

    private static boolean isErased(LibraryState state, UserId user) {
        return state.accounts().getOrPlaceholder(user).isErased();
    }
}
