package dlsms.core.statemachine;

import dlsms.core.codec.OutboxEntry;
import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.PlaceRecord;
import dlsms.core.model.Reservation;
import dlsms.core.model.value.NoticeId;
import dlsms.core.model.value.ReservationId;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A change of one record of booking rules or opening hours. It has no notices of its own, because its log entry doesn't
 * name all reservations that it concerns.
 *
 * @param id its position among the notices
 * @param record the record after the change, or the removed one
 * @param before empty if the record is new
 * @param changedReservations those that the entry itself changes, which have their own notices
 */
public record RuleChange(
        NoticeId id,
        Instant time,
        PlaceRecord record,
        Optional<PlaceRecord> before,
        SortedSet<ReservationId> changedReservations) {

    /** A command sets at most one such record. */
    public static Optional<RuleChange> of(OutboxEntry entry) {
        return changes(entry)
                .filter(changed ->
                        changed.cause() == Cause.BOOKING_RULES_SET || changed.cause() == Cause.OPENING_HOURS_SET)
                .findFirst()
                .map(changed -> new RuleChange(
                        new NoticeId(entry.position().index(), 1),
                        entry.stamp(),
                        (PlaceRecord) changed.record(),
                        changed.before().map(PlaceRecord.class::cast),
                        changedReservations(entry)));
    }

    private static Stream<LibraryEvent.Changed> changes(OutboxEntry entry) {
        return entry.events().stream().flatMap(event -> event.recordChange().stream());
    }

    private static SortedSet<ReservationId> changedReservations(OutboxEntry entry) {
        return changes(entry)
                .flatMap(changed -> changed.record() instanceof Reservation one ? Stream.of(one.id()) : Stream.empty())
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
