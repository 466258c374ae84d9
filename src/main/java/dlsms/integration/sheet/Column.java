package dlsms.integration.sheet;

import dlsms.integration.sheet.dates.SwappedDateDetector;
import dlsms.integration.sheet.text.CellText;
import java.text.Normalizer;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A column that an imported table may have.
 *
 * @param name the column's name in import reports
 * @param titles the accepted titles, ignoring case, whitespace and punctuation
 * @param fallbackTitles fallback titles that apply only if none of {@code titles} is present
 * @param proposedTitles titles that are only proposed to the user, because imports that run unattended ignore them
 * @param isIgnoredIfAmbiguous whether the column is ignored if several titles match it, instead of refusing the table
 */
public record Column(
        String name,
        Set<String> titles,
        Set<String> fallbackTitles,
        Set<String> proposedTitles,
        boolean isIgnoredIfAmbiguous,
        Content content) {

    /** The kind of data in the cells, which determines how they are read. */
    public enum Content {
        /**
         * Cells that are read as the spreadsheet displays them, with their number format applied. Used for IDs, labels
         * and opening times.
         */
        AS_SHOWN,
        /** Dates, which {@link SwappedDateDetector} checks for swapped days and months. */
        DATES,
        OTHER
    }

    private static final Pattern NON_ALPHANUMERIC = Pattern.compile("[^\\p{L}\\p{N}]");

    /** Creates a column whose name is also one of its titles. */
    public static Column of(String name, String... otherTitles) {
        return new Column(
                name,
                normalizeTitles(Stream.concat(Stream.of(name), Stream.of(otherTitles))),
                Set.of(),
                Set.of(),
                false,
                Content.OTHER);
    }

    /**
     * Creates a column that is recognized only by the given titles, not by its name. Use this if files also use the
     * name as the title of unrelated columns.
     */
    public static Column withTitlesOnly(String name, String... titles) {
        return new Column(name, normalizeTitles(Stream.of(titles)), Set.of(), Set.of(), false, Content.OTHER);
    }

    /** Returns a copy with fallback titles, which apply only if none of the regular titles is present. */
    public Column withFallbackTitles(String... otherTitles) {
        return new Column(
                name, titles, normalizeTitles(Stream.of(otherTitles)), proposedTitles, isIgnoredIfAmbiguous, content);
    }

    /** Returns a copy with titles that a preview proposes for this column. They are read only once they are mapped. */
    public Column withProposedTitles(String... otherTitles) {
        return new Column(
                name, titles, fallbackTitles, normalizeTitles(Stream.of(otherTitles)), isIgnoredIfAmbiguous, content);
    }

    /**
     * Returns a copy of this column that is ignored if several titles match it, instead of causing an error. Used for
     * newly supported columns, so that files that earlier releases accepted can still be imported.
     */
    public Column ignoredIfAmbiguous() {
        return new Column(name, titles, fallbackTitles, proposedTitles, true, content);
    }

    /** Returns a copy whose cells are read {@link Content#AS_SHOWN}. */
    public Column asDisplayedText() {
        return new Column(name, titles, fallbackTitles, proposedTitles, isIgnoredIfAmbiguous, Content.AS_SHOWN);
    }

    /** Returns a copy whose cells hold {@link Content#DATES}. */
    public Column asDates() {
        return new Column(name, titles, fallbackTitles, proposedTitles, isIgnoredIfAmbiguous, Content.DATES);
    }

    /** Returns how a sentence names the column, which is also one of its titles. */
    public String displayName() {
        return switch (name) {
            case "branch" -> "library";
            case "student_id" -> "student ID";
            default -> name.replace('_', ' ');
        };
    }

    private static Set<String> normalizeTitles(Stream<String> titles) {
        return titles.map(Column::key).collect(Collectors.toUnmodifiableSet());
    }

    /** Normalizes a title for comparison with {@link #titles} and {@link #fallbackTitles}. */
    public static String key(String title) {
        return NON_ALPHANUMERIC
                .matcher(CellText.normalize(title, Normalizer.Form.NFKC))
                .replaceAll("")
                .toLowerCase(Locale.ROOT);
    }
}
