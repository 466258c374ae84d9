package dlsms.core.rules;

import dlsms.core.seat.Actor;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.state.SeatState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Draws the commands of the property tests for any state, such as that of a simulated cluster. */
public interface CommandGenerator {

    /**
     * A random command.
     *
     * @param pause the time that must pass before the command is applied
     */
    record Drawn(Duration pause, Actor actor, SeatCommand command) {}

    /** Returns the commands that staff must apply to an empty state first, in this order. */
    List<SeatCommand> setup();

    /** Draws the next command. It may be one that the rules refuse. */
    Drawn next(SeatState state, Instant now);
}
