package dlsms.term;

import dlsms.core.model.Actor;
import dlsms.core.model.command.CredentialCommand;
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
import java.util.concurrent.atomic.AtomicReference;

/** Replays the commands of a short term, as a workload of the simulated cluster. */
public final class TermCommands implements CommandGenerator {

    private static final int DAYS = 5;

    private final List<LibraryCommand> setup = new ArrayList<>(List.of(new LibraryCommand.RaiseLevel(Level.NEWEST, 0)));
    private final Deque<Step> steps = new ArrayDeque<>();

    /** A command as it would stand in the log. */
    public record Logged(Instant time, Actor actor, LibraryCommand command, boolean endsOutage) {}

    public TermCommands(long seed) {
        SimulatedTerm term = new SimulatedTerm(TermSpec.of(seed, Level.NEWEST, DAYS), steps::add).run();
        while (steps.element().time().isBefore(term.layout.start)) {
            setup.add(steps.remove().command());
        }
        // A simulated cluster gets through only a few hundred commands, which should not be spent on refusals.
        // NoteKeyUse has no events even if it is accepted.
        steps.removeIf(step -> step.events().isEmpty() && !(step.command() instanceof CredentialCommand.NoteKeyUse)
                || step.command() instanceof LibraryCommand.Tick);
    }

    /** Runs a term, and returns all its commands, including ticks and refused ones. */
    public static List<Logged> logOf(TermSpec spec) {
        List<Logged> log = new ArrayList<>();
        var state = new AtomicReference<LibraryState>();
        var term = new SimulatedTerm(
                spec,
                step -> log.add(new Logged(
                        step.time(),
                        step.actor(),
                        step.command(),
                        step.time().equals(state.get().outageEnd()))));
        state.set(term.service.state());
        term.run();
        return log;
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
