package dlsms.core.rules;

import dlsms.core.seat.Actor;
import dlsms.core.seat.Policy;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.Behaviour;
import dlsms.core.seat.value.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Tuple;

/** Generates an endless sequence of the {@link Step}s of {@link SeatProperties} from a seed. */
public final class StepGenerator implements CommandGenerator {

    public static final Policy POLICY = Limits.forProperties();

    private static final int STEPS_MAX = 300;
    private static final int JQWIK_SIZE = 1_000;
    private static final int STEPS_PER_IMPORT = 15;
    private static final Arbitrary<List<Step>> LISTS =
            Arbitraries.frequencyOf(Tuple.of(1, Step.lists(STEPS_MAX)), Tuple.of(2, NewerSteps.lists(STEPS_MAX)));

    private final Random dice;
    private final Random importDice; // separate, so that imports don't change the steps of a seed
    private final Level firstLevel;
    private final Deque<Step> steps = new ArrayDeque<>();

    public StepGenerator(long seed) {
        dice = new Random(seed);
        importDice = new Random(~seed);
        firstLevel = dice.nextBoolean() ? Level.NEWEST : Level.values()[dice.nextInt(1, Level.values().length)];
    }

    @Override
    public List<SeatCommand> setup() {
        return Stream.concat(Stream.of(new SeatCommand.RaiseLevel(firstLevel, 0)), SeatChecks.setup().stream())
                .toList();
    }

    @Override
    public Drawn next(SeatState state, Instant now) {
        while (steps.isEmpty()) {
            steps.addAll(draw(dice));
        }
        if (state.has(Behaviour.FULL_RESERVATION_IMPORTS) && importDice.nextInt(STEPS_PER_IMPORT) == 0) {
            return new Drawn(Duration.ZERO, Actor.SYSTEM, RandomImports.next(steps.peek(), state, now, importDice));
        }
        Step step = steps.poll();
        return new Drawn(step.pauses(), step.asks(), step.command(now.plus(step.pauses()), state.lastIds()));
    }

    // Draws one step list. Only {@code sample()} works both inside and outside a property, but it takes no seed, so the
    // generator is wrapped. Synchronized because jqwik's caches are not thread-safe.
    private static synchronized List<Step> draw(Random dice) {
        return Arbitraries.fromGenerator(unseeded -> LISTS.generator(JQWIK_SIZE).next(dice))
                .sample();
    }
}
