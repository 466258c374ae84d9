package dlsms.core.rules;

import dlsms.core.rules.Step.Kind;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Tuple;

/**
 * Generates step lists for a library at the newest level. Under its strict rules, independent steps seldom interact, so
 * the lists also contain episodes: staff set the rules of one topic, a student reserves, and further steps act on that
 * reservation.
 */
public final class EpisodeGenerator {

    /** The time from the test's first morning to a morning at the end of the month, in units of five minutes. */
    private static final int DELAY_TO_END_OF_MONTH = 29 * 288;

    /** The kinds of step that the affected student usually performs, because staff are exempt from the rules. */
    private static final Set<Kind> STUDENT_KINDS = EnumSet.of(
            Kind.RESERVE,
            Kind.RESERVE_SEVERAL,
            Kind.RESERVE_HOURS,
            Kind.RESERVE_ROOM,
            Kind.RESERVE_ROOMS,
            Kind.CHECK_IN,
            Kind.CHECK_IN_WITH_PROOF,
            Kind.SIT_DOWN,
            Kind.SIT_DOWN_WITH_PROOF,
            Kind.MOVE,
            Kind.MOVE_WITH_PROOF,
            Kind.MOVE_IN_TIME,
            Kind.CHANGE_END,
            Kind.CANCEL,
            Kind.END,
            Kind.UNDO,
            Kind.ARRIVE,
            Kind.REPORT_PROBLEM,
            Kind.REPORT_EMPTY,
            Kind.CHANGE_PARTY,
            Kind.ANSWER_INVITATION);

    /** The kinds of step that, within an episode, are performed by a user other than the one who reserved. */
    private static final Set<Kind> OTHER_USER_KINDS =
            EnumSet.of(Kind.ANSWER_INVITATION, Kind.REPORT_EMPTY, Kind.JOIN, Kind.RESERVE_ROOM);

    /** The kinds of step that target the episode's seat. Other kinds target its reservation or a random seat. */
    private static final Set<Kind> SAME_SEAT_KINDS = EnumSet.of(
            Kind.ARRIVE,
            Kind.PASS_GATE,
            Kind.REPORT_EMPTY,
            Kind.JOIN,
            Kind.SEE_SCREEN,
            Kind.SUSPEND_PRESENCE,
            Kind.CHANGE_SEAT);

    private EpisodeGenerator() {}

    /** Returns step lists that first raise the level, open three rooms and make user 3 a doctoral student. */
    public static Arbitrary<List<Step>> lists(int max) {
        List<Tuple.Tuple2<Integer, Kind>> weighted = Stream.of(Kind.values())
                .filter(kind -> kind != Kind.SET_TERMS && kind != Kind.ACCEPT_TERMS)
                .map(kind -> Tuple.of(kind.weight == 0 ? 3 : kind.weight, kind))
                .toList();
        Arbitrary<List<Step>> single = steps(Arbitraries.frequency(weighted)).map(List::of);
        Arbitrary<List<Step>> episode = Arbitraries.oneOf(Stream.of(RuleSteps.Topic.values())
                .map(EpisodeGenerator::episodes)
                .toList());
        Arbitrary<List<List<Step>>> parts = Arbitraries.frequencyOf(
                        Tuple.of(8, single),
                        Tuple.of(4, episode),
                        Tuple.of(1, episodes(RuleSteps.Topic.ROOMS)),
                        Tuple.of(1, offerEpisodes()))
                .list()
                .ofMinSize(max / 10)
                .ofMaxSize(max / 4);
        return Combinators.combine(Arbitraries.of(0, 0, DELAY_TO_END_OF_MONTH), parts, expirySteps(single))
                .as((pause, drawn, last) -> {
                    var all = new ArrayList<>(List.of(new Step(Kind.RAISE_LEVEL, pause, 0, 1, 1, 0, 1)));
                    List.of(1, 2, 3).forEach(seat -> all.add(new Step(Kind.MAKE_ROOM, 0, 0, 1, seat, 0, seat)));
                    all.add(new Step(Kind.CHANGE_USER, 0, 0, 3, 1, 7, 2));
                    drawn.forEach(part -> part.forEach(step -> all.add(withActor(step))));
                    all.addAll(underTerms(drawn.getFirst(), drawn.getLast()));
                    last.forEach(step -> all.add(withActor(step)));
                    return all;
                });
    }

    /** Repeats some steps under terms of use that one user accepts, and others after a correction or a new version. */
    private static List<Step> underTerms(List<Step> some, List<Step> others) {
        Step random = some.getLast();
        var accept = new Step(Kind.ACCEPT_TERMS, 0, random.user(), random.user(), 1, 0, 1);
        var all = new ArrayList<>(List.of(new Step(Kind.SET_TERMS, 0, 0, 1, 1, 0, 1), accept));
        some.forEach(step -> all.add(withActor(step)));
        all.add(withActor(new Step(Kind.SET_TERMS, 0, random.actor(), 1, 1, random.from(), random.length())));
        all.add(accept);
        others.forEach(step -> all.add(withActor(step)));
        return all;
    }

    /** Returns steps for the end of a list that advance time by several months, so that accounts expire. */
    private static Arbitrary<List<Step>> expirySteps(Arbitrary<List<Step>> single) {
        return single.list().ofMaxSize(12).map(between -> {
            var all = new ArrayList<>(List.of(new Step(Kind.SET_UNUSED_MONTHS, 0, 0, 1, 1, 0, 1)));
            for (List<Step> some : between) {
                all.add(new Step(Kind.TICK, DELAY_TO_END_OF_MONTH, 0, 1, 1, 0, 1));
                all.addAll(some);
                all.add(new Step(Kind.REVIEW_ACCOUNTS, 0, 0, 1, 1, 0, 1));
            }
            return all;
        });
    }

    private static Arbitrary<List<Step>> episodes(RuleSteps.Topic topic) {
        Arbitrary<Integer> pauses = Arbitraries.of(0, 0, 6, 12, 24, 24, 48, 290);
        Arbitrary<List<Step>> following =
                steps(followingKinds(topic)).list().ofMinSize(4).ofMaxSize(10);
        return Combinators.combine(pauses, steps(firstKinds(topic)), following).as((pause, first, more) -> {
            var all = new ArrayList<Step>();
            all.add(new Step(Kind.TICK, pause, 0, 1, 1, 0, 0));
            int variant = first.length() + 300 * more.getFirst().length();
            Kind setting = first.from() % 3 == 0 ? Kind.SET_STRICT_RULES : Kind.SET_TOPIC_RULES;
            all.add(new Step(setting, 0, 0, first.user(), first.seat(), topic.ordinal(), variant));
            all.add(first);
            all.add(new Step(Kind.TICK, delayAfter(topic, first), 0, 1, 1, 0, 0));
            for (Step step : more) {
                Step next = followUp(first, step);
                all.add(next);
                if ((step.kind() == Kind.CANCEL || step.kind() == Kind.END) && step.length() % 3 > 0) {
                    all.add(new Step(Kind.UNDO, step.from() & 1, next.actor(), next.user(), 1, step.seat(), 0));
                }
            }
            return all;
        });
    }

    /**
     * Returns episodes in which a user waits in an area, a reservation there is cancelled, and its seat is reserved
     * again from ten minutes on. Where the rules set no time for offers, this shortens a standing offer.
     */
    private static Arbitrary<List<Step>> offerEpisodes() {
        return Combinators.combine(steps(Arbitraries.just(Kind.RESERVE)), Step.numbers(1, 3))
                .as((first, laterUser) -> {
                    int seat = 1 + first.seat() % 2; // other seat numbers join the waitlist without a branch
                    int length = 6 * (1 + first.length() % 4);
                    return List.of(
                            new Step(Kind.RESERVE, first.delayUnits(), 0, first.user(), seat, 0, length),
                            new Step(Kind.JOIN, 0, 0, first.user() % 3 + 1, seat, 2, 3),
                            new Step(Kind.CANCEL, 0, 0, first.user(), seat, 0, 0),
                            new Step(Kind.RESERVE, 0, first.actor(), laterUser, seat, 2, length));
                });
    }

    /**
     * Returns the delay after an episode's first step. Some topics need the start to be near or the seat to be
     * released.
     */
    private static int delayAfter(RuleSteps.Topic topic, Step first) {
        return switch (topic) {
            case DEADLINES -> 1;
            case NO_SHOWS -> 3 + first.from() % 2;
            case TIMES, EXTRA_TIME, LIMITS, BREAKS, ROOMS, PRESENCE -> 0;
        };
    }

    private static Arbitrary<Kind> firstKinds(RuleSteps.Topic topic) {
        return switch (topic) {
            case TIMES -> Arbitraries.of(Kind.RESERVE, Kind.RESERVE_HOURS, Kind.SIT_DOWN);
            case LIMITS, BREAKS, PRESENCE -> Arbitraries.of(Kind.RESERVE, Kind.SIT_DOWN_WITH_PROOF);
            case DEADLINES, NO_SHOWS -> Arbitraries.just(Kind.RESERVE);
            case EXTRA_TIME -> Arbitraries.just(Kind.SIT_DOWN);
            case ROOMS -> Arbitraries.of(Kind.RESERVE_ROOM, Kind.RESERVE_ROOMS);
        };
    }

    private static Arbitrary<Kind> followingKinds(RuleSteps.Topic topic) {
        return switch (topic) {
            case TIMES ->
                mostly(
                        Kind.CHANGE_END,
                        Kind.CHECK_IN,
                        Kind.CANCEL,
                        Kind.MOVE,
                        Kind.MOVE_IN_TIME,
                        Kind.JOIN,
                        Kind.RESERVE_HOURS);
            case DEADLINES -> mostly(Kind.CANCEL, Kind.CHANGE_END, Kind.MOVE, Kind.MOVE_IN_TIME);
            case EXTRA_TIME -> mostly(Kind.CHANGE_END, Kind.JOIN, Kind.NOTIFY);
            case LIMITS ->
                mostly(
                        Kind.RESERVE,
                        Kind.SIT_DOWN,
                        Kind.CHECK_IN,
                        Kind.END,
                        Kind.MOVE,
                        Kind.CHANGE_END,
                        Kind.REPORT_PROBLEM);
            case BREAKS ->
                mostly(Kind.STEP_AWAY, Kind.CHECK_IN, Kind.PASS_GATE, Kind.TICK, Kind.OUTAGE, Kind.CHANGE_SEAT);
            case NO_SHOWS -> mostly(Kind.ARRIVE, Kind.PASS_GATE, Kind.JOIN, Kind.OUTAGE, Kind.RESERVE);
            case ROOMS ->
                mostly(
                        Kind.ANSWER_INVITATION,
                        Kind.DECIDE_APPROVAL,
                        Kind.DECIDE_APPROVAL,
                        Kind.CHANGE_PARTY,
                        Kind.CHECK_IN,
                        Kind.OUTAGE,
                        Kind.CANCEL,
                        Kind.MOVE,
                        Kind.MOVE_IN_TIME,
                        Kind.CHANGE_END,
                        Kind.RESERVE_ROOM);
            case PRESENCE ->
                mostly(
                        Kind.REPORT_EMPTY,
                        Kind.CHECK_IN_WITH_PROOF,
                        Kind.CHECK_IN,
                        Kind.ARRIVE,
                        Kind.END,
                        Kind.PASS_GATE,
                        Kind.STEP_AWAY,
                        Kind.MOVE_WITH_PROOF,
                        Kind.SEE_SCREEN,
                        Kind.SUSPEND_PRESENCE);
        };
    }

    private static Arbitrary<Kind> mostly(Kind usual, Kind... others) {
        return Arbitraries.frequencyOf(Tuple.of(1, Arbitraries.just(usual)), Tuple.of(2, Arbitraries.of(others)));
    }

    /**
     * Adapts a step to follow the episode's first step. Doubling the length makes it refer to the newest reservation.
     */
    private static Step followUp(Step first, Step step) {
        Kind kind = step.kind();
        int other = (first.user() + step.user() / 3) % 3 + 1;
        return new Step(
                kind,
                kind == Kind.TICK ? step.user() : step.delayUnits(),
                step.actor(),
                OTHER_USER_KINDS.contains(kind) ? other : first.user(),
                SAME_SEAT_KINDS.contains(kind) ? first.seat() : step.seat(),
                step.from(),
                2 * step.length());
    }

    private static Arbitrary<Step> steps(Arbitrary<Kind> kinds) {
        Arbitrary<Integer> few =
                Arbitraries.frequencyOf(Tuple.of(15, Step.numbers(1, 3)), Tuple.of(1, Step.numbers(0, 5)));
        return Combinators.combine(
                        kinds,
                        Arbitraries.frequency(Tuple.of(14, 0), Tuple.of(5, 1), Tuple.of(1, 3)),
                        Step.numbers(0, 19),
                        few,
                        few,
                        Arbitraries.frequencyOf(
                                Tuple.of(20, Step.numbers(0, 1)),
                                Tuple.of(3, Step.numbers(-2, 3)),
                                Tuple.of(3, Step.numbers(-6, 30)),
                                Tuple.of(1, Step.numbers(-150, 300))),
                        Arbitraries.frequencyOf(Tuple.of(40, Step.numbers(1, 24)), Tuple.of(1, Step.numbers(0, 289))))
                .as(Step::new);
    }

    /** Maps the random actor number to the step's user, to staff or, one time in twenty, to another student. */
    private static Step withActor(Step drawn) {
        int usual = STUDENT_KINDS.contains(drawn.kind()) && drawn.actor() > 4 ? drawn.user() : 0;
        int actor = drawn.actor() == 18 ? drawn.user() % 3 + 1 : usual;
        return new Step(
                drawn.kind(), drawn.delayUnits(), actor, drawn.user(), drawn.seat(), drawn.from(), drawn.length());
    }
}
