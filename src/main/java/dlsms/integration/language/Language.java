package dlsms.integration.language;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;

/** All user-facing texts in one language. Immutable. */
public final class Language {

    static final String NAME_KEY = "language:name";
    static final String DIRECTION_KEY = "language:direction";
    static final String FORMATS_KEY = "language:formats";

    private static final char RIGHT_TO_LEFT_MARK = '\u200f';

    private final String tag;
    private final Map<String, LocalizedText> texts;
    private final Set<String> fallbackKeys;
    private final Map<String, Map<String, String>> sections = new LinkedHashMap<>();

    /** @param fallbackKeys the keys of the texts that fall back to English */
    Language(String tag, Map<String, LocalizedText> texts, Set<String> fallbackKeys) {
        this.tag = tag;
        this.texts = Collections.unmodifiableMap(texts);
        this.fallbackKeys = fallbackKeys;
        for (LocalizedText text : texts.values()) {
            var forms = new LinkedHashMap<>(text.forms());
            if (text.isPlural()) {
                forms.putIfAbsent(text.key() + "_other", text.defaultForm()); // the pages fall back to this form
            }
            forms.forEach((key, wording) -> {
                String[] parts = key.split(":", 2);
                sections.computeIfAbsent(parts[0], any -> new LinkedHashMap<>()).put(parts[1], wording);
            });
        }
        sections.replaceAll((name, section) -> Collections.unmodifiableMap(section));
    }

    /** Returns the language tag, such as {@code de} or {@code pt-BR}. */
    public String tag() {
        return tag;
    }

    /** Returns {@code ltr} or {@code rtl}. */
    public String direction() {
        return texts.get(DIRECTION_KEY).defaultForm();
    }

    public boolean isRightToLeft() {
        return direction().equals("rtl");
    }

    /**
     * Prefixes a line of plain text with a right-to-left mark if this language is written right to left. Without the
     * mark, a line that begins with a seat label in Latin letters would be displayed left to right.
     */
    public String withDirectionMark(String line) {
        return isRightToLeft() && !line.isEmpty() ? RIGHT_TO_LEFT_MARK + line : line;
    }

    /** Returns the locale that is used to format dates if the reader's region is unknown. */
    public Locale formatLocale() {
        return Locale.forLanguageTag(texts.get(FORMATS_KEY).defaultForm());
    }

    /** Returns all texts by {@link LocalizedText#key}. */
    public Map<String, LocalizedText> texts() {
        return texts;
    }

    /** Returns all texts in the structure of a language file. */
    public Map<String, Map<String, String>> sections() {
        return Collections.unmodifiableMap(sections);
    }

    public Map<String, String> section(String name) {
        return sections.getOrDefault(name, Map.of());
    }

    /** Returns whether the text is shown in English because it has no translation. */
    public boolean isUntranslated(String key) {
        return fallbackKeys.contains(key)
                && !key.startsWith("language:")
                && texts.get(key).hasWords();
    }

    /**
     * Returns the keys of a section's plural texts that fall back to English. These need English plural rules, which
     * may differ from the language's own: in French, for example, 0 is singular.
     */
    public List<String> englishPluralKeys(String section) {
        return fallbackKeys.stream()
                .filter(key -> key.startsWith(section + ":") && texts.get(key).isPlural())
                .map(key -> key.substring(section.length() + 1))
                .sorted()
                .toList();
    }

    /**
     * Returns a text with its placeholders filled in, or empty if the key is unknown or a value is missing. The value
     * {@code count} selects the plural form.
     */
    public Optional<String> format(String section, String key, Map<String, String> values) {
        return Optional.ofNullable(texts.get(section + ":" + key))
                .map(text -> selectForm(text, values))
                .filter(wording -> values.keySet().containsAll(LocalizedText.findPlaceholders(wording)))
                .map(wording -> LocalizedText.PLACEHOLDER
                        .matcher(wording)
                        .replaceAll(each -> Matcher.quoteReplacement(values.get(each.group(1)))));
    }

    /** Like {@link #format}, but for a group room uses the text's {@code _room} variant if it has one. */
    public Optional<String> formatForSeat(String section, String key, boolean isRoom, Map<String, String> values) {
        boolean hasVariant = isRoom && section(section).containsKey(key + "_room");
        return format(section, hasVariant ? key + "_room" : key, values);
    }

    /** Joins the sentences that are not empty. Not every language puts a space between them. */
    public String joinSentences(List<String> sentences) {
        return sentences.stream()
                .filter(sentence -> !sentence.isEmpty())
                .reduce((first, second) -> format("email", "sentences", Map.of("first", first, "second", second))
                        .orElseThrow())
                .orElse("");
    }

    private String selectForm(LocalizedText text, Map<String, String> values) {
        if (!text.isPlural() || !values.containsKey("count")) {
            return text.defaultForm();
        }
        String form = LocalizedText.pluralRules(fallbackKeys.contains(text.key()) ? Translations.ENGLISH : tag)
                .select(Long.parseLong(values.get("count")));
        return text.form(text.key() + "_" + form);
    }
}
