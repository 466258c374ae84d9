package dlsms.feature.imports.table;

import com.google.gson.Gson;
import dlsms.integration.sheet.ProductMapping;
import dlsms.integration.sheet.ProductMapping.Replacement;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The stored mappings for other products' exports, from the resource {@code products.json}. */
final class ProductMappings {

    /** The product's name in the log if the titles identify none. */
    static final String UNKNOWN = "none";

    private static final List<Stored> STORED = load();

    /**
     * An entry of the resource. {@code translations} and {@code ownWords} are null if it lacks them.
     *
     * @param translations the translations of each English title
     * @param words for each column, regular expressions with their replacements, in order
     * @param ownWords further replacements, which would be wrong in another product's file
     */
    private record Stored(
            String product,
            String kind,
            List<String> titles,
            Map<String, List<String>> translations,
            Map<String, String> columns,
            Map<String, Map<String, String>> words,
            Map<String, Map<String, String>> ownWords) {

        ProductMapping mapping() {
            Map<String, String> names = new HashMap<>();
            columns.forEach((title, name) -> translated(title).forEach(each -> names.put(each, name)));
            return new ProductMapping(
                    product,
                    titles.stream().map(this::translated).toList(),
                    names,
                    replacements(Stream.concat(Stream.of(words), Stream.ofNullable(ownWords))));
        }

        private List<String> translated(String title) {
            List<String> others = translations == null ? List.of() : translations.getOrDefault(title, List.of());
            return Stream.concat(Stream.of(title), others.stream()).toList();
        }
    }

    private ProductMappings() {}

    static List<ProductMapping> of(String kind) {
        return stored(kind).map(Stored::mapping).toList();
    }

    /**
     * Returns the value replacements of all products combined. Used for a manually mapped file, which may be any
     * product's export in another language.
     */
    static ProductMapping forUnknownProduct(String kind) {
        return new ProductMapping(
                UNKNOWN, List.of(), Map.of(), replacements(stored(kind).map(Stored::words)));
    }

    private static Stream<Stored> stored(String kind) {
        return STORED.stream().filter(each -> each.kind().equals(kind));
    }

    private static Map<String, List<Replacement>> replacements(Stream<Map<String, Map<String, String>>> words) {
        Map<String, List<Replacement>> byColumn = new HashMap<>();
        words.forEach(some -> some.forEach((column, meanings) ->
                meanings.forEach((cell, meaning) -> byColumn.computeIfAbsent(column, any -> new ArrayList<>())
                        .add(new Replacement(
                                Pattern.compile(cell, Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE), meaning)))));
        return byColumn;
    }

    private static List<Stored> load() {
        try (InputStream file = ProductMappings.class.getResourceAsStream("products.json")) {
            return List.of(
                    new Gson().fromJson(new String(file.readAllBytes(), StandardCharsets.UTF_8), Stored[].class));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
