package dlsms.core.rules;

import dlsms.core.seat.Actor;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.state.SeatState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Generates random commands for property tests from any state, such as that of a simulated cluster. */
public interface CommandGenerator {

    /**
     * A random command.
     *
     * @param pause the time that must pass before the command is applied
     */
    record Drawn(Duration pause, Actor actor, SeatCommand command) {}

    /** Returns the commands that staff must apply to an empty state first, in this order. */
    List<SeatCommand> setup();

    /** Returns the next random command, which the rules may refuse. */
    Drawn next(SeatState state, Instant now);
}
