package dlsms.term;

import dlsms.core.rules.CommandGenerator;
import dlsms.core.seat.Actor;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.Level;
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

    private final List<SeatCommand> setup = new ArrayList<>(List.of(new SeatCommand.RaiseLevel(Level.NEWEST, 0)));
    private final Deque<Step> steps = new ArrayDeque<>();

    public TermCommands(long seed) {
        SimulatedTerm term = new SimulatedTerm(TermSpec.of(seed, Level.NEWEST, DAYS), steps::add).run();
        while (steps.element().time().isBefore(term.layout.begin)) {
            setup.add(steps.remove().command());
        }
        // A simulated cluster gets through only a few hundred commands, which should not be spent on refusals.
        steps.removeIf(step -> step.events().isEmpty() || step.command() instanceof SeatCommand.Tick);
    }

    @Override
    public List<SeatCommand> setup() {
        return setup;
    }

    @Override
    public Drawn next(SeatState state, Instant now) {
        if (steps.isEmpty()) {
            return new Drawn(Duration.ofHours(1), Actor.SYSTEM, new SeatCommand.Tick());
        }
        Step step = steps.remove();
        return new Drawn(
                now.isBefore(step.time()) ? Duration.between(now, step.time()) : Duration.ZERO,
                step.actor(),
                step.command());
    }
}
