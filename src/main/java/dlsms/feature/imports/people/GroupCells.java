package dlsms.feature.imports.people;

import dlsms.core.model.Groups;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A person's groups in one cell, separated by semicolons. A comma is part of a name, as in "staff, academic". A name
 * that contains a semicolon is quoted as in CSV.
 */
final class GroupCells {

    private static final Pattern QUOTED = Pattern.compile("\"(?:[^\"]|\"\")*+\"");
    private static final Pattern ITEM = Pattern.compile("\\s*+" + QUOTED + "\\s*+(?=[;；]|$)|[^;；]+");

    private GroupCells() {}

    static List<String> parse(String cell) {
        return ITEM.matcher(cell)
                .results()
                .map(MatchResult::group)
                .map(String::strip)
                .filter(item -> !item.isEmpty())
                .map(item -> QUOTED.matcher(item).matches()
                        ? item.substring(1, item.length() - 1).replace("\"\"", "\"")
                        : item)
                .toList();
    }

    static String format(Groups groups) {
        return groups.names().stream()
                .map(name ->
                        name.contains(";") || name.startsWith("\"") ? '"' + name.replace("\"", "\"\"") + '"' : name)
                .collect(Collectors.joining("; "));
    }
}
