package dlsms.http;

import dlsms.integration.language.Translations;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Caches encoded responses until the library changes its texts. Thread-safe. */
final class TranslatedResponses {

    private record Cache(Translations translations, Map<String, ResponseBody> responses) {}

    private volatile Optional<Cache> cache = Optional.empty();

    ResponseBody get(Translations translations, String key, Supplier<String> content) {
        Cache current = cache.filter(known -> known.translations() == translations)
                .orElseGet(() -> {
                    var empty = new Cache(translations, new ConcurrentHashMap<>());
                    cache = Optional.of(empty);
                    return empty;
                });
        return current.responses().computeIfAbsent(key, any -> ResponseBody.of(content.get()));
    }
}
