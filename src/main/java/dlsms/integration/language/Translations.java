package dlsms.integration.language;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The available languages, each completed with English texts. Immutable. */
public final class Translations {

    private static final String ENGLISH = "en";

    /** Defers reading the files until the first use. */
    private static final class Bundled {
        static final Translations ALL = new Translations(LanguageFiles.bundled());
    }

    private final SortedMap<String, Language> byTag = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    private Translations(List<Language> files) {
        files.forEach(file -> byTag.put(file.tag(), file));
        Language english = byTag.get(ENGLISH);
        byTag.replaceAll((tag, file) -> file.orElse(english));
    }

    public static Translations bundled() {
        return Bundled.ALL;
    }

    public List<Language> all() {
        return List.copyOf(byTag.values());
    }

    /** Returns the first preferred language that is available, or English. The tag {@code de-AT} also matches German. */
    public Language choose(String... preferred) {
        for (String wanted : preferred) {
            for (String tag = wanted; !tag.isEmpty(); tag = tag.substring(0, Math.max(tag.lastIndexOf('-'), 0))) {
                if (byTag.containsKey(tag)) {
                    return byTag.get(tag);
                }
            }
        }
        return byTag.get(ENGLISH);
    }
}
