package dlsms.core.seat;

import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.Times;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/** The outcome of a command, as the caller is told. */
public sealed interface Outcome {

    /** A list was imported. @param added number of new records @param changed number of records that differ now */
    record Imported(int added, int changed) implements Outcome {}

    /** There is nothing to tell. */
    record Done() implements Outcome {}

    /** The record is another one now. */
    record Changed(StateRecord record) implements Outcome {}

    /** The account is made. */
    record Registered(User user) implements Outcome {}

    /** The seat can be reserved from now on. */
    record SeatAdded(Seat seat) implements Outcome {}

    /** The seat is the user's. */
    record Reserved(Reservation reservation) implements Outcome {}

    /** All of these are the user's. */
    record ReservedSeveral(List<Reservation> reservations) implements Outcome {}

    /** The user has come. */
    record CheckedIn(Reservation reservation) implements Outcome {}

    /** The seat is given back. */
    record Cancelled(Reservation reservation) implements Outcome {}

    /** The user waits. */
    record WaitlistJoined(WaitlistEntry entry) implements Outcome {}

    /** The user waits no longer. */
    record WaitlistLeft(WaitlistEntry entry) implements Outcome {}

    /** This waiter is told. */
    record Notified(WaitlistEntry entry, String studentId, String message) implements Outcome {}

    /** There is nobody to tell. */
    record NobodyWaits() implements Outcome {}

    /** The operator's text stands in the log. @param text as recorded */
    record Executed(String text) implements Outcome {}

    /** Reservations that are over are kept for this number of days; 0: for ever. */
    record RetentionSet(int days) implements Outcome {}

    /**
     * Refused: of what was asked for nothing is done. What is over by now may have ended by it.
     *
     * @param status that is in the way, where the refusal names one
     * @param slot that is taken, where the refusal names one
     * @param limit that is reached, where the refusal names one
     * @param possibleFrom when the same would be done, where the refusal names it
     * @param item which of several that were asked for at once it speaks of, from 1
     * @param setting a text, where the refusal names one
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

        Rejected with(Refusal.Setting named) {
            return new Rejected(refusal, status, slot, limit, possibleFrom, item, Optional.of(named));
        }

        /** The same; it would be done from {@code moment} on. */
        public Rejected from(Instant moment) {
            return from(Optional.of(moment));
        }

        /** The same; empty: it doesn't say from when on it would be done. */
        public Rejected from(Optional<Instant> moment) {
            return new Rejected(refusal, status, slot, limit, moment, item, setting);
        }

        /** The same, of one of several. */
        public Rejected ofItem(int number) {
            return new Rejected(refusal, status, slot, limit, possibleFrom, Optional.of(number), setting);
        }

        /** One line for people, without a secret. */
        public String text() {
            return refusal.text().formatted(details().values().toArray());
        }

        /** The details of the refusal, for programs. */
        public SequencedMap<String, String> details() {
            var details = new LinkedHashMap<String, String>();
            setting.ifPresent(named -> details.put(named.name(), named.value()));
            status.ifPresent(found -> details.put("status", found.name()));
            slot.ifPresent(taken -> {
                details.put("start_time", Times.format(taken.start()));
                details.put("end_time", Times.format(taken.end()));
            });
            limit.ifPresent(reached -> {
                if (refusal == Refusal.LIMIT_REACHED) {
                    details.put("limit", reached.name());
                    details.put("max", Long.toString(reached.max()));
                } else {
                    details.put(reached.name(), Long.toString(reached.max()));
                }
            });
            possibleFrom.ifPresent(moment -> details.put("possible_from_time", Times.format(moment)));
            item.ifPresent(number -> details.put("item", Integer.toString(number)));
            return details;
        }
    }
}
