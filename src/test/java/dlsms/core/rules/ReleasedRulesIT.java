package dlsms.core.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dlsms.core.codec.CommandCodec;
import dlsms.core.codec.Request;
import dlsms.core.model.Actor;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Outcome;
import dlsms.core.model.Policy;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Level;
import dlsms.core.rules.context.Decision;
import dlsms.process.ReleasedVersion;
import dlsms.term.TermCommands;
import dlsms.term.TermSpec;
import dlsms.tier.Tier;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.lifecycle.AfterContainer;

/**
 * Checks that the previous release and the current code give the same outcomes, events and state hashes at that
 * release's level. Otherwise their nodes would disagree during an upgrade. A failure means that a rule was changed
 * without a {@code Behaviour}.
 */
@Tier.All
class ReleasedRulesIT {

    private static final int STEPS_MAX = 300;
    private static final int TERM_DAYS = 7;
    private static final Level LEVEL = Level.of(ReleasedVersion.PREVIOUS.level).orElseThrow();
    private static final AtomicLong COMPARED_COMMANDS = new AtomicLong();

    private static ClassLoader release;

    @AfterContainer
    static void printCount() {
        System.out.println(COMPARED_COMMANDS.getAndSet(0) + " commands were compared with the previous release");
    }

    @Provide
    Arbitrary<List<Step>> steps() {
        return Arbitraries.oneOf(Step.lists(STEPS_MAX), EpisodeGenerator.lists(STEPS_MAX));
    }

    @Property(tries = 200)
    void stepsAreDecidedTheSame(@ForAll("steps") List<Step> steps) {
        compare(steps, rules -> rules::decide);
    }

    /** This generator also imports reservations, and changes settings with a precondition. */
    @Property(tries = 20)
    void stepsWithImportsAreDecidedTheSame(@ForAll long seed) {
        compare(StepGenerator.POLICY, new StepGenerator(seed));
    }

    @Property(tries = 12)
    void dailyDrawsAreDecidedTheSame(@ForAll long seed) {
        compare(LendingSimulation.POLICY, new DailyDrawGenerator(new Random(seed)));
    }

    @Property(tries = 12)
    void loansAreDecidedTheSame(@ForAll long seed) {
        var walk = new LendingSimulation(seed);
        for (int step = 0; step < STEPS_MAX; step++) {
            walk.step();
        }
        var both = new Comparison(LendingSimulation.POLICY, rules -> rules::decide);
        for (Library.RecordedCommand each : walk.fixture.library.commands) {
            both.does(Duration.between(both.library.now(), each.time()), each.actor(), each.command());
        }
        assertThat(both.library.state.loans().places()).isNotEmpty();
    }

    /** A term uses the rules and commands that random steps lack, such as turnovers and standing offers. */
    @Property(tries = 6, shrinking = ShrinkingMode.OFF)
    void termsAreDecidedTheSame(@ForAll long seed) {
        var both = new Comparison(Policy.DEFAULT, rules -> rules::decide);
        for (TermCommands.Logged each : TermCommands.logOf(TermSpec.of(seed, LEVEL, TERM_DAYS))) {
            if (each.endsOutage()) {
                both.outage(Duration.between(both.library.now(), each.time()));
            }
            both.does(Duration.between(both.library.now(), each.time()), each.actor(), each.command());
        }
        assertThat(both.library.reservations()).isNotEmpty();
    }

    @Example
    void differentOutcomeIsDetected() {
        assertDetects(
                "outcome of",
                rules -> (state, actor, now, command) -> new Decision(
                        new Outcome.Done(),
                        rules.decide(state, actor, now, command).events()));
    }

    @Example
    void differentEventsAreDetected() {
        assertDetects(
                "events of",
                rules -> (state, actor, now, command) ->
                        Decision.of(rules.decide(state, actor, now, command).outcome()));
    }

    @Example
    void differentStateIsDetected() {
        assertDetects("state after", rules -> (state, actor, now, command) -> {
            state.apply(new LibraryEvent.RetentionSet(0, 7));
            return rules.decide(state, actor, now, command);
        });
    }

    private static void assertDetects(String difference, Function<LibraryRules, Library.Rules> defect) {
        var both = new Comparison(Policy.DEFAULT, defect);

        assertThatThrownBy(() -> both.does(Duration.ZERO, Library.STAFF, new LibraryCommand.Operation("noop", "desk")))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining(difference);
    }

    /** Injected fault: extensions are decided as if staff had asked. */
    @Example
    void randomStepsFindAChangedRule() {
        Function<LibraryRules, Library.Rules> defect = rules -> (state, actor, now, command) ->
                rules.decide(state, command instanceof LibraryCommand.ChangeEnd ? Library.STAFF : actor, now, command);

        assertThatThrownBy(() -> steps().sampleStream().limit(200).forEach(steps -> compare(steps, defect)))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("ChangeEnd");
    }

    private static void compare(List<Step> steps, Function<LibraryRules, Library.Rules> defect) {
        var both = new Comparison(Limits.forProperties(), defect);
        RuleInvariants.setup().forEach(command -> both.does(Duration.ZERO, Library.STAFF, command));
        for (Step step : steps) {
            LibraryCommand command = step.command(both.library.now().plus(step.delay()), both.library.state.lastIds());
            if (step.kind() == Step.Kind.OUTAGE) {
                both.outage(step.delay());
                both.does(Duration.ZERO, step.toActor(), command);
            } else {
                both.does(step.delay(), step.toActor(), command);
            }
        }
    }

    private static void compare(Policy policy, CommandGenerator generator) {
        var both = new Comparison(policy, rules -> rules::decide);
        generator.setup().forEach(command -> both.does(Duration.ZERO, Library.STAFF, command));
        for (int step = 0; step < STEPS_MAX; step++) {
            CommandGenerator.GeneratedCommand next = generator.next(both.library.state, both.library.now());
            both.does(next.delay(), next.actor(), next.command());
        }
        assertThat(both.library.state.seats()).isNotEmpty();
    }

    private static synchronized ClassLoader release() {
        if (release == null) {
            release = RulesOfRelease.load(ReleasedVersion.PREVIOUS.home());
        }
        return release;
    }

    /** A library of each version. Both get the same commands, and stay at the release's level. */
    private static final class Comparison {

        final Library library;
        private final RulesOfRelease current;
        private final RulesOfRelease released;

        Comparison(Policy policy, Function<LibraryRules, Library.Rules> defect) {
            library = new Library(policy, LEVEL, defect);
            current = new RulesOfRelease(library);
            released = RulesOfRelease.in(release(), policy, LEVEL);
        }

        void outage(Duration duration) {
            current.outage(duration);
            released.outage(duration);
        }

        void does(Duration pause, Actor actor, LibraryCommand command) {
            atReleasedLevel(command).ifPresent(known -> compare(pause, new Request("", actor, known)));
        }

        private static Optional<LibraryCommand> atReleasedLevel(LibraryCommand command) {
            if (command instanceof LibraryCommand.RaiseLevel) {
                return Optional.of(new LibraryCommand.RaiseLevel(LEVEL, 0));
            }
            return LEVEL.supports(command.requiredLevel()) ? Optional.of(command) : Optional.empty();
        }

        private void compare(Duration pause, Request request) {
            byte[] command = CommandCodec.encode(request);
            RulesOfRelease.Answer actual = current.does(pause, command);
            RulesOfRelease.Answer expected = released.does(pause, command);
            assertThat(actual.outcome()).as("outcome of %s", request).isEqualTo(expected.outcome());
            assertThat(actual.events()).as("events of %s", request).isEqualTo(expected.events());
            assertThat(actual.stateHash()).as("state after %s", request).isEqualTo(expected.stateHash());
            COMPARED_COMMANDS.incrementAndGet();
        }
    }
}
