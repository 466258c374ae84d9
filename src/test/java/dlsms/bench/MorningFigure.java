package dlsms.bench;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SequencedMap;
import java.util.stream.Collectors;

/** The rows of the morning's table. */
enum MorningFigure {
    ALL_SEATS_SECONDS("all seats given after, s", 1),
    SEATS_LEFT("seats still free", 0),
    WAITLISTED("students on the waitlist", 0),
    TAPS_REFUSED_PERCENT("taps refused, %", 0),
    OPENING_P50_MILLIS("opening the page: p50, ms", 0),
    OPENING_P99_MILLIS("opening the page: p99, ms", 0),
    TAP_P50_MILLIS("a tap: p50, ms", 0),
    TAP_P99_MILLIS("a tap: p99, ms", 0),
    OPENING_CPU_MILLIS("nodes' CPU per student: opening, ms", 2),
    RUSH_CPU_MILLIS("nodes' CPU per student: getting a seat, ms", 2),
    NODES_CPU_MILLIS("nodes' CPU per student: together, ms", 2),
    OPENING_MESSAGES("Raft messages per student: opening", 1),
    NGINX_CPU_MILLIS("nginx's CPU per student, ms", 2),
    SERVER_CPU_MILLIS("nodes' and nginx's CPU per student, ms", 2),
    GENERATOR_CPU_MILLIS("generator's CPU per student, ms", 2),
    REQUESTS("requests per student", 1),
    KILOBYTES("response bodies per student, kB", 1),
    RETRIES("retries and reconnected streams", 0),
    FAILED_CALLS("failed calls", 0),
    HEAP_MIB("largest heap in use at the end, MiB", 0),
    RSS_MIB("largest node at the end, MiB", 0);

    private final String title;
    private final int decimals;

    MorningFigure(String title, int decimals) {
        this.title = title;
        this.decimals = decimals;
    }

    /** Returns each figure's median. A round without a value counts as the highest. */
    static Map<MorningFigure, Double> medians(List<Map<MorningFigure, Double>> rounds) {
        var medians = new EnumMap<MorningFigure, Double>(MorningFigure.class);
        for (MorningFigure figure : values()) {
            medians.put(
                    figure,
                    Figure.median(rounds.stream()
                            .mapToDouble(round -> round.getOrDefault(figure, Double.NaN))
                            .toArray()));
        }
        return medians;
    }

    /** Returns a Markdown table. Each column after the first is followed by the ratio of the first to it. */
    static String table(String heading, SequencedMap<String, Map<MorningFigure, Double>> columns) {
        var titles = new ArrayList<>(List.of(columns.firstEntry().getKey()));
        columns.keySet().stream().skip(1).forEach(name -> titles.addAll(List.of(name, "ratio")));
        var table = new StringBuilder(row(heading, titles) + "|---|" + "---:|".repeat(titles.size()) + "\n");
        for (MorningFigure figure : values()) {
            double first = columns.firstEntry().getValue().getOrDefault(figure, Double.NaN);
            var cells = new ArrayList<>(List.of(text(first, figure.decimals)));
            columns.values().stream()
                    .skip(1)
                    .map(column -> column.getOrDefault(figure, Double.NaN))
                    .forEach(other -> cells.addAll(List.of(text(other, figure.decimals), text(first / other, 3))));
            table.append(row(figure.title, cells));
        }
        return table.toString();
    }

    private static String row(String title, List<String> cells) {
        return "| %-48s |%s\n"
                .formatted(title, cells.stream().map(" %11s |"::formatted).collect(Collectors.joining()));
    }

    private static String text(double value, int decimals) {
        return Double.isFinite(value) ? String.format(Locale.ROOT, "%,." + decimals + "f", value) : "-";
    }

    /** Returns the key in the JSON report. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
