package dlsms.http;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import dlsms.integration.language.Language;
import dlsms.integration.language.Translations;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Serves a section of a language as a script module, at {@code /texts/PREFERRED-LANGUAGES/SECTION.js}. */
final class PageTexts {

    private static final Pattern PATH = Pattern.compile("/texts/([A-Za-z0-9,-]{2,250})/([a-z]+)\\.js");
    private static final Gson JSON = new GsonBuilder().disableHtmlEscaping().create();

    private record Section(
            String language,
            String direction,
            String formats,
            Map<String, String> languages,
            List<String> englishPlurals,
            Map<String, String> texts) {}

    private final Supplier<Translations> translations;
    private final TranslatedResponses responses = new TranslatedResponses();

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
        Translations current = translations.get();
        Language language = current.choose(path.group(1).split(","));
        String section = path.group(2);
        if (!language.sections().containsKey(section)) {
            context.next();
            return;
        }
        context.response().putHeader("Access-Control-Allow-Origin", "*"); // for the widget on the library's website
        EncodedMessage module = responses.get(
                current, language.tag() + "/" + section, () -> module(language, section, current.names()));
        Responses.cacheable(context, "text/javascript; charset=utf-8", module, "no-cache");
    }

    private static String module(Language language, String name, Map<String, String> names) {
        var section = new Section(
                language.tag(),
                language.direction(),
                language.formats().toLanguageTag(),
                names,
                language.englishPlurals(name),
                language.section(name));
        return "export default " + JSON.toJson(section);
    }
}
