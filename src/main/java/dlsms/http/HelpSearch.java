package dlsms.http;

import dlsms.service.SearchText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the sections of the manual that fit some words or a whole question. They are ranked by BM25, so a section need
 * not have every word, and rare words count most. Immutable.
 */
final class HelpSearch {

    static final int RESULTS_MAX = 20;

    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}]+");
    private static final Pattern ENDING = Pattern.compile("(?<=...)(?:ing|ed|es|e|(?<!s)s)$");
    private static final int STEM_LETTERS_MAX = 6;

    /** The weight of a word in a title or heading, relative to one in the body. */
    private static final int HEADING_WEIGHT = 3;

    // BM25's usual parameters
    private static final double SATURATION = 1.2;
    private static final double LENGTH_WEIGHT = 0.75;

    /** @param excerpt the section's passage that fits best; may be empty */
    record Result(HelpSection section, String excerpt) {}

    private record Passage(String text, Set<String> stems) {}

    private record Entry(HelpSection section, List<Passage> passages, Map<String, Long> counts, int length) {}

    private record Scored(Entry entry, double score) {}

    private final List<Entry> entries;
    private final Map<String, Long> sectionCounts;
    private final double meanLength;

    HelpSearch(List<HelpSection> sections) {
        entries = sections.stream().map(HelpSearch::entry).toList();
        sectionCounts = count(entries.stream().flatMap(entry -> entry.counts().keySet().stream()));
        meanLength = entries.stream().mapToInt(Entry::length).average().orElse(1);
    }

    private static Entry entry(HelpSection section) {
        String headings = (section.pageTitle() + " " + section.heading() + " ").repeat(HEADING_WEIGHT);
        List<String> allStems = new ArrayList<>(stems(headings).toList());
        List<Passage> passages = new ArrayList<>();
        for (String text : section.passages()) {
            List<String> stems = stems(text).toList();
            allStems.addAll(stems);
            passages.add(new Passage(text, Set.copyOf(stems)));
        }
        return new Entry(section, passages, count(allStems.stream()), allStems.size());
    }

    List<Result> find(String query) {
        Set<String> stems = stems(query).filter(sectionCounts::containsKey).collect(Collectors.toSet());
        return entries.stream()
                .map(entry -> new Scored(entry, score(entry, stems)))
                .filter(each -> each.score() > 0)
                .sorted(Comparator.comparingDouble(Scored::score).reversed())
                .limit(RESULTS_MAX)
                .map(each -> new Result(each.entry().section(), excerpt(each.entry(), stems)))
                .toList();
    }

    private double score(Entry entry, Set<String> stems) {
        double damping = SATURATION * (1 - LENGTH_WEIGHT + LENGTH_WEIGHT * entry.length() / meanLength);
        double sum = 0;
        for (String stem : stems) {
            long count = entry.counts().getOrDefault(stem, 0L);
            sum += rarity(stem) * count / (count + damping);
        }
        return sum * readershipWeight(entry.section().path());
    }

    /** Most readers work at a library, and the fewest change DL-SMS. */
    private static double readershipWeight(String path) {
        if (path.startsWith("contributing/")) {
            return 0.5;
        }
        return path.startsWith("running/") || path.startsWith("api/") ? 0.8 : 1;
    }

    private double rarity(String stem) {
        return Math.log((entries.size() + 1) / (sectionCounts.get(stem) + 0.5));
    }

    private String excerpt(Entry entry, Set<String> stems) {
        return entry.passages().stream()
                .max(Comparator.comparingDouble(passage -> stems.stream()
                        .filter(passage.stems()::contains)
                        .mapToDouble(this::rarity)
                        .sum()))
                .map(Passage::text)
                .orElse("");
    }

    /** Shortens the words, so that "closing" finds "closed", and "lockers" finds "locker". */
    private static Stream<String> stems(String text) {
        return WORD.matcher(SearchText.normalize(text))
                .results()
                .map(MatchResult::group)
                .map(word -> ENDING.matcher(word).replaceFirst(""))
                .map(stem -> stem.substring(0, Math.min(stem.length(), STEM_LETTERS_MAX)));
    }

    private static Map<String, Long> count(Stream<String> stems) {
        return stems.collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
    }
}
