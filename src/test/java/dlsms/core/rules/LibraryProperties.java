package dlsms.core.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Offer;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.ReservationDetails;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.rules.administration.ReimportProperties;
import dlsms.core.rules.administration.ReportErasureProperties;
import dlsms.core.rules.context.Decision;
import dlsms.core.rules.draw.DailyDrawProperties;
import dlsms.core.rules.loans.LendingProperties;
import dlsms.tier.Tier;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Checks the invariants of the rules under random commands, and that the checks detect injected faults. */
class LibraryProperties {

    private static final int STEPS_MAX = 300;

    /** Searches end at their first hit. The rarest injected fault shows in about one sample of 200. */
    private static final int SAMPLES_MAX = 50_000;

    /**
     * Most lists begin by raising the level to the newest. A quarter start at the oldest and are upgraded at random.
     */
    @Provide
    Arbitrary<List<Step>> steps() {
        return Arbitraries.oneOf(
                Arbitraries.oneOf(Step.lists(STEPS_MAX).map(Step::atNewestLevel), Step.lists(STEPS_MAX)),
                EpisodeGenerator.lists(STEPS_MAX));
    }

    @Property(tries = 100)
    void noSeatIsHeldTwice(@ForAll("steps") List<Step> steps) {
        RuleInvariants.noSeatIsHeldTwice(steps, rules -> rules::decide);
    }

    @Property(tries = 100)
    void sameCommandsProduceTheSameState(@ForAll("steps") List<Step> steps) {
        RuleInvariants.sameCommandsProduceTheSameState(steps, rules -> rules::decide);
    }

    @Property(tries = 100)
    void restartChangesNothing(@ForAll("steps") List<Step> steps) {
        RuleInvariants.aRestartChangesNothing(steps, running -> running.restarted(Limits.forProperties()));
    }

    @Property(tries = 100)
    void evictionFromMemoryChangesNoAnswer(@ForAll("steps") List<Step> steps) {
        RuleInvariants.evictionFromMemoryChangesNoAnswer(steps, new LibraryState(Limits.evicting(1)));
    }

    @Property(tries = 100)
    void commandsAndResultsSurviveAnEncodingRoundTrip(@ForAll("steps") List<Step> steps) {
        RuleInvariants.commandsAndResultsSurviveAnEncodingRoundTrip(steps);
    }

    @Property(tries = 100)
    void tickProcessesDueWorkUpToItsLimit(@ForAll("steps") List<Step> steps) {
        RuleInvariants.tickProcessesDueWorkUpToItsLimit(steps, rules -> rules::decide);
    }

    @Property(tries = 100)
    void freedSeatIsOfferedToAWaitingUser(@ForAll("steps") List<Step> steps) {
        RuleInvariants.freedSeatIsOfferedToAWaitingUser(steps, rules -> rules::decide);
    }

    @Property(tries = 200)
    void offeredSeatCanBeTaken(@ForAll("steps") List<Step> steps) {
        RuleInvariants.offeredSeatCanBeTaken(steps, rules -> rules::decide);
    }

    /** Injected fault: whoever joins a waitlist is offered the requested period, regardless of their limits. */
    @Example
    void propertyDetectsAnOfferThatCannotBeTaken() {
        assertFound(steps -> RuleInvariants.offeredSeatCanBeTaken(steps, rules -> (state, actor, now, command) -> {
            Decision right = rules.decide(state, actor, now, command);
            if (right.outcome() instanceof Outcome.WaitlistJoined(WaitlistEntry entry)
                    && !right.events().isEmpty()
                    && entry.requestedPeriod().isPresent()) {
                SeatId seat = entry.seat().orElse(new SeatId(1));
                var offer = new Offer(seat, entry.requestedPeriod().get(), now.plusSeconds(900), Offer.Kind.HELD);
                WaitlistEntry notified = entry.withNotifiedAt(now).with(Optional.of(offer));
                return right.with(LibraryEvent.WaiterNotified.of(entry, notified, seat, ""));
            }
            return right;
        }));
    }

    /** The freed slot is further ahead than the waiting user may reserve, so a notice would be useless. */
    @Example
    void seatIsNotOfferedBeforeTheUserMayReserveIt() {
        var steps = List.of(
                new Step(Step.Kind.JOIN, 0, 0, 1, 1, 0, 6),
                new Step(Step.Kind.SET_BOOKING_RULES, 0, 0, 3, 1, 0, 1), // allows reserving at most two hours ahead
                new Step(Step.Kind.RESERVE, 0, 0, 2, 1, 36, 2),
                new Step(Step.Kind.CANCEL, 0, 0, 2, 1, 0, 0));
        Library library = RuleInvariants.library();
        steps.forEach(step -> RuleInvariants.run(library, step));

        assertThat(library.waitlist()).hasSize(1);
        assertThat(library.notifiedEntries()).isEmpty();
        RuleInvariants.freedSeatIsOfferedToAWaitingUser(steps, rules -> rules::decide);

        library.later(Duration.ofHours(1));
        library.tick();
        assertThat(library.notifiedEntries()).hasSize(1);
    }

    /** Injected fault: the event of a no-show says that the reservation had already ended, so it frees no time. */
    @Example
    void propertyDetectsAMissingWaitlistNotice() {
        assertFound(steps -> RuleInvariants.freedSeatIsOfferedToAWaitingUser(
                steps,
                RuleInvariants.changing(changed -> changed.cause() == Cause.NO_SHOW
                                && changed.record() instanceof Reservation missed
                        ? LibraryEvent.Changed.updated(Cause.NO_SHOW, missed.with(Reservation.Status.COMPLETED), missed)
                        : changed)));
    }

    /** A regression case that occurred about once in 100,000 random samples. */
    @Example
    void seatFreedByAMoveFromAnotherAreaIsOffered() {
        var otherArea = List.of(
                new Step(Step.Kind.CHANGE_SEAT, 0, 0, 1, 1, 1, 2),
                new Step(Step.Kind.JOIN, 0, 0, 3, 1, 14, 159),
                new Step(Step.Kind.SIT_DOWN, 0, 0, 1, 2, 1, 11),
                new Step(Step.Kind.MOVE, 1, 0, 1, 1, 0, 22),
                new Step(Step.Kind.CANCEL, 3, 0, 3, 2, -1, 272));
        RuleInvariants.freedSeatIsOfferedToAWaitingUser(otherArea, rules -> rules::decide);
    }

    /** The properties would prove nothing if nearly all random commands were refused for the same reason. */
    @Example
    @Tier.Release
    void randomCommandsCoverEveryOutcomeAndEvent() {
        List<String> wanted = Stream.of(Outcome.class, LibraryEvent.class)
                .flatMap(LibraryProperties::permitted)
                .toList();
        var seen = new TreeSet<>(List.of("ClusterInitialized")); // No command in this test initializes a cluster.
        var causes = EnumSet.copyOf(LendingProperties.CAUSES);
        causes.addAll(DailyDrawProperties.CAUSES);
        causes.addAll(ReimportProperties.CAUSES);
        causes.addAll(ReportErasureProperties.CAUSES);
        causes.addAll(EnumSet.range(Cause.SEAT_REPORTED, Cause.PICTURE_SET)); // TermTest covers these
        causes.add(Cause.ACCESS_KEYS_ADOPTED); // and this one
        // RequestNoticesTest and WaitlistTimersTest cover these.
        causes.addAll(EnumSet.range(Cause.WAIT_SEAT_CLOSED, Cause.SEAT_LOAN_OVER));
        causes.add(Cause.MESSAGE_DELAYED); // DelayedMessagesTest covers this one
        causes.add(Cause.SEAT_CLEARED); // RoundRulesTest covers this one
        causes.add(Cause.REPORTED_BROKEN); // BrokenSeatMessagesTest covers this one
        // Sample until all are seen: some are so rare that a fixed number of samples would sometimes miss one.
        steps().sampleStream()
                .limit(SAMPLES_MAX)
                .takeWhile(next -> !seen.containsAll(wanted) || causes.size() < Cause.values().length)
                .forEach(steps -> {
                    Library library = RuleInvariants.libraryWith(Limits.forProperties(), rules -> rules::decide);
                    steps.forEach(step -> seen.add(name(RuleInvariants.run(library, step))));
                    library.events.forEach(event -> seen.add(name(event)));
                    library.events.forEach(
                            event -> event.recordChange().ifPresent(changed -> causes.add(changed.cause())));
                });

        assertThat(seen).containsAll(wanted);
        assertThat(causes).containsExactlyInAnyOrder(Cause.values());
    }

    /** Injected fault: a checked-in reservation no longer blocks its seat. */
    @Example
    void propertyDetectsADoubleBookedSeat() {
        assertFound(steps -> RuleInvariants.noSeatIsHeldTwice(steps, rules -> (state, actor, now, command) -> {
            Decision right = rules.decide(state, actor, now, command);
            boolean wrong = right.outcome() instanceof Outcome.Rejected rejected
                    && rejected.refusal() == Refusal.SEAT_TAKEN
                    && command instanceof LibraryCommand.Reserve reserve
                    && state.findOverlapping(reserve.seat(), reserve.slot())
                            .filter(taken -> taken.status() == Reservation.Status.CHECKED_IN)
                            .isPresent();
            return wrong ? reserved((LibraryCommand.Reserve) command, state, now) : right;
        }));
    }

    private static Decision reserved(LibraryCommand.Reserve command, LibraryState state, Instant now) {
        var reservation = new Reservation(
                new ReservationId(state.lastIds().reservation() + 1),
                command.user(),
                command.seat(),
                command.slot(),
                Reservation.Status.CONFIRMED,
                now,
                Optional.empty(),
                Optional.empty(),
                ReservationDetails.DEFAULT);
        return Decision.of(new Outcome.Reserved(reservation), LibraryEvent.Changed.added(Cause.RESERVED, reservation));
    }

    /** Injected fault: the emitted events depend on a counter that is not in the log. */
    @Example
    void propertyDetectsNondeterministicRules() {
        var tosses = new AtomicInteger();
        assertFound(steps ->
                RuleInvariants.sameCommandsProduceTheSameState(steps, rules -> (state, actor, now, command) -> {
                    Decision right = rules.decide(state, actor, now, command);
                    boolean drop = right.events().size() > 1 && tosses.incrementAndGet() % 2 == 0;
                    return drop ? new Decision(right.outcome(), right.events().subList(0, 1)) : right;
                }));
    }

    /** Injected fault: after a restart, the last assigned ids are derived from the remaining records. */
    @Example
    void propertyDetectsARestartThatLosesTheLastIds() {
        assertFound(steps -> RuleInvariants.aRestartChangesNothing(steps, running -> {
            var restarted = new Library(Limits.forProperties(), running.state.level());
            running.copyRecordsTo(restarted);
            return restarted;
        }));
    }

    /** Injected fault: a completed reservation is evicted from memory immediately. */
    @Example
    void propertyDetectsPrematureEvictionFromMemory() {
        assertFound(steps -> RuleInvariants.evictionFromMemoryChangesNoAnswer(
                steps, new LibraryState(Limits.evictingAfter(Duration.ZERO))));
    }

    /** Injected fault: ticks never complete a reservation, so it stays due. */
    @Example
    void propertyDetectsATickThatSkipsDueWork() {
        assertFound(steps ->
                RuleInvariants.tickProcessesDueWorkUpToItsLimit(steps, rules -> (state, actor, now, command) -> {
                    Decision right = rules.decide(state, actor, now, command);
                    return new Decision(
                            right.outcome(),
                            right.events().stream()
                                    .filter(event -> event.recordChange()
                                            .filter(changed -> changed.cause() == Cause.COMPLETED)
                                            .isEmpty())
                                    .toList());
                }));
    }

    private void assertFound(Consumer<List<Step>> check) {
        assertThat(steps().sampleStream().limit(SAMPLES_MAX).anyMatch(steps -> fails(check, steps)))
                .isTrue();
    }

    private static boolean fails(Consumer<List<Step>> check, List<Step> steps) {
        try {
            check.accept(steps);
            return false;
        } catch (AssertionError found) {
            return true;
        }
    }

    private static String name(Object fact) {
        return fact.getClass().getSimpleName();
    }

    private static Stream<String> permitted(Class<?> type) {
        return Stream.of(type.getPermittedSubclasses())
                .flatMap(each -> each.isSealed() ? permitted(each) : Stream.of(each.getSimpleName()));
    }
}
