package dlsms.service;

import dlsms.core.model.CustomTexts;
import dlsms.integration.language.Translations;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Caches the translations for the latest version of the library's own texts. Thread-safe. */
final class CurrentTranslations {

    private record Cached(List<CustomTexts> source, String defaultLanguage, Translations translations) {}

    private volatile Optional<Cached> cachedEntry = Optional.empty();

    Translations of(List<CustomTexts> customTexts, String defaultLanguage) {
        Optional<Cached> entry = cachedEntry;
        // Comparing by identity is enough, because the state replaces the list whenever a text changes.
        if (entry.isEmpty()
                || entry.get().source() != customTexts
                || !entry.get().defaultLanguage().equals(defaultLanguage)) {
            entry = Optional.of(new Cached(
                    customTexts,
                    defaultLanguage,
                    Translations.withCustomTexts(
                            customTexts.stream().collect(Collectors.toMap(CustomTexts::language, CustomTexts::texts)),
                            defaultLanguage)));
            cachedEntry = entry;
        }
        return entry.get().translations();
    }
}
