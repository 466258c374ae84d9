package dlsms.core.rules;

import dlsms.core.model.Actor;
import dlsms.core.model.Policy;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Level;
import dlsms.core.rules.settings.Preconditions;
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

/** Generates an endless sequence of the {@link Step}s of {@link LibraryProperties} from a seed. */
public final class StepGenerator implements CommandGenerator {

    public static final Policy POLICY = Limits.forProperties();

    private static final int STEPS_MAX = 300;
    private static final int JQWIK_SIZE = 1_000;
    private static final int STEPS_PER_IMPORT = 15;
    private static final Arbitrary<List<Step>> LISTS =
            Arbitraries.frequencyOf(Tuple.of(1, Step.lists(STEPS_MAX)), Tuple.of(2, EpisodeGenerator.lists(STEPS_MAX)));

    private final Random random;
    private final Random importRandom; // separate, so that imports don't change the steps of a seed
    private final Level firstLevel;
    private final Deque<Step> steps = new ArrayDeque<>();

    public StepGenerator(long seed) {
        random = new Random(seed);
        importRandom = new Random(~seed);
        firstLevel = random.nextBoolean() ? Level.NEWEST : Level.OLDEST;
    }

    @Override
    public List<LibraryCommand> setup() {
        return Stream.concat(Stream.of(new LibraryCommand.RaiseLevel(firstLevel, 0)), RuleInvariants.setup().stream())
                .toList();
    }

    @Override
    public GeneratedCommand next(LibraryState state, Instant now) {
        while (steps.isEmpty()) {
            steps.addAll(sampleSteps(random));
        }
        if (importRandom.nextInt(STEPS_PER_IMPORT) == 0) {
            return new GeneratedCommand(
                    Duration.ZERO, Actor.SYSTEM, RandomImports.next(steps.peek(), state, now, importRandom));
        }
        Step step = steps.poll();
        LibraryCommand command = step.command(now.plus(step.delay()), state.lastIds());
        return new GeneratedCommand(step.delay(), step.toActor(), sometimesGuarded(command, state));
    }

    /** Gives every second change of settings a precondition, which fails if another change is applied before it. */
    private LibraryCommand sometimesGuarded(LibraryCommand command, LibraryState state) {
        return command instanceof LibraryCommand.SettingsChange change && steps.size() % 2 == 0
                ? new LibraryCommand.IfUnchanged(Preconditions.currentRevision(state, change), command)
                : command;
    }

    // Draws one step list. Only {@code sample()} works both inside and outside a property, but it takes no seed, so the
    // generator is wrapped. Synchronized because jqwik's caches are not thread-safe.
    private static synchronized List<Step> sampleSteps(Random dice) {
        return Arbitraries.fromGenerator(unseeded -> LISTS.generator(JQWIK_SIZE).next(dice))
                .sample();
    }
}
