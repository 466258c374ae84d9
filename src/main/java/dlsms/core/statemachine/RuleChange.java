package dlsms.core.statemachine;

import dlsms.core.codec.OutboxEntry;
import dlsms.core.model.BookingRules;
import dlsms.core.model.value.NoticeId;
import java.time.Instant;
import java.util.Optional;

/**
 * A change of one record of booking rules. It has no notices of its own, because its log entry doesn't name the
 * reservations that it concerns.
 *
 * @param id its position among the notices
 * @param record the record after the change, or the removed one
 * @param before empty if the record is new
 */
public record RuleChange(NoticeId id, Instant time, BookingRules record, Optional<BookingRules> before) {

    /** A command that sets rules changes them in its first event. */
    public static Optional<RuleChange> of(OutboxEntry entry) {
        return entry.events().stream()
                .limit(1)
                .flatMap(event -> event.recordChange().stream())
                .filter(changed -> changed.record() instanceof BookingRules)
                .map(changed -> new RuleChange(
                        new NoticeId(entry.position().index(), 1),
                        entry.stamp(),
                        (BookingRules) changed.record(),
                        changed.before().map(BookingRules.class::cast)))
                .findFirst();
    }
}
