package dlsms.core.model;

import dlsms.core.model.value.Slot;
import dlsms.core.model.value.Times;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/** The result of a command, as returned to the caller. */
public sealed interface Outcome {

    /** Returns the reservation that a command about one reservation has changed, checked in or cancelled. */
    default Optional<Reservation> changedReservation() {
        return switch (this) {
            case Changed(Reservation reservation) -> Optional.of(reservation);
            case CheckedIn(Reservation reservation) -> Optional.of(reservation);
            case Cancelled(Reservation reservation) -> Optional.of(reservation);
            default -> Optional.empty();
        };
    }

    /**
     * An import succeeded.
     *
     * @param added the number of new records
     * @param changed the number of changed records
     */
    record Imported(int added, int changed) implements Outcome {}

    /** The command succeeded and has no result. */
    record Done() implements Outcome {}

    /** The command changed this record. */
    record Changed(StateRecord record) implements Outcome {}

    record Registered(User user) implements Outcome {}

    /** The seat was added and can be reserved. */
    record SeatAdded(Seat seat) implements Outcome {}

    record Reserved(Reservation reservation) implements Outcome {}

    /** All requested reservations were made or changed. */
    record ReservedSeveral(List<Reservation> reservations) implements Outcome {}

    record CheckedIn(Reservation reservation) implements Outcome {}

    record Cancelled(Reservation reservation) implements Outcome {}

    record WaitlistJoined(WaitlistEntry entry) implements Outcome {}

    record WaitlistLeft(WaitlistEntry entry) implements Outcome {}

    /** The user with this waitlist entry was notified of a free seat. */
    record Notified(WaitlistEntry entry, String studentId, String message) implements Outcome {}

    /** No matching waitlist entry exists, so nobody was notified. */
    record NobodyWaits() implements Outcome {}

    /**
     * The operator's text was recorded in the log.
     *
     * @param text the text as recorded
     */
    record Executed(String text) implements Outcome {}

    /** Past reservations are now kept for this number of days; 0 means forever. */
    record RetentionSet(int days) implements Outcome {}

    /**
     * The command was refused, and none of the requested changes were made. Overdue reservations may still have been
     * ended. Each optional field is present only if the refusal reports it.
     *
     * @param status the reservation status that forbids the command
     * @param slot the conflicting time
     * @param limit the limit that was reached
     * @param possibleFrom the earliest time at which the same request would succeed
     * @param item the position of the refused item in a batch, from 1
     * @param setting the text-valued rule or request field that caused the refusal
     */
    record Rejected(
            Refusal refusal,
            Optional<Reservation.Status> status,
            Optional<Slot> slot,
            Optional<Refusal.Limit> limit,
            Optional<Instant> possibleFrom,
            Optional<Integer> item,
            Optional<Refusal.Setting> setting)
            implements Outcome {

        Rejected(
                Refusal refusal,
                Optional<Reservation.Status> status,
                Optional<Slot> slot,
                Optional<Refusal.Limit> limit) {
            this(refusal, status, slot, limit, Optional.empty(), Optional.empty(), Optional.empty());
        }

        public Rejected with(Refusal.Setting newSetting) {
            return new Rejected(refusal, status, slot, limit, possibleFrom, item, Optional.of(newSetting));
        }

        /** Returns a copy that reports when the request would succeed. */
        public Rejected retryableFrom(Instant moment) {
            return retryableFrom(Optional.of(moment));
        }

        /** Returns a copy that reports when the request would succeed, or no such time if {@code moment} is empty. */
        public Rejected retryableFrom(Optional<Instant> moment) {
            return new Rejected(refusal, status, slot, limit, moment, item, setting);
        }

        /** Returns a copy that refers to the item at this position in a batch. */
        public Rejected withItem(int number) {
            return new Rejected(refusal, status, slot, limit, possibleFrom, Optional.of(number), setting);
        }

        /** Returns a one-line, human-readable description. It contains no secrets. */
        public String text() {
            String text = refusal.text().formatted(details().values().toArray());
            return refusal == Refusal.CLOSED && setting.isPresent()
                    ? text + ". That day's hours are " + setting.get().value()
                    : text;
        }

        /** Returns the machine-readable details of the refusal. */
        public SequencedMap<String, String> details() {
            var details = new LinkedHashMap<String, String>();
            setting.ifPresent(newSetting -> details.put(newSetting.name(), newSetting.value()));
            status.ifPresent(actualStatus -> details.put("status", actualStatus.name()));
            slot.ifPresent(conflict -> {
                details.put("start_time", Times.format(conflict.start()));
                details.put("end_time", Times.format(conflict.end()));
            });
            limit.ifPresent(reachedLimit -> {
                if (refusal == Refusal.LIMIT_REACHED) {
                    details.put("limit", reachedLimit.name());
                    details.put("max", Long.toString(reachedLimit.max()));
                } else {
                    details.put(reachedLimit.name(), Long.toString(reachedLimit.max()));
                }
            });
            possibleFrom.ifPresent(moment -> details.put("possible_from_time", Times.format(moment)));
            item.ifPresent(number -> details.put("item", Integer.toString(number)));
            return details;
        }
    }
}
