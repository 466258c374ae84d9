package dlsms.core.rules;

import dlsms.core.model.Actor;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.LibraryState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Generates random commands for property tests from any state, such as that of a simulated cluster. */
public interface CommandGenerator {

    /**
     * A random command.
     *
     * @param delay the time that must pass before the command is applied
     */
    record GeneratedCommand(Duration delay, Actor actor, LibraryCommand command) {}

    /** Returns the commands that staff must apply to an empty state first, in this order. */
    List<LibraryCommand> setup();

    /** Returns the next random command, which the rules may refuse. */
    GeneratedCommand next(LibraryState state, Instant now);
}
