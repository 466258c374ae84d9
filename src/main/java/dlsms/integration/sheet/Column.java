package dlsms.integration.sheet;

import java.text.Normalizer;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A column that a table may have.
 *
 * @param name name in reports
 * @param titles accepted titles; letter case, blanks and punctuation don't matter
 * @param vague titles that mean this column only if none of {@code titles} is present
 */
public record Column(String name, Set<String> titles, Set<String> vague) {

    private static final Pattern MARKS = Pattern.compile("[^\\p{L}\\p{N}]");

    /** Creates a column whose name is also one of its titles. */
    public static Column of(String name, String... others) {
        return new Column(name, keys(Stream.concat(Stream.of(name), Stream.of(others))), Set.of());
    }

    /** Returns a copy with titles that count only if none of the usual ones is present. */
    public Column orElse(String... others) {
        return new Column(name, titles, keys(Stream.of(others)));
    }

    private static Set<String> keys(Stream<String> titles) {
        return titles.map(Column::key).collect(Collectors.toUnmodifiableSet());
    }

    boolean isCalled(String title) {
        return titles.contains(key(title));
    }

    /**
     * Returns a copy with the titles that a person has assigned.
     *
     * @param said names of columns by title
     */
    Column titled(Map<String, String> said) {
        Set<String> taken = said.keySet().stream().map(Column::key).collect(Collectors.toSet());
        return new Column(
                name,
                Stream.concat(
                                titles.stream().filter(title -> !taken.contains(title)),
                                said.entrySet().stream()
                                        .filter(each -> each.getValue().equals(name))
                                        .map(each -> key(each.getKey())))
                        .collect(Collectors.toUnmodifiableSet()),
                vague.stream().filter(title -> !taken.contains(title)).collect(Collectors.toUnmodifiableSet()));
    }

    boolean isPerhapsCalled(String title) {
        return vague.contains(key(title));
    }

    private static String key(String title) {
        return MARKS.matcher(Normalizer.normalize(title, Normalizer.Form.NFKC))
                .replaceAll("")
                .toLowerCase(Locale.ROOT);
    }
}
