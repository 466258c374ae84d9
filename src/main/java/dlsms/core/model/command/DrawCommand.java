package dlsms.core.model.command;

import dlsms.core.model.SeatCriteria;
import java.time.DayOfWeek;
import java.util.List;

/** A command of the daily draw. */
public sealed interface DrawCommand extends LibraryCommand.FeatureCommand {

    /**
     * Enters the draw for the requested day, replacing the user's earlier entry for that day.
     *
     * @param weekdays the days on which the entry repeats
     */
    record EnterDraw(SeatCriteria criteria, List<DayOfWeek> weekdays) implements DrawCommand {

        public EnterDraw {
            weekdays = weekdays.stream().distinct().sorted().toList();
        }
    }

    /** Withdraws an entry. */
    record LeaveDraw(int entry) implements DrawCommand {}

    /**
     * Processes the next entries of a draw that is due.
     *
     * @param seed a random number from the leader, which determines the order
     */
    record ServeDraw(long seed) implements DrawCommand, StaffOnly {}
}
