package dlsms.http;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import dlsms.integration.language.Language;
import dlsms.integration.language.Translations;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Serves a section of a language file as a script module, at {@code /texts/PREFERRED-LANGUAGES/SECTION.js}. */
final class PageTexts {

    private static final Pattern PATH = Pattern.compile("/texts/([A-Za-z0-9,-]{2,250})/([a-z]+)\\.js");
    private static final Gson JSON = new GsonBuilder().disableHtmlEscaping().create();

    private record Section(
            String language,
            String direction,
            String formats,
            Map<String, String> languages,
            Map<String, String> texts) {}

    private final Map<String, EncodedMessage> modules = new ConcurrentHashMap<>();

    void addTo(Router router) {
        router.route().order(StaticPages.ORDER).handler(this::handle);
    }

    private void handle(RoutingContext context) {
        Matcher path = PATH.matcher(context.request().path());
        if (!path.matches() || !StaticPages.READING.contains(context.request().method())) {
            context.next();
            return;
        }
        Language language = Translations.bundled().choose(path.group(1).split(","));
        String section = path.group(2);
        if (!language.sections().containsKey(section)) {
            context.next();
            return;
        }
        context.response().putHeader("Access-Control-Allow-Origin", "*"); // for the widget on the library's website
        EncodedMessage module =
                modules.computeIfAbsent(language.tag() + "/" + section, key -> encode(language, section));
        Responses.cacheable(context, "text/javascript; charset=utf-8", module, "no-cache");
    }

    private static EncodedMessage encode(Language language, String name) {
        var names = new TreeMap<String, String>();
        Translations.bundled().all().forEach(each -> names.put(each.tag(), each.name()));
        var section = new Section(
                language.tag(),
                language.direction(),
                language.formats().toLanguageTag(),
                names,
                language.section(name));
        return EncodedMessage.of("export default " + JSON.toJson(section));
    }
}
