package dlsms.integration.language;

import com.ibm.icu.util.LocaleMatcher;
import com.ibm.icu.util.ULocale;
import dlsms.engine.hash.Sha256;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The available languages. A text is looked up in the requested language (such as {@code pt-BR}), then in its base
 * language ({@code pt}), and finally in English. In each language, the library's own text takes precedence over the
 * bundled text. Immutable and thread-safe.
 */
public final class Translations {

    static final String ENGLISH = "en";

    /** Longer tags are ignored, because the cost of matching one grows with the square of its length. */
    private static final int TAG_CHARS_MAX = 100;

    private static final Pattern ACCEPTED_TAG = Pattern.compile("(?i)(?!und\\b)[a-z]{2,3}(-[a-z0-9-]+)?");

    /** Defers reading the files until the first use. */
    private static final class BundledTextsHolder {
        static final Map<String, Map<String, LocalizedText>> FILES = LanguageFiles.readBundled();
        static final Translations ALL = new Translations(Map.of(), "");
    }

    private final Map<String, Map<String, LocalizedText>> customTexts = new TreeMap<>();
    private final NavigableMap<String, String> namesByTag = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final Map<String, Language> mergedLanguages = new ConcurrentHashMap<>();

    private final LocaleMatcher matcher;
    private final String defaultLanguage;
    private final String customTextsHash;

    private Translations(Map<String, Map<String, String>> entries, String preferredDefault) {
        var sortedEntries = new TreeMap<String, Map<String, String>>();
        entries.forEach((tag, texts) -> sortedEntries.put(tag, new TreeMap<>(texts)));
        customTextsHash = Sha256.hex(sortedEntries + preferredDefault);
        entries.forEach((tag, texts) -> customTexts.put(tag, LocalizedText.groupByBaseKey(texts)));
        Stream.concat(BundledTextsHolder.FILES.keySet().stream(), customTexts.keySet().stream())
                .forEach(tag -> namesByTag.put(tag, resolveName(tag)));
        matcher = LocaleMatcher.builder()
                .setSupportedULocales(namesByTag.keySet().stream()
                        .map(ULocale::forLanguageTag)
                        .toList())
                .setNoDefaultLocale()
                .build();
        defaultLanguage = findClosestTag(preferredDefault).orElse(ENGLISH);
    }

    public static Translations bundled() {
        return BundledTextsHolder.ALL;
    }

    /**
     * Adds the library's own texts, by language tag and full key. Texts that fail {@link TranslationValidator} are
     * ignored.
     */
    public static Translations withCustomTexts(Map<String, Map<String, String>> custom) {
        return withCustomTexts(custom, "");
    }

    /**
     * @param defaultLanguage the language to use if a reader's preferred language is unknown or unavailable; empty for
     *     English
     */
    public static Translations withCustomTexts(Map<String, Map<String, String>> custom, String defaultLanguage) {
        return custom.isEmpty() && defaultLanguage.isEmpty() ? bundled() : new Translations(custom, defaultLanguage);
    }

    /** Returns the bundled English texts, which define the keys and their placeholders. */
    public static Map<String, LocalizedText> english() {
        return bundledFile(ENGLISH);
    }

    /** Returns the texts in a bundled file, or none if the language has no file. */
    public static Map<String, LocalizedText> bundledFile(String tag) {
        return Collections.unmodifiableMap(BundledTextsHolder.FILES.getOrDefault(tag, Map.of()));
    }

    /**
     * Returns the library's own texts in a language, including texts that are not used because they fail validation.
     */
    public Map<String, LocalizedText> customFile(String tag) {
        return Collections.unmodifiableMap(customTexts.getOrDefault(tag, Map.of()));
    }

    /** Returns a hash of the library's own texts and its default language. All nodes compute the same hash. */
    public String customTextsHash() {
        return customTextsHash;
    }

    /** Returns the native name of each language, such as "Deutsch", keyed by language tag. */
    public SortedMap<String, String> names() {
        return Collections.unmodifiableSortedMap(namesByTag);
    }

    public List<Language> all() {
        return namesByTag.keySet().stream().map(this::language).toList();
    }

    /** Returns a language's native name, and its name in each available language. */
    public Stream<String> displayNames(String tag) {
        return Stream.concat(namesByTag.keySet().stream(), Stream.of(tag))
                .map(ULocale::forLanguageTag)
                .map(ULocale.forLanguageTag(tag)::getDisplayLanguage);
    }

    /** Returns the available language that suits the preferred ones best, or else the default language. */
    public Language choose(String... preferredTags) {
        return language(findClosestTag(preferredTags).orElse(defaultLanguage));
    }

    /**
     * Returns the texts that a language would have if the library had no custom texts for that language. The tag need
     * not be one of the available languages.
     */
    public Language defaults(String tag) {
        return mergeTexts(tag, false);
    }

    /** Checks the name, direction and formats that a language would have with these texts. Returns the problems. */
    public List<String> validateDescription(String tag, Map<String, LocalizedText> proposedTexts) {
        var file = new LinkedHashMap<>(bundledFile(tag));
        file.putAll(proposedTexts);
        return TranslationValidator.validateMetadata(tag, file, namesByTag);
    }

    /** Finds the closest language: {@code de} for {@code de-AT}, {@code zh-TW} for {@code zh-HK}, and so on. */
    private Optional<String> findClosestTag(String... preferredTags) {
        List<String> candidates = Stream.of(preferredTags)
                .filter(tag -> tag.length() <= TAG_CHARS_MAX
                        && ACCEPTED_TAG.matcher(tag).matches())
                .toList();
        if (!candidates.isEmpty() && namesByTag.containsKey(candidates.getFirst())) {
            return Optional.of(namesByTag.ceilingKey(candidates.getFirst())); // ICU treats zh and zh-CN as equal
        }
        // Readers prefer their own language in another script to a foreign language, but ICU never matches tags whose
        // scripts differ, such as zh-Hans and zh-Hant. Therefore, after each preferred tag, insert all available tags
        // of the same base language.
        List<ULocale> locales = candidates.stream()
                .flatMap(tag -> Stream.concat(Stream.of(tag), findVariants(tag)))
                .map(ULocale::forLanguageTag)
                .toList();
        int index = matcher.getBestMatchResult(locales).getSupportedIndex();
        return index < 0
                ? Optional.empty()
                : namesByTag.keySet().stream().skip(index).findFirst();
    }

    /** Returns the available tags that have the same base language. */
    private Stream<String> findVariants(String tag) {
        String base = tag.split("-", 2)[0];
        return namesByTag.subMap(base, base + ".").keySet().stream();
    }

    private String resolveName(String tag) {
        return Optional.ofNullable(customFile(tag).get(Language.NAME_KEY))
                .filter(text -> isUsable(tag, text))
                .or(() -> Optional.ofNullable(bundledFile(tag).get(Language.NAME_KEY)))
                .map(LocalizedText::defaultForm)
                .orElse(tag);
    }

    private Language language(String tag) {
        // Unlike computeIfAbsent, this never makes the main loop wait for another thread.
        if (!mergedLanguages.containsKey(tag)) {
            mergedLanguages.putIfAbsent(tag, mergeTexts(tag, true));
        }
        return mergedLanguages.get(tag);
    }

    private Language mergeTexts(String tag, boolean includeCustom) {
        List<String> fallbackTags = LanguageTags.fallbackChain(tag);
        var texts = new LinkedHashMap<>(english());
        var fallbackKeys = new HashSet<>(texts.keySet());
        for (String layer : Stream.concat(Stream.of(ENGLISH), fallbackTags.reversed().stream())
                .distinct()
                .toList()) {
            Stream<LocalizedText> bundledTexts =
                    bundledFile(layer).values().stream().filter(text -> texts.containsKey(text.key()));
            Stream<LocalizedText> overrides = customFile(layer).values().stream()
                    .filter(text -> (includeCustom || !layer.equals(tag)) && isUsable(layer, text));
            Stream.concat(bundledTexts, overrides).forEach(text -> {
                texts.put(text.key(), text);
                if (fallbackTags.contains(layer)) {
                    fallbackKeys.remove(text.key());
                }
            });
        }
        return new Language(tag, texts, fallbackKeys);
    }

    private static boolean isUsable(String tag, LocalizedText text) {
        return TranslationValidator.validate(tag, text).isEmpty();
    }
}
