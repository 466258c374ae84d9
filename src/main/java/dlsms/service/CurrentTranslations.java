package dlsms.service;

import dlsms.core.seat.OwnTexts;
import dlsms.integration.language.Translations;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Caches the translations for the latest version of the library's own texts. Thread-safe. */
final class CurrentTranslations {

    private record Cached(List<OwnTexts> source, String defaultLanguage, Translations translations) {}

    private volatile Optional<Cached> cached = Optional.empty();

    Translations of(List<OwnTexts> own, String defaultLanguage) {
        Optional<Cached> known = cached;
        // The state replaces the list whenever a text changes.
        if (known.isEmpty()
                || known.get().source() != own
                || !known.get().defaultLanguage().equals(defaultLanguage)) {
            known = Optional.of(new Cached(
                    own,
                    defaultLanguage,
                    Translations.with(
                            own.stream().collect(Collectors.toMap(OwnTexts::language, OwnTexts::texts)),
                            defaultLanguage)));
            cached = known;
        }
        return known.get().translations();
    }
}
