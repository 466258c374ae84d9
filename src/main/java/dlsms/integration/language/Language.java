package dlsms.integration.language;

import com.ibm.icu.text.PluralRules;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The texts of one language.
 *
 * @param tag a language tag, such as {@code de} or {@code pt-BR}
 * @param sections the texts by section and key
 */
public record Language(String tag, Map<String, Map<String, String>> sections) {

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\{(\\w+)}}");
    private static final Pattern PLURAL_SUFFIX = Pattern.compile("_(zero|one|two|few|many|other)$");

    /** Returns the language's own name for itself. */
    public String name() {
        return section("language").get("name");
    }

    /** Returns {@code ltr} or {@code rtl}. */
    public String direction() {
        return section("language").get("direction");
    }

    /** Returns the locale for dates where the reader's region is unknown. */
    public Locale formats() {
        return Locale.forLanguageTag(section("language").get("formats"));
    }

    public Map<String, String> section(String name) {
        return sections.getOrDefault(name, Map.of());
    }

    /**
     * Returns a text with its placeholders filled in, or empty if the key is unknown or a value is missing. The value
     * {@code count} selects the plural form.
     */
    public Optional<String> say(String section, String key, Map<String, String> values) {
        Map<String, String> texts = section(section);
        String text = texts.getOrDefault(key + "_other", texts.get(key));
        if (texts.containsKey(key + "_other") && values.containsKey("count")) {
            String form = PluralRules.forLocale(Locale.forLanguageTag(tag)).select(Long.parseLong(values.get("count")));
            text = texts.getOrDefault(key + "_" + form, text);
        }
        if (text == null || !values.keySet().containsAll(placeholders(text))) {
            return Optional.empty();
        }
        return Optional.of(
                PLACEHOLDER.matcher(text).replaceAll(each -> Matcher.quoteReplacement(values.get(each.group(1)))));
    }

    /** Returns this language with its missing texts taken from another. The plural forms of a text are never mixed. */
    Language orElse(Language fallback) {
        var merged = new LinkedHashMap<String, Map<String, String>>();
        fallback.sections.forEach((name, defaults) -> {
            Map<String, String> own = section(name);
            var texts = new LinkedHashMap<>(defaults);
            texts.keySet().removeIf(key -> own.containsKey(stem(key)) || own.containsKey(stem(key) + "_other"));
            texts.putAll(own);
            merged.put(name, Collections.unmodifiableMap(texts));
        });
        return new Language(tag, Collections.unmodifiableMap(merged));
    }

    /** Returns a key without its plural suffix. */
    static String stem(String key) {
        return PLURAL_SUFFIX.matcher(key).replaceFirst("");
    }

    static Set<String> placeholders(String text) {
        return PLACEHOLDER.matcher(text).results().map(each -> each.group(1)).collect(Collectors.toSet());
    }
}
