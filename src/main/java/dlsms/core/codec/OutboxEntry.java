package dlsms.core.codec;

import dlsms.core.model.Actor;
import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.WaitlistEntry;
import dlsms.engine.raft.LogPosition;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The events of one committed log entry, without password hashes or the token secret.
 *
 * <p>A {@link LibraryEvent.HistoryDropped} event doesn't list the deleted reservations here, so that deleted data isn't
 * stored again. It only says that all reservations with numbers below {@code next} were deleted.
 *
 * @param stamp the cluster's time at this entry, never earlier than that of the previous entry
 * @param events the events in chronological order; never empty
 */
public record OutboxEntry(LogPosition position, Instant stamp, Actor actor, List<LibraryEvent> events) {

    /** Returns the offers that this entry both makes and withdraws. Their users need not be notified. */
    public Set<WaitlistEntry> immediatelyWithdrawnOffers() {
        Set<WaitlistEntry> newOffers = new LinkedHashSet<>();
        Set<WaitlistEntry> withdrawn = new LinkedHashSet<>();
        for (LibraryEvent event : events) {
            if (event instanceof LibraryEvent.WaiterNotified notified) {
                newOffers.add(notified.entry());
            } else if (event instanceof LibraryEvent.Changed changed
                    && changed.cause() == Cause.OFFER_WITHDRAWN
                    && changed.before().orElseThrow() instanceof WaitlistEntry offered
                    && newOffers.contains(offered)) {
                withdrawn.add(offered);
            }
        }
        return withdrawn;
    }
}
