package dlsms.core.seat;

import dlsms.core.seat.value.Level;
import dlsms.core.seat.value.SeatId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Something that has happened. State, disk and projection follow from these events. */
public sealed interface SeatEvent
        permits SeatEvent.ClusterInitialized,
                SeatEvent.Changed,
                SeatEvent.WaiterNotified,
                SeatEvent.RetentionSet,
                SeatEvent.HistoryDropped,
                SeatEvent.LevelRaised,
                SeatEvent.TimeSetBack,
                SeatEvent.MessagesChanged,
                SeatEvent.OperationExecuted,
                NamesEvent {

    /** The change of a record; empty if the event changes something else. */
    default Optional<Changed> changed() {
        return Optional.empty();
    }

    /** Whether consumers outside the state machine are told of the event. */
    default boolean isInOutbox() {
        return true;
    }

    /** The cluster has its identity. */
    record ClusterInitialized(Cluster cluster) implements SeatEvent {}

    /**
     * A record is new, is another one than before, or is gone.
     *
     * @param before absent: it is new
     * @param after absent: it is gone
     */
    record Changed(Cause cause, Optional<StateRecord> before, Optional<StateRecord> after) implements SeatEvent {

        @Override
        public Optional<Changed> changed() {
            return Optional.of(this);
        }

        /** There is one more. */
        public static Changed added(Cause cause, StateRecord after) {
            return new Changed(cause, Optional.empty(), Optional.of(after));
        }

        /** There is one less. */
        public static Changed removed(Cause cause, StateRecord before) {
            return new Changed(cause, Optional.of(before), Optional.empty());
        }

        /** It is another one. */
        public static Changed updated(Cause cause, StateRecord before, StateRecord after) {
            return new Changed(cause, Optional.of(before), Optional.of(after));
        }

        /** The record as it is now, or as it was where it is gone. */
        public StateRecord record() {
            return after.or(() -> before).orElseThrow();
        }
    }

    /** A waiter is told that {@code seat} is free. */
    record WaiterNotified(Changed change, SeatId seat, String message) implements SeatEvent {

        /** @param before who waits @param after the same, notified */
        public static WaiterNotified of(WaitlistEntry before, WaitlistEntry after, SeatId seat, String message) {
            return new WaiterNotified(Changed.updated(Cause.WAITER_NOTIFIED, before, after), seat, message);
        }

        @Override
        public Optional<Changed> changed() {
            return Optional.of(change);
        }

        /** The entry of the waiter who is told, marked as notified. */
        public WaitlistEntry entry() {
            return (WaitlistEntry) change.record();
        }
    }

    /**
     * From now on what is over is kept for another time than before.
     *
     * @param daysBefore 0: for ever
     * @param days 0: for ever
     */
    record RetentionSet(int daysBefore, int days) implements SeatEvent {}

    /**
     * These are known no more.
     *
     * @param next the first number that is still known; those before that are not named were dropped earlier
     */
    record HistoryDropped(List<Reservation> reservations, int next) implements SeatEvent {}

    /** From here on what is new at {@code level} may be in the log. */
    record LevelRaised(Level before, Level level) implements SeatEvent {}

    /** The state's time was in the future, and is {@code now} from here on. What has happened stays as it is. */
    record TimeSetBack(Instant before, Instant now) implements SeatEvent {}

    /**
     * Messages have to be sent, or no longer. The outbox doesn't have this event: it would be one more that is read for
     * messages.
     *
     * @param progress absent: it stays
     * @param put new messages, and those after a failed attempt
     * @param removed ids of messages that were sent or are useless
     * @param webhooks all that there are now; absent: the same as before
     * @param announcements those that are new or have changed
     */
    record MessagesChanged(
            Optional<MessageProgress> progress,
            List<QueuedMessage> put,
            List<String> removed,
            Optional<List<Webhook>> webhooks,
            List<Announcement> announcements)
            implements SeatEvent {

        public MessagesChanged(Optional<MessageProgress> progress, List<QueuedMessage> put, List<String> removed) {
            this(progress, put, removed, Optional.empty(), List.of());
        }

        @Override
        public boolean isInOutbox() {
            return false;
        }
    }

    /** An operator's text is recorded. */
    record OperationExecuted(String text, String sourceId) implements SeatEvent {}
}
