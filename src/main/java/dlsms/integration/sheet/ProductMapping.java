package dlsms.integration.sheet;

import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The built-in mapping for one of another product's export formats.
 *
 * @param titles the titles that together identify the export, each with its translations, as {@link Column#key keys}
 * @param columns maps titles to column names; an empty name means that the column is ignored
 * @param words the replacements for each column, of which the first that matches applies
 */
public record ProductMapping(
        String name, List<List<String>> titles, Map<String, String> columns, Map<String, List<Replacement>> words) {

    public ProductMapping {
        titles = titles.stream()
                .map(variants -> variants.stream().map(Column::key).toList())
                .toList();
    }

    /**
     * @param cell matches a whole cell
     * @param meaning the text to read instead, which may refer to groups such as {@code $1}
     */
    public record Replacement(Pattern cell, String meaning) {}

    /** @param normalizedTitles the {@link Column#key keys} of a file's titles */
    boolean matches(List<String> normalizedTitles) {
        return titles.stream().allMatch(variants -> variants.stream().anyMatch(normalizedTitles::contains));
    }

    /** Returns a cell's text with HTML escapes decoded and this product's replacements applied. */
    String translate(String column, String escapedCell) {
        String cell = CellText.unescapeHtml(escapedCell);
        for (Replacement each : words.getOrDefault(column, List.of())) {
            Matcher matcher = each.cell().matcher(cell);
            if (cell.length() <= FileLimit.MAPPING_CHARS.max() && matcher.matches()) {
                var meaning = new StringBuilder();
                matcher.appendReplacement(meaning, each.meaning());
                return meaning.toString();
            }
        }
        return cell;
    }
}
