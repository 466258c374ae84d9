package dlsms.core.storage;

import dlsms.core.codec.EventCodec;
import dlsms.core.model.AvailabilityChange;
import dlsms.core.model.DayTotals;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Picture;
import dlsms.core.model.Reservation;
import dlsms.wire.command.EventsRecord;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The changes of several consecutive entries, which are written atomically.
 *
 * @param applied how far the state has applied the log after these entries
 * @param events the entries that have events, in order
 * @param evictedReservations reservations to write to the history: those evicted from memory, and updated past ones
 * @param messages changes to outgoing messages, in order
 * @param totals amounts that are added to the totals
 * @param availabilityChanges new records of what was available
 * @param pictures the content of pictures by hash; empty to delete it
 * @param calendarChanges when calendar entries changed, keyed by the record that they show; empty to delete a time
 * @param requests applied requests
 * @param requestsKeptFrom index of the oldest request that is still remembered; older ones may be deleted
 */
public record StateChange(
        AppliedState applied,
        List<EntryEvents> events,
        List<Reservation> evictedReservations,
        List<LibraryEvent.MessagesChanged> messages,
        List<DayTotals> totals,
        List<AvailabilityChange> availabilityChanges,
        Map<String, Optional<Picture.Content>> pictures,
        Map<Long, Optional<Instant>> calendarChanges,
        List<RememberedRequest> requests,
        long requestsKeptFrom) {

    /** The key in {@link #calendarChanges} for a change that may affect any entry, such as a renamed place. */
    public static final long ALL_CALENDAR_ENTRIES = 0;

    /** Creates a change without pictures and changes of availability or calendars. */
    public StateChange(
            AppliedState applied,
            List<EntryEvents> events,
            List<Reservation> evictedReservations,
            List<LibraryEvent.MessagesChanged> messages,
            List<DayTotals> totals,
            List<RememberedRequest> requests,
            long requestsKeptFrom) {
        this(
                applied,
                events,
                evictedReservations,
                messages,
                totals,
                List.of(),
                Map.of(),
                Map.of(),
                requests,
                requestsKeptFrom);
    }

    /** Creates a change without messages, totals and pictures. */
    public StateChange(
            AppliedState applied,
            List<EntryEvents> events,
            List<Reservation> evictedReservations,
            List<RememberedRequest> requests,
            long requestsKeptFrom) {
        this(applied, events, evictedReservations, List.of(), List.of(), requests, requestsKeptFrom);
    }

    /**
     * The events of one entry.
     *
     * @param record the events as stored in the outbox, see {@link EventCodec}
     * @param encoded the record's bytes
     */
    public record EntryEvents(List<LibraryEvent> events, EventsRecord record, byte[] encoded) {

        /** Encodes the record. */
        public static EntryEvents of(List<LibraryEvent> events, EventsRecord record) {
            return new EntryEvents(events, record, record.toByteArray());
        }

        long index() {
            return record.getIndex();
        }
    }
}
