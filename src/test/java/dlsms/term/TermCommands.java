package dlsms.term;

import dlsms.core.model.Actor;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Level;
import dlsms.core.rules.CommandGenerator;
import dlsms.term.judge.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** Replays the commands of a short term, as a workload of the simulated cluster. */
public final class TermCommands implements CommandGenerator {

    private static final int DAYS = 5;

    private final List<LibraryCommand> setup = new ArrayList<>(List.of(new LibraryCommand.RaiseLevel(Level.NEWEST, 0)));
    private final Deque<Step> steps = new ArrayDeque<>();

    public TermCommands(long seed) {
        SimulatedTerm term = new SimulatedTerm(TermSpec.of(seed, Level.NEWEST, DAYS), steps::add).run();
        while (steps.element().time().isBefore(term.layout.start)) {
            setup.add(steps.remove().command());
        }
        // A simulated cluster gets through only a few hundred commands, which should not be spent on refusals.
        steps.removeIf(step -> step.events().isEmpty() || step.command() instanceof LibraryCommand.Tick);
    }

    @Override
    public List<LibraryCommand> setup() {
        return setup;
    }

    @Override
    public GeneratedCommand next(LibraryState state, Instant now) {
        if (steps.isEmpty()) {
            return new GeneratedCommand(Duration.ofHours(1), Actor.SYSTEM, new LibraryCommand.Tick());
        }
        Step step = steps.remove();
        return new GeneratedCommand(
                now.isBefore(step.time()) ? Duration.between(now, step.time()) : Duration.ZERO,
                step.actor(),
                step.command());
    }
}
