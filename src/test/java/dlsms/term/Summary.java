package dlsms.term;

import dlsms.core.model.Cause;
import dlsms.core.model.DrawEntry;
import dlsms.core.model.Reservation;
import dlsms.core.model.StateRecord;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.value.UserId;
import dlsms.term.judge.Exemption;
import dlsms.term.judge.FairnessCheck;
import dlsms.term.judge.Step;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Adds up terms for a reader: who came, how fairly seats were shared, and what went wrong. Thread-safe. */
final class Summary {

    private static final List<Cause> COUNTED_CAUSES = List.of(
            Cause.RESERVED,
            Cause.SAT_DOWN,
            Cause.CHECKED_IN,
            Cause.NO_SHOW,
            Cause.WAITER_NOTIFIED,
            Cause.DRAW_WON,
            Cause.DRAW_LOST);

    /** The number of contested draws from which somebody is a regular entrant. */
    private static final int DRAWS_MIN = 20;

    private static final String ROW_FORMAT = "%-16s %9s %9s %10s %9s %9s %10s %10s%n";

    private final Map<Person.Kind, long[]> byKind = new EnumMap<>(Person.Kind.class);
    private final SortedMap<String, SortedSet<Long>> seedsByFinding = new TreeMap<>();
    private final Map<Exemption, Long> exemptions = new EnumMap<>(Exemption.class);
    private final List<Double> ratios = new ArrayList<>();
    private double accessibleWins;
    private double expectedAccessibleWins;
    private long terms;
    private long commands;

    /** Runs a term and returns it, unless an exception ends it. */
    Optional<SimulatedTerm> run(TermSpec spec) {
        List<Step> steps = new ArrayList<>();
        try {
            SimulatedTerm term = new SimulatedTerm(spec, steps::add).run();
            add(term, steps);
            return Optional.of(term);
        } catch (RuntimeException | Error e) { // a thread that dies must not look like a term without findings
            add(e, spec.seed());
            return Optional.empty();
        }
    }

    private synchronized void add(Throwable crash, long seed) {
        System.out.println("seed " + seed + ": " + crash);
        seedsByFinding
                .computeIfAbsent("exception at " + crash.getStackTrace()[0], first -> {
                    crash.printStackTrace();
                    return new TreeSet<>();
                })
                .add(seed);
    }

    synchronized boolean hasPassed() {
        return seedsByFinding.isEmpty();
    }

    private synchronized void add(SimulatedTerm term, List<Step> steps) {
        terms += 1;
        commands += steps.size();
        term.judge.exemptions().forEach((exemption, count) -> exemptions.merge(exemption, count, Long::sum));
        steps.stream()
                .flatMap(step -> step.events().stream())
                .flatMap(event -> event.recordChange().stream())
                .filter(changed -> COUNTED_CAUSES.contains(changed.cause()))
                .forEach(changed -> byKind.computeIfAbsent(
                                term.person(owner(changed.record())).kind(), any -> new long[COUNTED_CAUSES.size()])[
                        COUNTED_CAUSES.indexOf(changed.cause())] += 1);
        for (FairnessCheck.Share share : term.judge.fairness().all()) {
            if (share.needsAccessibleDesk()) {
                accessibleWins += share.wins();
                expectedAccessibleWins += share.expectedWins();
            } else if (share.draws() >= DRAWS_MIN) {
                ratios.add(share.wins() / share.expectedWins());
            }
        }
        term.judge
                .findings()
                .forEach(finding -> seedsByFinding
                        .computeIfAbsent(finding.kind(), any -> new TreeSet<>())
                        .add(term.spec.seed()));
    }

    private static UserId owner(StateRecord record) {
        return switch (record) {
            case Reservation reservation -> reservation.user();
            case WaitlistEntry entry -> entry.user();
            case DrawEntry entry -> entry.user();
            default -> throw new IllegalArgumentException("nobody's: " + record);
        };
    }

    synchronized String text() {
        var text = new StringBuilder(String.format(Locale.ROOT, "Terms: %,d, with %,d commands%n%n", terms, commands));
        text.append(ROW_FORMAT.formatted(
                "Who came", "reserved", "sat down", "checked in", "no-shows", "offers", "draws won", "draws lost"));
        byKind.forEach((kind, counts) -> text.append(ROW_FORMAT.formatted(Stream.concat(
                        Stream.of(kind.name().toLowerCase(Locale.ROOT).replace('_', ' ')),
                        LongStream.of(counts).boxed())
                .toArray())));
        text.append("\nHow fairly seats were drawn, in wins per win of an average rival\n");
        if (ratios.isEmpty()) {
            text.append("  too few draws had both winners and losers\n");
        } else {
            Collections.sort(ratios);
            text.append(String.format(
                    Locale.ROOT,
                    "  nine in ten regular entrants: %.2f to %.2f%n",
                    ratios.get(ratios.size() / 20),
                    ratios.get(ratios.size() * 19 / 20)));
        }
        if (expectedAccessibleWins > 0) {
            text.append(String.format(
                    Locale.ROOT,
                    "  those who ask for an accessible desk: %.2f%n",
                    accessibleWins / expectedAccessibleWins));
        }
        text.append("\nHow often the judge made an exception\n");
        exemptions.forEach((exemption, count) -> text.append(String.format(
                Locale.ROOT,
                "%,11d  promise %d: %s%n",
                count,
                exemption.promise().number(),
                exemption.reason())));
        text.append("\nWhat went wrong\n")
                .append(seedsByFinding.isEmpty() ? "  nothing: all nine promises held\n" : "");
        seedsByFinding.forEach((kind, seeds) ->
                text.append("  %s (terms: %d, first seed: %d)%n".formatted(kind, seeds.size(), seeds.first())));
        return text.toString();
    }
}
