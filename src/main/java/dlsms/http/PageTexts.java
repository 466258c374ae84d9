package dlsms.http;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import dlsms.integration.language.Language;
import dlsms.integration.language.Translations;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Serves one section of a language file as a JavaScript module, at {@code /texts/PREFERRED-LANGUAGES/SECTION.js}. */
final class PageTexts {

    private static final Pattern PATH_PATTERN = Pattern.compile("/texts/([A-Za-z0-9,-]{2,250})/([a-z]+)\\.js");
    private static final Gson JSON = new GsonBuilder().disableHtmlEscaping().create();

    private record Section(
            String language,
            String direction,
            String formats,
            Map<String, String> languages,
            List<String> englishPlurals,
            Map<String, String> texts) {}

    private final Supplier<Translations> translations;
    private final TranslatedResponses responseCache = new TranslatedResponses();

    PageTexts(Supplier<Translations> translations) {
        this.translations = translations;
    }

    void addTo(Router router) {
        router.route().order(StaticPages.ROUTE_ORDER).handler(this::handle);
    }

    private void handle(RoutingContext context) {
        Matcher path = PATH_PATTERN.matcher(context.request().path());
        if (!path.matches()
                || !StaticPages.READ_METHODS.contains(context.request().method())) {
            context.next();
            return;
        }
        Translations currentTexts = translations.get();
        Language language = currentTexts.choose(path.group(1).split(","));
        String section = path.group(2);
        if (!language.sections().containsKey(section)) {
            context.next();
            return;
        }
        context.response().putHeader("Access-Control-Allow-Origin", "*"); // for the widget on the library's website
        ResponseBody module = responseCache.get(
                currentTexts,
                language.tag() + "/" + section,
                () -> toScriptModule(section(currentTexts, language, section, List.of())));
        Responses.sendCacheable(context, "text/javascript; charset=utf-8", module, "no-cache");
    }

    /**
     * Returns a module that exports several sections by name.
     *
     * @param unusedPrefixes the beginnings of the keys that the page never shows
     */
    ResponseBody sectionsModule(
            Translations currentTexts, String[] preferredLanguages, List<String> names, List<String> unusedPrefixes) {
        Language language = currentTexts.choose(preferredLanguages);
        return responseCache.get(currentTexts, language.tag() + names + unusedPrefixes, () -> {
            var sections = new TreeMap<String, Section>();
            names.forEach(name -> sections.put(name, section(currentTexts, language, name, unusedPrefixes)));
            return toScriptModule(sections);
        });
    }

    private static Section section(
            Translations currentTexts, Language language, String name, List<String> unusedPrefixes) {
        var texts = new LinkedHashMap<>(language.section(name));
        texts.keySet().removeIf(key -> unusedPrefixes.stream().anyMatch(key::startsWith));
        return new Section(
                language.tag(),
                language.direction(),
                language.formatLocale().toLanguageTag(),
                currentTexts.names(),
                language.englishPluralKeys(name),
                texts);
    }

    private static String toScriptModule(Object content) {
        return "export default " + JSON.toJson(content);
    }
}
