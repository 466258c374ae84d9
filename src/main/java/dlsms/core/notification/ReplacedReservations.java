package dlsms.core.notification;

import dlsms.core.codec.OutboxEntry;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.Reservation;
import dlsms.core.model.value.ReservationId;
import java.util.HashMap;
import java.util.Map;

/**
 * Finds the reservations that one log entry replaces with new ones. This happens on a move, an undo or a late proof of
 * presence. The log entry first changes the old reservation, and then adds a new reservation with the same origin.
 */
final class ReplacedReservations {

    private final Map<ReservationId, ReservationId> oldIdByNewId = new HashMap<>();

    ReplacedReservations(OutboxEntry entry) {
        Map<ReservationId, ReservationId> latestByOrigin = new HashMap<>();
        for (LibraryEvent event : entry.events()) {
            if (event instanceof LibraryEvent.Changed changed && changed.record() instanceof Reservation reservation) {
                ReservationId previousId = latestByOrigin.put(reservation.stayId(), reservation.id());
                if (previousId != null && changed.before().isEmpty()) {
                    oldIdByNewId.put(reservation.id(), previousId);
                }
            }
        }
    }

    PersonalNotice addReplacedId(PersonalNotice notice) {
        return notice.withReplaced(notice.reservation().map(Reservation::id).map(oldIdByNewId::get));
    }
}
