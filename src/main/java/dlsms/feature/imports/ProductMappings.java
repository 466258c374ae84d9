package dlsms.feature.imports;

import com.google.gson.Gson;
import dlsms.integration.sheet.ProductMapping;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The stored mappings for other products' exports, from the resource {@code products.json}. */
final class ProductMappings {

    private static final Map<String, List<ProductMapping>> BY_KIND = load();

    /** @param words for each column, regular expressions with their replacements, in order */
    private record Stored(
            String product,
            String kind,
            List<String> titles,
            Map<String, String> columns,
            Map<String, Map<String, String>> words) {

        ProductMapping mapping() {
            Map<String, List<ProductMapping.Replacement>> replacements = new HashMap<>();
            words.forEach((column, meanings) -> replacements.put(
                    column,
                    meanings.entrySet().stream()
                            .map(each -> new ProductMapping.Replacement(
                                    Pattern.compile(each.getKey(), Pattern.CASE_INSENSITIVE), each.getValue()))
                            .toList()));
            return new ProductMapping(product, titles, columns, replacements);
        }
    }

    private ProductMappings() {}

    static List<ProductMapping> of(String kind) {
        return BY_KIND.getOrDefault(kind, List.of());
    }

    private static Map<String, List<ProductMapping>> load() {
        try (InputStream file = ProductMappings.class.getResourceAsStream("products.json")) {
            return Stream.of(new Gson()
                            .fromJson(new String(file.readAllBytes(), StandardCharsets.UTF_8), Stored[].class))
                    .collect(Collectors.groupingBy(
                            Stored::kind, Collectors.mapping(Stored::mapping, Collectors.toList())));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
