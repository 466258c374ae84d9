package dlsms.core.seat.command;

import dlsms.core.seat.SeatWish;
import java.time.DayOfWeek;
import java.util.List;

/** A command of the daily draw. */
public sealed interface DrawCommand extends SeatCommand.OfFeature {

    /**
     * Enters the draw for the day of the wish, replacing the user's earlier entry for that day.
     *
     * @param weekdays the days on which the entry repeats
     */
    record EnterDraw(SeatWish wish, List<DayOfWeek> weekdays) implements DrawCommand {

        public EnterDraw {
            weekdays = weekdays.stream().distinct().sorted().toList();
        }
    }

    /** Withdraws an entry. */
    record LeaveDraw(int entry) implements DrawCommand {}

    /**
     * Serves the next entries of a draw that is due.
     *
     * @param seed a random number from the leader, which determines the order
     */
    record ServeDraw(long seed) implements DrawCommand, ForStaff {}
}
