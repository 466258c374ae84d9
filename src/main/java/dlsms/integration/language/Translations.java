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
 * The available languages. A text comes from the language itself, else from its base language, else from English. At
 * each step the library's own text comes before the bundled one. Immutable and thread-safe.
 */
public final class Translations {

    static final String ENGLISH = "en";

    /** Longer tags are ignored, because the cost of matching one grows with the square of its length. */
    private static final int TAG_CHARS_MAX = 100;

    private static final Pattern WANTED = Pattern.compile("(?i)(?!und\\b)[a-z]{2,3}(-[a-z0-9-]+)?");

    /** Defers reading the files until the first use. */
    private static final class Bundled {
        static final Map<String, Map<String, Text>> FILES = LanguageFiles.bundled();
        static final Translations ALL = new Translations(Map.of(), "");
    }

    private final Map<String, Map<String, Text>> own = new TreeMap<>();
    private final NavigableMap<String, String> names = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final Map<String, Language> merged = new ConcurrentHashMap<>();

    private final LocaleMatcher matcher;
    private final String defaultLanguage;
    private final String ownTextsHash;

    private Translations(Map<String, Map<String, String>> entries, String wantedDefault) {
        var sorted = new TreeMap<String, Map<String, String>>();
        entries.forEach((tag, texts) -> sorted.put(tag, new TreeMap<>(texts)));
        ownTextsHash = Sha256.hex(sorted + wantedDefault);
        entries.forEach((tag, texts) -> own.put(tag, Text.group(texts)));
        Stream.concat(Bundled.FILES.keySet().stream(), own.keySet().stream()).forEach(tag -> names.put(tag, name(tag)));
        matcher = LocaleMatcher.builder()
                .setSupportedULocales(
                        names.keySet().stream().map(ULocale::forLanguageTag).toList())
                .setNoDefaultLocale()
                .build();
        defaultLanguage = match(wantedDefault).orElse(ENGLISH);
    }

    public static Translations bundled() {
        return Bundled.ALL;
    }

    /** Adds the library's own texts, by language tag and full key. Texts that fail {@link TextCheck} are ignored. */
    public static Translations with(Map<String, Map<String, String>> own) {
        return with(own, "");
    }

    /** @param defaultLanguage the language for readers whose own is unknown or unavailable; empty for English */
    public static Translations with(Map<String, Map<String, String>> own, String defaultLanguage) {
        return own.isEmpty() && defaultLanguage.isEmpty() ? bundled() : new Translations(own, defaultLanguage);
    }

    /** Returns the bundled English texts, which define the keys and their placeholders. */
    public static Map<String, Text> english() {
        return bundledFile(ENGLISH);
    }

    /** Returns the texts in a bundled file, or none if the language has no file. */
    public static Map<String, Text> bundledFile(String tag) {
        return Collections.unmodifiableMap(Bundled.FILES.getOrDefault(tag, Map.of()));
    }

    /** Returns the library's own texts in a language, including those that are ignored. */
    public Map<String, Text> ownFile(String tag) {
        return Collections.unmodifiableMap(own.getOrDefault(tag, Map.of()));
    }

    /** Returns a hash that is the same on all nodes, and changes with the library's own texts and default language. */
    public String ownTextsHash() {
        return ownTextsHash;
    }

    /** Returns each language's name for itself, by tag. */
    public SortedMap<String, String> names() {
        return Collections.unmodifiableSortedMap(names);
    }

    public List<Language> all() {
        return names.keySet().stream().map(this::language).toList();
    }

    /** Returns what a language is called in itself and in each available language. */
    public Stream<String> displayNames(String tag) {
        return Stream.concat(names.keySet().stream(), Stream.of(tag))
                .map(ULocale::forLanguageTag)
                .map(ULocale.forLanguageTag(tag)::getDisplayLanguage);
    }

    /** Returns the available language that suits the preferred ones best, or else the default language. */
    public Language choose(String... preferred) {
        return language(match(preferred).orElse(defaultLanguage));
    }

    /** Returns a language as it would be without the library's own file for it. The language need not exist. */
    public Language defaults(String tag) {
        return merge(tag, false);
    }

    /** Returns what would be wrong with a language's description if the library had these texts for it. */
    public List<String> descriptionProblems(String tag, Map<String, Text> ownTexts) {
        var file = new LinkedHashMap<>(bundledFile(tag));
        file.putAll(ownTexts);
        return TextCheck.descriptionProblems(tag, file, names);
    }

    /** Finds the closest language: {@code de} for {@code de-AT}, {@code zh-TW} for {@code zh-HK}, and so on. */
    private Optional<String> match(String... preferred) {
        List<String> wanted = Stream.of(preferred)
                .filter(tag ->
                        tag.length() <= TAG_CHARS_MAX && WANTED.matcher(tag).matches())
                .toList();
        if (!wanted.isEmpty() && names.containsKey(wanted.getFirst())) {
            return Optional.of(names.ceilingKey(wanted.getFirst())); // ICU takes zh and zh-CN for the same
        }
        // ICU never offers another script, but it is closer than another language.
        List<ULocale> locales = wanted.stream()
                .flatMap(tag -> Stream.concat(Stream.of(tag), variants(tag)))
                .map(ULocale::forLanguageTag)
                .toList();
        int index = matcher.getBestMatchResult(locales).getSupportedIndex();
        return index < 0
                ? Optional.empty()
                : names.keySet().stream().skip(index).findFirst();
    }

    /** Returns the available tags that have the same base language. */
    private Stream<String> variants(String tag) {
        String base = tag.split("-", 2)[0];
        return names.subMap(base, base + ".").keySet().stream();
    }

    private String name(String tag) {
        return Optional.ofNullable(ownFile(tag).get(Language.NAME))
                .filter(text -> isUsable(tag, text))
                .or(() -> Optional.ofNullable(bundledFile(tag).get(Language.NAME)))
                .map(Text::general)
                .orElse(tag);
    }

    private Language language(String tag) {
        // Unlike computeIfAbsent, this never makes the main loop wait for another thread.
        if (!merged.containsKey(tag)) {
            merged.putIfAbsent(tag, merge(tag, true));
        }
        return merged.get(tag);
    }

    private Language merge(String tag, boolean withOwnFile) {
        List<String> bases = LanguageTags.withBases(tag);
        var texts = new LinkedHashMap<>(english());
        var inEnglish = new HashSet<>(texts.keySet());
        for (String layer : Stream.concat(Stream.of(ENGLISH), bases.reversed().stream())
                .distinct()
                .toList()) {
            Stream<Text> bundled = bundledFile(layer).values().stream().filter(text -> texts.containsKey(text.key()));
            Stream<Text> overrides = ownFile(layer).values().stream()
                    .filter(text -> (withOwnFile || !layer.equals(tag)) && isUsable(layer, text));
            Stream.concat(bundled, overrides).forEach(text -> {
                texts.put(text.key(), text);
                if (bases.contains(layer)) {
                    inEnglish.remove(text.key());
                }
            });
        }
        return new Language(tag, texts, inEnglish);
    }

    private static boolean isUsable(String tag, Text text) {
        return TextCheck.problem(tag, text).isEmpty();
    }
}
