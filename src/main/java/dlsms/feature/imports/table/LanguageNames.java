package dlsms.feature.imports.table;

import dlsms.core.model.value.TypedText;
import dlsms.integration.language.LanguageTags;
import dlsms.integration.language.Translations;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/** Maps the language names used by student information systems to language codes. */
final class LanguageNames {

    private static final Map<String, String> CODES_BY_NAME = new HashMap<>();

    static {
        for (String code : Locale.getISOLanguages()) {
            Locale language = Locale.of(code);
            Translations.bundled()
                    .displayNames(code)
                    .forEach(name -> CODES_BY_NAME.put(TypedText.comparisonKey(name), code));
            CODES_BY_NAME.put(TypedText.comparisonKey(language.getISO3Language()), code);
        }
        // Add the bibliographic codes that libraries use, and common Chinese names of languages.
        Map.of("ger", "de", "chi", "zh", "fre", "fr", "dut", "nl", "Mandarin", "zh", "汉语", "zh", "英文", "en", "德文", "de")
                .forEach((name, code) -> CODES_BY_NAME.put(TypedText.comparisonKey(name), code));
    }

    private LanguageNames() {}

    /** Returns a language's tag, such as "de" for "German" or "zh-TW" for "zh_TW". Unknown names stay unchanged. */
    static String toTag(String text) {
        String knownCode = CODES_BY_NAME.get(TypedText.comparisonKey(text));
        if (knownCode != null) {
            return knownCode;
        }
        // POSIX and Java locales can have a suffix, as in de_DE.UTF-8 or zh_TW_#Hant. English needs no region.
        return LanguageTags.normalize(text.replaceFirst("(?:[.@]|_#|(?<=^en)_).*", ""))
                .orElseGet(() -> text.replaceFirst("^([A-Za-z]{2})_.*", "$1"));
    }
}
