package dlsms.integration.language;

import com.ibm.icu.text.PluralRules;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A text with all its plural forms. All forms come from the same language file.
 *
 * @param key the section and the key without a plural suffix, such as {@code email:loan.hash}
 * @param forms the wording by full key, such as {@code email:loan.hash_one}
 */
public record LocalizedText(String key, Map<String, String> forms) {

    static final Pattern PLACEHOLDER = Pattern.compile("\\{\\{(\\w+)}}");

    private static final List<String> PLURAL_FORMS = List.of("zero", "one", "two", "few", "many", "other");

    /** Groups the entries of a file by their key without the plural suffix, keeping their order. */
    public static Map<String, LocalizedText> groupByBaseKey(Map<String, String> entries) {
        var texts = new LinkedHashMap<String, LocalizedText>();
        entries.forEach((key, wording) -> texts.computeIfAbsent(
                        baseKey(key), stem -> new LocalizedText(stem, new LinkedHashMap<>()))
                .forms()
                .put(key, wording));
        return texts;
    }

    /** Returns the key itself, followed by the key with each plural suffix. */
    public static Stream<String> possibleKeys(String key) {
        return Stream.concat(Stream.of(key), PLURAL_FORMS.stream().map(form -> key + "_" + form));
    }

    /** Returns the key without its plural suffix. */
    public static String baseKey(String key) {
        int end = key.lastIndexOf('_');
        return end > 0 && PLURAL_FORMS.contains(key.substring(end + 1)) ? key.substring(0, end) : key;
    }

    /** Returns the first form that exists: {@code other}, {@code many}, or the form without a plural suffix. */
    public String defaultForm() {
        return forms.getOrDefault(key + "_other", forms.getOrDefault(key + "_many", forms.getOrDefault(key, "")));
    }

    /** Returns the wording for a full key, or the default form if that key is missing. */
    public String form(String fullKey) {
        return forms.getOrDefault(fullKey, defaultForm());
    }

    /**
     * Returns this text's key with each plural suffix that the given language uses, such as {@code _one} and
     * {@code _other}. For a text without plural forms, returns only the key.
     */
    public List<String> keysForLanguage(String tag) {
        return isPlural()
                ? PLURAL_FORMS.stream()
                        .filter(pluralRules(tag).getKeywords()::contains)
                        .map(form -> key + "_" + form)
                        .toList()
                : List.of(key);
    }

    boolean isPlural() {
        return forms.containsKey(key + "_other") || forms.containsKey(key + "_many");
    }

    boolean hasWords() {
        return PLACEHOLDER.matcher(defaultForm()).replaceAll("").codePoints().anyMatch(Character::isLetter);
    }

    static PluralRules pluralRules(String tag) {
        return PluralRules.forLocale(Locale.forLanguageTag(tag));
    }

    static Set<String> findPlaceholders(String wording) {
        return PLACEHOLDER
                .matcher(wording)
                .results()
                .map(each -> each.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
