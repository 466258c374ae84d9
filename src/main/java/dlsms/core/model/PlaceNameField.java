package dlsms.core.model;

import dlsms.core.model.value.NamedField;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The languages whose place names have a field of their own, such as {@code name_de}. Stored records use these fields,
 * so their encoding must not change. Never add a constant: all other languages are stored by tag.
 */
public enum PlaceNameField implements NamedField {
    EN,
    DE,
    ZH;

    /** Returns the names whose language has a dedicated field. */
    public static SortedMap<PlaceNameField, String> namesWithField(Map<String, String> names) {
        var fields = new TreeMap<PlaceNameField, String>();
        for (PlaceNameField each : values()) {
            if (names.containsKey(each.language())) {
                fields.put(each, names.get(each.language()));
            }
        }
        return fields;
    }

    /** Returns the names whose language has no dedicated field. */
    public static SortedMap<String, String> namesInOtherLanguages(Map<String, String> names) {
        var others = new TreeMap<>(names);
        Stream.of(values()).map(PlaceNameField::language).forEach(others::remove);
        return others;
    }

    /**
     * Merges the names that have a dedicated field with the names in all other languages, and returns them by language
     * tag.
     */
    public static SortedMap<String, String> merge(Map<PlaceNameField, String> fields, Map<String, String> others) {
        var names = new TreeMap<String, String>();
        fields.forEach((field, name) -> names.put(field.language(), name));
        names.putAll(others);
        return names;
    }

    /** Returns the API field for the name in a language, such as {@code name_de} or {@code names.cy}. */
    public static String fieldOf(String tag) {
        return Stream.of(values())
                .filter(each -> each.language().equals(tag))
                .map(PlaceNameField::fieldName)
                .findFirst()
                .orElse("names." + tag);
    }

    private String language() {
        return name().toLowerCase(Locale.ROOT);
    }

    @Override
    public String fieldName() {
        return "name_" + language();
    }
}
