package dlsms.feature.messages.delivery;

import dlsms.core.model.PersonalNotice;
import dlsms.core.model.Reservation;
import dlsms.core.model.state.LibraryState;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;

/**
 * Keeps unsent invitations and approval requests up to date. They are sent only once, even for a series, so they are
 * needed as long as any of their dates awaits an answer.
 */
final class OpenRequests {

    private OpenRequests() {}

    static boolean isRequest(PersonalNotice notice) {
        return notice.kind() == PersonalNotice.Kind.INVITED || notice.kind() == PersonalNotice.Kind.APPROVAL_REQUESTED;
    }

    /** Returns the request for its own date if that still awaits an answer, or else for the earliest one that does. */
    static Optional<PersonalNotice> refresh(LibraryState state, PersonalNotice request) {
        Reservation original = request.reservation().orElseThrow();
        return state.reservation(original.id())
                .filter(room -> awaitsAnswer(request, original, room))
                .or(() -> state.reservationsOf(original.user()).stream()
                        .filter(room -> awaitsAnswer(request, original, room))
                        .min(Comparator.comparing(room -> room.slot().start())))
                .map(room -> PersonalNotice.of(request.id(), request.user(), request.kind(), request.time(), room)
                        .withReason(request.reason())
                        .withHostName(state::user));
    }

    /** Returns the end of the last date that awaits an answer, or empty if the notice is not an open request. */
    static Optional<Instant> lastEnd(LibraryState state, PersonalNotice notice) {
        if (!isRequest(notice)) {
            return Optional.empty();
        }
        Reservation original = notice.reservation().orElseThrow();
        return state.reservationsOf(original.user()).stream()
                .filter(room -> awaitsAnswer(notice, original, room))
                .map(room -> room.slot().end())
                .max(Comparator.naturalOrder());
    }

    private static boolean awaitsAnswer(PersonalNotice request, Reservation original, Reservation room) {
        if (!room.stayId().equals(original.stayId()) && !room.isInSeriesWith(original)) {
            return false;
        }
        if (request.kind() == PersonalNotice.Kind.INVITED) {
            return room.status().isOpen() && room.party().awaitsAnswerOf(request.user());
        }
        // Each room of a series, and each later move, has an approval request of its own.
        return room.awaitsApproval()
                && room.seat().equals(original.seat())
                && room.created().equals(original.created());
    }
}
