package dlsms.core.model;

import dlsms.core.model.value.Level;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.UserId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** A change decided by the rules. The state in memory, on disk and in PostgreSQL is derived from these events. */
public sealed interface LibraryEvent
        permits LibraryEvent.ClusterInitialized,
                LibraryEvent.Changed,
                LibraryEvent.WaiterNotified,
                LibraryEvent.RetentionSet,
                LibraryEvent.HistoryDropped,
                LibraryEvent.LevelRaised,
                LibraryEvent.TimeSetBack,
                LibraryEvent.MessagesChanged,
                LibraryEvent.OperationExecuted,
                NameRetentionEvent {

    /** Returns the record change, or empty if the event doesn't change a record. */
    default Optional<Changed> recordChange() {
        return Optional.empty();
    }

    /** Returns whether the event is written to the outbox, for consumers outside the state machine. */
    default boolean isInOutbox() {
        return true;
    }

    /** The cluster's identity was created. */
    record ClusterInitialized(Cluster cluster) implements LibraryEvent {}

    /**
     * A record was added, updated or removed.
     *
     * @param before the old record, or empty if it was added
     * @param after the new record, or empty if it was removed
     */
    record Changed(Cause cause, Optional<StateRecord> before, Optional<StateRecord> after) implements LibraryEvent {

        @Override
        public Optional<Changed> recordChange() {
            return Optional.of(this);
        }

        /** Returns the user's id if this event changes a user's groups. */
        public Optional<UserId> userWithNewGroup() {
            return record() instanceof User user
                            && before.orElse(user) instanceof User old
                            && !old.details().groups().equals(user.details().groups())
                    ? Optional.of(user.id())
                    : Optional.empty();
        }

        public static Changed added(Cause cause, StateRecord after) {
            return new Changed(cause, Optional.empty(), Optional.of(after));
        }

        public static Changed removed(Cause cause, StateRecord before) {
            return new Changed(cause, Optional.of(before), Optional.empty());
        }

        public static Changed updated(Cause cause, StateRecord before, StateRecord after) {
            return new Changed(cause, Optional.of(before), Optional.of(after));
        }

        /** Returns the record after the change, or its last version if it was removed. */
        public StateRecord record() {
            return after.isPresent() ? after.get() : before.orElseThrow();
        }
    }

    /** A user on the waitlist was notified that {@code seat} is free. */
    record WaiterNotified(Changed change, SeatId seat, String message) implements LibraryEvent {

        /**
         * @param before the waitlist entry before the notice
         * @param after the same entry, marked as notified
         */
        public static WaiterNotified of(WaitlistEntry before, WaitlistEntry after, SeatId seat, String message) {
            return new WaiterNotified(Changed.updated(Cause.WAITER_NOTIFIED, before, after), seat, message);
        }

        @Override
        public Optional<Changed> recordChange() {
            return Optional.of(change);
        }

        /** Returns the user's waitlist entry, marked as notified. */
        public WaitlistEntry entry() {
            return (WaitlistEntry) change.record();
        }
    }

    /**
     * The retention period for past reservations changed.
     *
     * @param previousDays the old period; 0 means forever
     * @param days the new period; 0 means forever
     */
    record RetentionSet(int previousDays, int days) implements LibraryEvent {}

    /**
     * These reservations were deleted from the history.
     *
     * @param next the lowest reservation number that is still kept. All lower numbers have been deleted, by this event
     *     or an earlier one
     */
    record HistoryDropped(List<Reservation> reservations, int next) implements LibraryEvent {}

    /** The cluster's level was raised. Later log entries may use the features of {@code level}. */
    record LevelRaised(Level before, Level level) implements LibraryEvent {}

    /** The state's time was in the future and was reset to {@code now}. Earlier changes are not undone. */
    record TimeSetBack(Instant before, Instant now) implements LibraryEvent {}

    /**
     * The message queue changed. This event is not written to the outbox, because the messages are themselves created
     * from the events in the outbox.
     *
     * @param progress the new progress, or empty if it is unchanged
     * @param put new messages, and messages updated after a failed attempt
     * @param removed the ids of messages that were sent or are obsolete
     * @param webhooks the complete new list of webhooks, or empty if it is unchanged
     * @param announcements the new and changed announcements
     */
    record MessagesChanged(
            Optional<MessageProgress> progress,
            List<QueuedMessage> put,
            List<String> removed,
            Optional<List<Webhook>> webhooks,
            List<Announcement> announcements,
            List<EmailedEntry> putEntries,
            List<EmailedEntry.Key> removedEntries)
            implements LibraryEvent {

        public MessagesChanged(
                Optional<MessageProgress> progress,
                List<QueuedMessage> put,
                List<String> removed,
                Optional<List<Webhook>> webhooks,
                List<Announcement> announcements) {
            this(progress, put, removed, webhooks, announcements, List.of(), List.of());
        }

        public MessagesChanged(Optional<MessageProgress> progress, List<QueuedMessage> put, List<String> removed) {
            this(progress, put, removed, Optional.empty(), List.of());
        }

        public static MessagesChanged ofEmailedEntries(List<EmailedEntry> put, List<EmailedEntry.Key> removed) {
            return new MessagesChanged(
                    Optional.empty(), List.of(), List.of(), Optional.empty(), List.of(), put, removed);
        }

        @Override
        public boolean isInOutbox() {
            return false;
        }
    }

    /** The text of an operator's command was recorded. */
    record OperationExecuted(String text, String sourceId) implements LibraryEvent {}
}
