package dlsms.service;

import dlsms.core.model.CustomTexts;
import dlsms.integration.language.Translations;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Caches the translations for the latest version of the library's own texts. Thread-safe. */
final class CurrentTranslations {

    private record Cached(List<CustomTexts> source, String defaultLanguage, Translations translations) {}

    private volatile Optional<Cached> cached = Optional.empty();

    Translations of(List<CustomTexts> own, String defaultLanguage) {
        Optional<Cached> known = cached;
        // Comparing by identity is enough, because the state replaces the list whenever a text changes.
        if (known.isEmpty()
                || known.get().source() != own
                || !known.get().defaultLanguage().equals(defaultLanguage)) {
            known = Optional.of(new Cached(
                    own,
                    defaultLanguage,
                    Translations.withCustomTexts(
                            own.stream().collect(Collectors.toMap(CustomTexts::language, CustomTexts::texts)),
                            defaultLanguage)));
            cached = known;
        }
        return known.get().translations();
    }
}
