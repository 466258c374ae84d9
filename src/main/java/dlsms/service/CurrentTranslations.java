package dlsms.service;

import dlsms.core.seat.OwnTexts;
import dlsms.integration.language.Translations;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Caches the translations for the latest version of the library's own texts. Thread-safe. */
final class CurrentTranslations {

    private record Cached(List<OwnTexts> source, Translations translations) {}

    private volatile Optional<Cached> cached = Optional.empty();

    Translations of(List<OwnTexts> own) {
        Optional<Cached> known = cached;
        // The state replaces the list whenever a text changes.
        if (known.isEmpty() || known.get().source() != own) {
            known = Optional.of(new Cached(
                    own,
                    Translations.with(own.stream().collect(Collectors.toMap(OwnTexts::language, OwnTexts::texts)))));
            cached = known;
        }
        return known.get().translations();
    }
}
