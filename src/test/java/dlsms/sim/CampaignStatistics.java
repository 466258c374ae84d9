package dlsms.sim;

import java.time.Duration;
import java.util.EnumMap;
import java.util.SortedMap;
import java.util.TreeMap;

/** The combined statistics of many runs. Thread-safe. */
final class CampaignStatistics {
    private final EnumMap<Fault, Long> faults = new EnumMap<>(Fault.class);
    private final SortedMap<String, Long> accepted = new TreeMap<>();
    private final CommandCounts commands = new CommandCounts();
    private long seeds;
    private long seedsWithAllFaults;
    private long events;
    private long micros;
    private long checks;
    private long committed;
    private long reservations;
    private long reads;
    private long fewestEvents = Long.MAX_VALUE;

    synchronized void add(Report report) {
        seeds += 1;
        seedsWithAllFaults += report.scenario().faults().size() == Fault.values().length ? 1 : 0;
        events += report.events();
        micros += report.micros();
        checks += report.checks();
        committed += report.committed();
        reservations += report.reservations();
        reads += report.reads();
        report.accepted().forEach((kind, times) -> accepted.merge(kind, times, Long::sum));
        commands.addAll(report.commands());
        fewestEvents = Math.min(fewestEvents, report.events());
        report.faults().forEach((fault, times) -> faults.merge(fault, times, Long::sum));
    }

    synchronized long seeds() {
        return seeds;
    }

    /**
     * Returns a one-line summary.
     *
     * @param taken the elapsed wall-clock time
     */
    synchronized String summaryLine(Duration taken) {
        return seeds + " seeds held, " + "%.1f".formatted(micros / 3_600e6) + " simulated hours, " + events
                + " events (" + events * 1_000 / Math.max(1, taken.toMillis()) + " per second)";
    }

    /**
     * Returns the full report.
     *
     * @param taken the elapsed wall-clock time
     */
    synchronized String text(Duration taken) {
        var text = new StringBuilder(summaryLine(taken)).append('\n');
        text.append("at least ").append(seeds == 0 ? 0 : fewestEvents).append(" events per seed, ");
        text.append(seedsWithAllFaults).append(" seeds with all faults\n");
        text.append(checks).append(" checks of invariants, no violation\n");
        text.append(committed)
                .append(" entries committed, ")
                .append(reservations)
                .append(" reservations, ");
        text.append(reads).append(" reads\n");
        text.append("accepted for presence and rooms: ").append(accepted).append('\n');
        SortedMap<String, Long> counts = commands.byName();
        text.append("accepted commands, %d of %d kinds:\n"
                .formatted(counts.size() - commands.missing().size(), counts.size()));
        counts.forEach((name, count) -> text.append("  " + name + " " + count + "\n"));
        text.append("faults:\n");
        for (Fault fault : Fault.values()) {
            text.append("  ").append(fault).append(' ');
            text.append(faults.getOrDefault(fault, 0L)).append('\n');
        }
        return text.toString();
    }
}
