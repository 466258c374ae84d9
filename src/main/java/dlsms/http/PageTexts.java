package dlsms.http;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import dlsms.integration.language.Language;
import dlsms.integration.language.Translations;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Serves a section of a language as a script module, at {@code /texts/PREFERRED-LANGUAGES/SECTION.js}, and fills in
 * the texts of HTML files and the web manifest. Each response is encoded once per change of the texts.
 */
final class PageTexts {

    private static final Pattern PATH = Pattern.compile("/texts/([A-Za-z0-9,-]{2,250})/([a-z]+)\\.js");
    private static final Pattern REFERENCE = Pattern.compile("\\{\\{([a-z]+:[\\w.-]+)}}");
    private static final int HEADER_CHARS_MAX = 250;
    private static final Gson JSON = new GsonBuilder().disableHtmlEscaping().create();

    private record Section(
            String language,
            String direction,
            String formats,
            Map<String, String> languages,
            List<String> englishPlurals,
            Map<String, String> texts) {}

    private record Cache(Translations translations, Map<String, EncodedMessage> responses) {}

    private final Supplier<Translations> translations;
    private volatile Optional<Cache> cache = Optional.empty();

    PageTexts(Supplier<Translations> translations) {
        this.translations = translations;
    }

    void addTo(Router router) {
        router.route().order(StaticPages.ORDER).handler(this::handle);
    }

    private void handle(RoutingContext context) {
        Matcher path = PATH.matcher(context.request().path());
        if (!path.matches() || !StaticPages.READING.contains(context.request().method())) {
            context.next();
            return;
        }
        Cache current = current();
        Language language = current.translations().choose(path.group(1).split(","));
        String section = path.group(2);
        if (!language.sections().containsKey(section)) {
            context.next();
            return;
        }
        context.response().putHeader("Access-Control-Allow-Origin", "*"); // for the widget on the library's website
        EncodedMessage module = current.responses()
                .computeIfAbsent(
                        language.tag() + "/" + section,
                        key -> encode(language, section, current.translations().names()));
        Responses.cacheable(context, "text/javascript; charset=utf-8", module, "no-cache");
    }

    /** Returns a file in the browser's language, with references such as {@code {{app:name}}} replaced. */
    EncodedMessage filled(RoutingContext context, String file, EncodedMessage template) {
        String header = Optional.ofNullable(context.request().getHeader("Accept-Language"))
                .orElse("");
        // Browsers list the languages in order of preference, so the weights are not needed.
        String[] preferred = Stream.of(header.substring(0, Math.min(header.length(), HEADER_CHARS_MAX))
                        .split(","))
                .map(each -> each.split(";", 2)[0].strip())
                .toArray(String[]::new);
        Cache current = current();
        Language language = current.translations().choose(preferred);
        return current.responses()
                .computeIfAbsent(
                        language.tag() + file,
                        key -> fill(template.plain().toString(), language, file.endsWith(".html")));
    }

    private static EncodedMessage fill(String template, Language language, boolean isHtml) {
        return EncodedMessage.of(REFERENCE.matcher(template).replaceAll(found -> {
            String key = found.group(1);
            String text = key.equals("language:tag")
                    ? language.tag()
                    : language.texts().get(key).general();
            return Matcher.quoteReplacement(
                    isHtml
                            ? text.replace("&", "&amp;").replace("<", "&lt;").replace("\"", "&quot;")
                            : text.replace("\\", "\\\\").replace("\"", "\\\""));
        }));
    }

    private Cache current() {
        Translations now = translations.get();
        return cache.filter(known -> known.translations() == now).orElseGet(() -> {
            var empty = new Cache(now, new ConcurrentHashMap<>());
            cache = Optional.of(empty);
            return empty;
        });
    }

    private static EncodedMessage encode(Language language, String name, Map<String, String> names) {
        var section = new Section(
                language.tag(),
                language.direction(),
                language.formats().toLanguageTag(),
                names,
                language.englishPlurals(name),
                language.section(name));
        return EncodedMessage.of("export default " + JSON.toJson(section));
    }
}
