package dlsms.core.notification;

import dlsms.core.codec.OutboxEntry;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.Reservation;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.Slot;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Adds to the notice of an ended stay the period that the user knew. A stay that ends early is cut off at that moment,
 * so its record has a period that the user has never seen.
 */
final class KnownPeriods {

    private final Map<ReservationId, Slot> slotsBefore = new TreeMap<>();

    KnownPeriods(OutboxEntry entry) {
        for (LibraryEvent event : entry.events()) {
            if (event instanceof LibraryEvent.Changed changed
                    && changed.before().orElse(null) instanceof Reservation before) {
                slotsBefore.putIfAbsent(before.id(), before.slot());
            }
        }
    }

    PersonalNotice addPeriod(PersonalNotice notice) {
        return notice.reservation()
                .filter(reservation -> !reservation.status().isOpen())
                .flatMap(ended ->
                        Optional.ofNullable(slotsBefore.get(ended.id())).filter(known -> !known.equals(ended.slot())))
                .map(notice::withPeriod)
                .orElse(notice);
    }
}
