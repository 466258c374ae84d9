package dlsms.core.seat.command;

import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.UserId;
import dlsms.core.seat.value.WaitlistId;
import java.time.Instant;
import java.util.List;

/** A command about how long the cluster knows who sat where. */
public sealed interface NamesCommand extends SeatCommand.SinceTwo {

    /** Sets {@code keep_names_days}. @param days 0 means for ever */
    record KeepNames(int days) implements NamesCommand, SeatCommand.ForOperators {}

    /**
     * Adds old reservations to the totals, and deletes them and other old facts about people. The leader searches for
     * them, because the main loop can't read the whole history. The rules leave out whatever is not old enough.
     *
     * @param before log and outbox drop what is older. {@code waits} has all waits up to then that aren't counted yet
     * @param users accounts that remember something old
     */
    record DropNames(
            Instant before,
            List<ReservationId> reservations,
            List<WaitlistId> waitlist,
            List<UserId> users,
            List<Wait> waits)
            implements NamesCommand, SeatCommand.ForStaff {

        public DropNames {
            reservations = List.copyOf(reservations);
            waitlist = List.copyOf(waitlist);
            users = List.copyOf(users);
            waits = List.copyOf(waits);
        }
    }

    /** Somebody was told of a free seat after waiting for so many minutes. Only the outbox knows that. */
    record Wait(SeatId seat, Instant told, int minutes) {}
}
