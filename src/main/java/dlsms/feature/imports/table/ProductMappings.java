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

/**
 * The stored mappings for other products' exports, from the resource {@code products.json}.
 *
 * <p>In {@code products.json}, the first entry of a {@code kind} whose {@code titles} are all in the file applies.
 * {@code columns} maps titles to column names, and {@code translations} lists a title's other languages. {@code words}
 * has each column's regular expressions for whole cells, with their replacements. They apply to any file with mapped
 * columns, so put those that could damage another product's cells into {@code ownWords}.
 */
final class ProductMappings {

    /** The product name that is logged if a file's column titles match no known product. */
    static final String UNKNOWN_PRODUCT = "none";

    private static final List<Stored> ENTRIES = load();

    /**
     * An entry of {@code products.json}. {@code translations} and {@code ownWords} are null if the entry omits them.
     *
     * @param translations the translations of each English column title
     * @param words for each column, regular expressions for cell values with their replacements, in order
     * @param ownWords like {@code words}, but applied only to this product's files, because the replacements would be
     *     wrong for other products
     */
    private record Stored(
            String product,
            String kind,
            List<String> titles,
            Map<String, List<String>> translations,
            Map<String, String> columns,
            Map<String, Map<String, String>> words,
            Map<String, Map<String, String>> ownWords) {

        ProductMapping toMapping() {
            Map<String, String> names = new HashMap<>();
            columns.forEach((title, name) -> withTranslations(title).forEach(each -> names.put(each, name)));
            return new ProductMapping(
                    product,
                    titles.stream().map(this::withTranslations).toList(),
                    names,
                    compileReplacements(Stream.concat(Stream.of(words), Stream.ofNullable(ownWords))));
        }

        private List<String> withTranslations(String title) {
            List<String> translatedTitles =
                    translations == null ? List.of() : translations.getOrDefault(title, List.of());
            return Stream.concat(Stream.of(title), translatedTitles.stream()).toList();
        }
    }

    private ProductMappings() {}

    static List<ProductMapping> of(String kind) {
        return entriesOfKind(kind).map(Stored::toMapping).toList();
    }

    /**
     * Returns a mapping that combines the cell value replacements of all known products. It is used for files whose
     * columns were mapped by hand. Such a file may still come from a known product, with its column titles in another
     * language.
     */
    static ProductMapping forUnknownProduct(String kind) {
        return new ProductMapping(
                UNKNOWN_PRODUCT,
                List.of(),
                Map.of(),
                compileReplacements(entriesOfKind(kind).map(Stored::words)));
    }

    private static Stream<Stored> entriesOfKind(String kind) {
        return ENTRIES.stream().filter(each -> each.kind().equals(kind));
    }

    private static Map<String, List<Replacement>> compileReplacements(Stream<Map<String, Map<String, String>>> words) {
        Map<String, List<Replacement>> byColumn = new HashMap<>();
        words.forEach(productWords -> productWords.forEach((column, meanings) ->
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
