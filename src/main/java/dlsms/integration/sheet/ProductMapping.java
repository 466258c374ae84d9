package dlsms.integration.sheet;

import dlsms.integration.sheet.limits.FileLimit;
import dlsms.integration.sheet.text.CellText;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The built-in mapping for a file format that another product exports.
 *
 * @param titles the column titles by which the format is recognized. Each title is listed with its translations,
 *     normalized by {@link Column#key}
 * @param columns maps titles to column names; an empty name means that the column is ignored
 * @param words the replacements for cell values, by column. The first matching replacement is used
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

    /** @param normalizedTitles a file's column titles, normalized by {@link Column#key} */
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
