package dlsms.core.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.codec.CommandCodec;
import dlsms.core.codec.Request;
import dlsms.core.model.BookingRule;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Scope;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.value.Assignment;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.context.Decision;
import dlsms.process.ReleasedVersion;
import dlsms.tier.Tier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/**
 * Checks that each released version and the current code make the same decisions at that release's level. Otherwise
 * their nodes would disagree during an upgrade. A failure means that a rule was changed without a new {@link Level}.
 *
 * <p>The newest release is compared at every released level, so that {@code bin/check --all} needs only its build.
 */
@Tier.All
class ReleasedRulesIT {

    private static final int STEPS_MAX = 300;
    private static final Level NEWEST_RELEASED = levelOf(ReleasedVersion.NEWEST);
    private static final Map<ReleasedVersion, ClassLoader> RELEASED = new EnumMap<>(ReleasedVersion.class);

    @Provide
    Arbitrary<List<Step>> steps() {
        return Step.lists(STEPS_MAX);
    }

    @Provide
    Arbitrary<List<Step>> newerSteps() {
        return Arbitraries.oneOf(steps(), EpisodeGenerator.lists(STEPS_MAX));
    }

    @Provide
    Arbitrary<Level> levelsFromTwo() {
        return Arbitraries.of(Stream.of(Level.values())
                .limit(NEWEST_RELEASED.number() + 1)
                .skip(Level.TWO.number())
                .toList());
    }

    @Property(tries = 30)
    void newestReleaseMakesTheSameDecisionsAtLevelsZeroAndOne(
            @ForAll("steps") List<Step> steps, @ForAll boolean isRaised) {
        decideTheSame(ReleasedVersion.NEWEST, isRaised ? Level.ONE : Level.ZERO, steps, rules -> rules::decide);
    }

    @Property(tries = 120)
    void newestReleaseMakesTheSameDecisionsAtLaterLevels(
            @ForAll("newerSteps") List<Step> steps, @ForAll("levelsFromTwo") Level level) {
        decideTheSame(ReleasedVersion.NEWEST, level, steps, rules -> rules::decide);
    }

    @Property(tries = 12)
    void newestReleaseMakesTheSameLoanDecisions(@ForAll long seed, @ForAll("levelsFromTwo") Level level) {
        lendTheSame(ReleasedVersion.NEWEST, level, seed);
    }

    @Property(tries = 6)
    void newestReleaseMakesTheSameDailyDraws(@ForAll long seed) {
        drawTheSame(ReleasedVersion.NEWEST, seed);
    }

    /** The generator also imports reservations, and raises the level of a library that has records. */
    @Property(tries = 10)
    void newestReleaseMakesTheSameDecisionsWhileTheLevelRises(@ForAll long seed) {
        raiseTheSame(ReleasedVersion.NEWEST, seed);
    }

    @Tier.Release
    @Property(tries = 200)
    void firstReleaseMakesTheSameDecisions(@ForAll("steps") List<Step> steps) {
        decideTheSame(ReleasedVersion.FIRST, Level.ZERO, steps, rules -> rules::decide);
    }

    @Tier.Release
    @Property(tries = 200)
    void secondReleaseMakesTheSameDecisions(@ForAll("steps") List<Step> steps) {
        decideTheSame(ReleasedVersion.SECOND, Level.ONE, steps, rules -> rules::decide);
    }

    @Tier.Release
    @Property(tries = 200)
    void thirdReleaseMakesTheSameDecisions(@ForAll("newerSteps") List<Step> steps) {
        decideTheSame(ReleasedVersion.THIRD, Level.TWO, steps, rules -> rules::decide);
    }

    @Tier.Release
    @Property(tries = 60)
    void thirdReleaseMakesTheSameLoanDecisions(@ForAll long seed) {
        lendTheSame(ReleasedVersion.THIRD, Level.TWO, seed);
    }

    @Tier.Release
    @Property(tries = 200)
    void fourthReleaseMakesTheSameDecisions(@ForAll("newerSteps") List<Step> steps) {
        decideTheSame(ReleasedVersion.FOURTH, Level.THREE, steps, rules -> rules::decide);
    }

    @Tier.Release
    @Property(tries = 12)
    void fourthReleaseMakesTheSameLoansDrawsAndLevelChanges(@ForAll long seed) {
        compareLoansDrawsAndLevelChanges(ReleasedVersion.FOURTH, seed);
    }

    @Tier.Release
    @Property(tries = 200)
    void fifthReleaseMakesTheSameDecisions(@ForAll("newerSteps") List<Step> steps) {
        decideTheSame(ReleasedVersion.FIFTH, Level.FOUR, steps, rules -> rules::decide);
    }

    @Tier.Release
    @Property(tries = 12)
    void fifthReleaseMakesTheSameLoansDrawsAndLevelChanges(@ForAll long seed) {
        compareLoansDrawsAndLevelChanges(ReleasedVersion.FIFTH, seed);
    }

    @Tier.Release
    @Property(tries = 200)
    void sixthReleaseMakesTheSameDecisions(@ForAll("newerSteps") List<Step> steps) {
        decideTheSame(ReleasedVersion.SIXTH, Level.FIVE, steps, rules -> rules::decide);
    }

    @Tier.Release
    @Property(tries = 12)
    void sixthReleaseMakesTheSameLoansDrawsAndLevelChanges(@ForAll long seed) {
        compareLoansDrawsAndLevelChanges(ReleasedVersion.SIXTH, seed);
    }

    /** Erased accounts stop counting towards the user limit only from level 2. */
    @Example
    void erasedAccountsCountTowardsTheUserLimitAtLevelOne() {
        var steps = new ArrayList<>(List.of(new Step(Step.Kind.ERASE_USER, 0, 0, 1, 1, 0, 1)));
        for (int user = 4; user <= 8; user++) {
            steps.add(new Step(Step.Kind.REGISTER, 300, 0, user, 1, 0, 1));
            steps.add(new Step(Step.Kind.REVIEW_ACCOUNTS, 0, 0, 1, 1, 0, 1));
            steps.add(new Step(Step.Kind.TICK, 0, 0, 1, 1, 0, 1));
        }
        decideTheSame(ReleasedVersion.NEWEST, Level.ONE, steps, rules -> rules::decide);
    }

    /** The command was admitted before the promotion, so the log still has its actor as a student. */
    @Example
    void promotedBranchStaffKeepTheirBranchAtLevelTwo() {
        var library = new Library(Limits.forProperties(), Level.ZERO);
        var today = new RulesOfRelease(library);
        RulesOfRelease then = RulesOfRelease.in(load(ReleasedVersion.NEWEST));
        var commands = new ArrayList<>(opening(Level.TWO));
        commands.add(new LibraryCommand.ChangeUser(
                new UserId(2), UserChange.NONE.withAssignment(Optional.of(Assignment.managerOf(List.of("Main"))))));
        commands.add(new LibraryCommand.ChangeUser(new UserId(2), UserChange.NONE.role(Optional.of(Role.STAFF))));
        commands.forEach(each -> decideTheSame(today, then, Duration.ZERO, new Request("", Library.STAFF, each)));

        var hour = new Slot(library.now(), library.now().plus(Duration.ofHours(1)));
        var forAnother = new LibraryCommand.Reserve(new UserId(1), new SeatId(1), hour, false);
        decideTheSame(today, then, Duration.ZERO, new Request("", Library.student(2), forAnother));
        assertThat(library.state.liveReservationCount()).isEqualTo(1);
    }

    /** Injected fault: waiting users are never notified. */
    @Example
    void comparisonWithTheNewestReleaseDetectsARuleChangeWithoutANewLevel() {
        assertDetectsRuleChange(ReleasedVersion.NEWEST);
    }

    @Tier.Release
    @Example
    void comparisonWithEachReleaseDetectsARuleChangeWithoutANewLevel() {
        Stream.of(ReleasedVersion.values()).forEach(this::assertDetectsRuleChange);
    }

    private void assertDetectsRuleChange(ReleasedVersion version) {
        assertThat(steps().sampleStream().limit(200).anyMatch(steps -> {
                    try {
                        decideTheSame(version, levelOf(version), steps, ReleasedRulesIT::withoutNotices);
                        return false;
                    } catch (AssertionError found) {
                        return true;
                    }
                }))
                .as("%s", version)
                .isTrue();
    }

    private static Library.Rules withoutNotices(LibraryRules rules) {
        return (state, actor, now, command) -> {
            Decision right = rules.decide(state, actor, now, command);
            return new Decision(
                    right.outcome(),
                    right.events().stream()
                            .filter(event -> !(event instanceof LibraryEvent.WaiterNotified))
                            .toList());
        };
    }

    private static void decideTheSame(
            ReleasedVersion version, Level level, List<Step> steps, Function<LibraryRules, Library.Rules> defect) {
        var library = new Library(Limits.forProperties(), Level.ZERO, defect);
        var today = new RulesOfRelease(library);
        RulesOfRelease then = RulesOfRelease.in(load(version));
        for (LibraryCommand command : opening(level)) {
            decideTheSame(today, then, Duration.ZERO, new Request("", Library.STAFF, command));
        }
        for (Step step : steps) {
            LibraryCommand command = step.command(library.now().plus(step.delay()), library.state.lastIds());
            boolean isOutage = step.kind() == Step.Kind.OUTAGE && version.level >= 3;
            if (isOutage) {
                today.outage(step.delay());
                then.outage(step.delay());
            }
            Duration pause = isOutage ? Duration.ZERO : step.delay();
            knownAt(level, command)
                    .ifPresent(known -> decideTheSame(today, then, pause, new Request("", step.toActor(), known)));
        }
        if (version.level >= 2) {
            assertThat(today.encodedEvents()).containsExactlyElementsOf(then.encodedEvents());
        }
    }

    private static void compareLoansDrawsAndLevelChanges(ReleasedVersion version, long seed) {
        lendTheSame(version, levelOf(version), seed);
        drawTheSame(version, seed);
        raiseTheSame(version, seed);
    }

    private static void lendTheSame(ReleasedVersion version, Level level, long seed) {
        var walk = new LendingSimulation(seed);
        for (int step = 0; step < STEPS_MAX; step++) {
            walk.step();
        }
        var library = new Library(LendingSimulation.POLICY, Level.ZERO);
        var today = new RulesOfRelease(library);
        RulesOfRelease then = RulesOfRelease.forLendingIn(load(version));
        for (Library.RecordedCommand asked : walk.fixture.library.commands) {
            Duration pause = Duration.between(library.now(), asked.time());
            knownAt(level, asked.command())
                    .ifPresent(command -> decideTheSame(today, then, pause, new Request("", asked.actor(), command)));
        }
        assertThat(library.state.level()).isEqualTo(level);
        assertThat(library.state.loans().places()).isNotEmpty();
        assertThat(today.encodedEvents()).containsExactlyElementsOf(then.encodedEvents());
    }

    private static void drawTheSame(ReleasedVersion version, long seed) {
        var library = new Library(LendingSimulation.POLICY, Level.ZERO);
        var generator = new DailyDrawGenerator(new Random(seed));
        walkTheSame(levelOf(version), library, RulesOfRelease.forLendingIn(load(version)), generator);
    }

    private static void raiseTheSame(ReleasedVersion version, long seed) {
        var library = new Library(StepGenerator.POLICY, Level.ZERO);
        walkTheSame(levelOf(version), library, RulesOfRelease.in(load(version)), new StepGenerator(seed));
    }

    /** Gives a generator's commands to the library and to a release. */
    private static void walkTheSame(Level released, Library library, RulesOfRelease then, CommandGenerator generator) {
        var today = new RulesOfRelease(library);
        for (LibraryCommand command : generator.setup()) {
            knownUpTo(released, library, command)
                    .ifPresent(
                            known -> decideTheSame(today, then, Duration.ZERO, new Request("", Library.STAFF, known)));
        }
        for (int step = 0; step < STEPS_MAX; step++) {
            CommandGenerator.GeneratedCommand next = generator.next(library.state, library.now());
            knownUpTo(released, library, next.command())
                    .ifPresent(known -> decideTheSame(today, then, next.delay(), new Request("", next.actor(), known)));
        }
        assertThat(library.state.seats()).isNotEmpty();
        assertThat(today.encodedEvents()).containsExactlyElementsOf(then.encodedEvents());
    }

    /** Returns the command if it can appear in the library's log. The level rises only as far as it is released. */
    private static Optional<LibraryCommand> knownUpTo(Level released, Library library, LibraryCommand command) {
        return knownAt(
                command instanceof LibraryCommand.RaiseLevel raise
                        ? Collections.min(List.of(raise.level(), released))
                        : library.state.level(),
                command);
    }

    /** Returns the command if it can appear in the log of a cluster at the given level. */
    private static Optional<LibraryCommand> knownAt(Level level, LibraryCommand command) {
        if (command instanceof LibraryCommand.RaiseLevel) {
            return level == Level.ZERO ? Optional.empty() : Optional.of(new LibraryCommand.RaiseLevel(level, 0));
        }
        return command.requiredLevel().compareTo(level) <= 0 ? Optional.of(command) : Optional.empty();
    }

    private static void decideTheSame(RulesOfRelease today, RulesOfRelease then, Duration pause, Request request) {
        byte[] command = CommandCodec.encode(request);
        RulesOfRelease.Answer here = today.does(pause, command);
        RulesOfRelease.Answer there = then.does(pause, command);
        if (!Arrays.equals(here.outcome(), there.outcome())) { // they may differ in fields that the release ignores
            assertThat(then.read(here.outcome())).as("%s", request).isEqualTo(then.read(there.outcome()));
        }
        assertThat(here.stateHash()).as("state after %s", request).isEqualTo(there.stateHash());
    }

    private static ClassLoader load(ReleasedVersion version) {
        return RELEASED.computeIfAbsent(version, missing -> RulesOfRelease.load(missing.home()));
    }

    private static Level levelOf(ReleasedVersion version) {
        return Level.of(version.level).orElseThrow();
    }

    private static List<LibraryCommand> opening(Level level) {
        var commands = new ArrayList<LibraryCommand>();
        if (level != Level.ZERO) {
            commands.add(new LibraryCommand.RaiseLevel(level, 0));
            commands.add(new LibraryCommand.SetBookingRules(
                    Scope.ALL, new TreeMap<>(Map.of(BookingRule.AWAY_MINUTES, 20, BookingRule.OFFER_MINUTES, 15))));
        }
        for (int number = 1; number <= 3; number++) {
            commands.add(new LibraryCommand.Register("S" + number, "Student " + number, "hash", Role.STUDENT));
            commands.add(new LibraryCommand.AddSeat("Main", "Silent", number < 3, number == 1, number == 3));
        }
        return commands;
    }
}
