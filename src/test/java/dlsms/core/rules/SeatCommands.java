package dlsms.core.rules;

import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.LastIds;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** Example commands for tests in other packages. */
public final class SeatCommands {

    private static final LastIds LAST_IDS = new LastIds(5, 5, 5, 5);

    private SeatCommands() {}

    /** Returns one command of each kind that users, operators or the cluster issue after initialization. */
    public static List<LibraryCommand> ofEachKind(Instant now) {
        return Stream.of(Step.Kind.values()).map(kind -> of(kind, now)).toList();
    }

    public static LibraryCommand of(Step.Kind kind, Instant now) {
        return new Step(kind, 0, 0, 1, 1, 1, 2).command(now, LAST_IDS);
    }
}
