package dlsms.core.model.command;

import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.UserId;
import dlsms.core.model.value.WaitlistId;
import java.time.Instant;
import java.util.List;

/** A command about the retention of names, that is, how long the cluster stores who sat where. */
public sealed interface NameRetentionCommand extends LibraryCommand.FeatureCommand {

    /**
     * Sets {@code keep_names_days}.
     *
     * @param days the retention period; 0 means forever
     */
    record KeepNames(int days) implements NameRetentionCommand, LibraryCommand.StaffOrOperatorOnly {}

    /**
     * Adds old reservations to the anonymous totals, then deletes these reservations and other old personal data. The
     * leader selects the records beforehand, because the main loop can't read the whole history. The rules skip records
     * that are not old enough.
     *
     * @param before the cutoff: older data is dropped from the log and the outbox
     * @param users the accounts that still hold expired data
     * @param waits all waiting times up to the cutoff that are not yet in the totals. The list must be complete,
     *     because only the outbox records waiting times
     */
    record DropNames(
            Instant before,
            List<ReservationId> reservations,
            List<WaitlistId> waitlist,
            List<UserId> users,
            List<Wait> waits)
            implements NameRetentionCommand, LibraryCommand.StaffOnly {

        public DropNames {
            reservations = List.copyOf(reservations);
            waitlist = List.copyOf(waitlist);
            users = List.copyOf(users);
            waits = List.copyOf(waits);
        }
    }

    /** The time that a user spent on the waitlist until a seat was offered. Only the outbox records this. */
    record Wait(SeatId seat, Instant notifiedAt, int minutes) {}
}
