package dlsms.feature.messages.delivery;

import dlsms.core.model.PersonalNotice;
import dlsms.core.model.Reservation;
import dlsms.core.model.state.LibraryState;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Keeps unsent invitations and approval requests up to date. One such message covers all reservations of a series, so
 * the message must still be sent as long as any of those reservations awaits an answer.
 */
final class OpenRequests {

    private OpenRequests() {}

    static boolean isRequest(PersonalNotice notice) {
        return notice.kind() == PersonalNotice.Kind.INVITED || notice.kind() == PersonalNotice.Kind.APPROVAL_REQUESTED;
    }

    /**
     * Updates an invitation or approval request from the current state. If the original reservation no longer awaits an
     * answer, the result refers to the earliest reservation of the same series or stay that does. Returns empty if
     * there is no such reservation.
     */
    static Optional<PersonalNotice> refresh(LibraryState state, PersonalNotice request) {
        Reservation original = request.reservation().orElseThrow();
        return state.reservation(original.id())
                .filter(room -> awaitsAnswer(request, original, room))
                .or(() -> openDates(state, request).findFirst())
                .map(room -> forDate(state, request, room));
    }

    /** Returns whether the notice is a request whose own reservation no longer awaits the answer. */
    static boolean hasPassedOn(LibraryState state, PersonalNotice notice) {
        return isRequest(notice)
                && notice.reservation()
                        .flatMap(original ->
                                state.reservation(original.id()).filter(room -> awaitsAnswer(notice, original, room)))
                        .isEmpty();
    }

    /** Returns the request for each other date that its answer covers, the earliest first. */
    static Stream<PersonalNotice> furtherDates(LibraryState state, PersonalNotice request) {
        Reservation named = request.reservation().orElseThrow();
        return openDates(state, request)
                .filter(room -> !room.id().equals(named.id()))
                .map(room -> forDate(state, request, room));
    }

    private static PersonalNotice forDate(LibraryState state, PersonalNotice request, Reservation room) {
        return PersonalNotice.of(request.id(), request.user(), request.kind(), request.time(), room)
                .withReason(request.reason())
                .withHostName(state::user);
    }

    /**
     * Returns the latest end of the reservations for which this invitation or approval request still awaits an answer.
     * Returns empty if there are none, or if the notice is of another kind.
     */
    static Optional<Instant> lastEnd(LibraryState state, PersonalNotice notice) {
        if (!isRequest(notice)) {
            return Optional.empty();
        }
        return openDates(state, notice).map(room -> room.slot().end()).max(Comparator.naturalOrder());
    }

    private static Stream<Reservation> openDates(LibraryState state, PersonalNotice request) {
        Reservation original = request.reservation().orElseThrow();
        return state.reservationsOf(original.user()).stream()
                .filter(room -> awaitsAnswer(request, original, room))
                .sorted(Comparator.comparing(room -> room.slot().start()));
    }

    private static boolean awaitsAnswer(PersonalNotice request, Reservation original, Reservation room) {
        if (!room.stayId().equals(original.stayId()) && !room.isInSeriesWith(original)) {
            return false;
        }
        if (request.kind() == PersonalNotice.Kind.INVITED) {
            return room.status().isOpen() && room.party().awaitsAnswerOf(request.user());
        }
        // An approval request covers only the reservations that were made together for the same room. A separate
        // request is sent for each other room of the series, and for a reservation that is moved later.
        return room.awaitsApproval()
                && room.seat().equals(original.seat())
                && room.created().equals(original.created());
    }
}
