package dlsms.feature.imports.table;

import dlsms.integration.language.Language;
import dlsms.integration.language.Translations;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * What the pages call each column, in all languages and with the library's own texts. A test checks that every label of
 * {@code mapping.js} is found.
 */
final class ColumnLabels {

    /** The keys of the labels that are not named after their column. */
    private static final Map<String, String> OTHER_KEYS = Map.ofEntries(
            Map.entry("first_day", "lending.first-day"),
            Map.entry("kind", "lending.kind"),
            Map.entry("out_of_order", "lending.place-broken"),
            Map.entry("extension_days", "lending.extension-days"),
            Map.entry("key", "lending.key"),
            Map.entry("explanation", "staff.explanation"),
            Map.entry("time_zone", "staff.time-zone"),
            Map.entry("weekdays", "staff.column-weekday"),
            Map.entry("closed_zone", "staff.time-zone"),
            Map.entry("start", "staff.from"),
            Map.entry("end", "staff.until"),
            Map.entry("check_in_proof", "staff.column-proof"),
            Map.entry("seat_released", "staff.column-released"),
            Map.entry("continued_by_move", "staff.column-continued"),
            Map.entry("opens", "staff.opens"),
            Map.entry("closes", "staff.closes"),
            Map.entry("reason", "staff.why"),
            Map.entry("status", "staff.standing"),
            Map.entry("group", "staff.group"),
            Map.entry("closed", "staff.closed"));

    private final List<Language> languages;

    ColumnLabels(Translations translations) {
        this.languages = translations.all();
    }

    Stream<String> of(String column) {
        return Stream.concat(
                        Stream.ofNullable(OTHER_KEYS.get(column)),
                        Stream.of(
                                "staff.column-" + column.replace('_', '-'),
                                "staff.has-" + column,
                                "field." + column,
                                "feature." + column))
                .flatMap(key -> languages.stream().flatMap(language -> textsOf(language, key)));
    }

    private static Stream<String> textsOf(Language language, String key) {
        return language.sections().values().stream()
                .map(section -> section.get(key))
                .filter(Objects::nonNull);
    }
}
