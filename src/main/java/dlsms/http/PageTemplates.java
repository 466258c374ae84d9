package dlsms.http;

import com.google.gson.JsonPrimitive;
import dlsms.integration.language.Html;
import dlsms.integration.language.Language;
import dlsms.integration.language.Translations;
import io.vertx.ext.web.RoutingContext;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Fills in the texts of HTML files and the web manifest. */
final class PageTemplates {

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\{([a-z]+:[\\w.-]+)}}");

    private static final String NOT_STARTED_HTML =
            "<p class=\"not-started\" hidden>{{app:not-started}} <button>{{app:reload}}</button></p><script>"
                    + StaticPages.INLINE_SCRIPT + "</script>";

    private final Supplier<Translations> translations;
    private final TranslatedResponses responseCache = new TranslatedResponses();

    PageTemplates(Supplier<Translations> translations) {
        this.translations = translations;
    }

    /** Returns a file in the browser's language, with references such as {@code {{app:name}}} replaced. */
    ResponseBody render(RoutingContext context, String file) {
        return render(translations.get(), AcceptLanguage.tags(context), file);
    }

    ResponseBody render(Translations currentTexts, String[] preferredLanguages, String file) {
        Language language = currentTexts.choose(preferredLanguages);
        return responseCache.get(
                currentTexts, language.tag() + file, () -> fillPlaceholders(file, currentTexts, language));
    }

    private static String fillPlaceholders(String file, Translations currentTexts, Language language) {
        String template = JarFiles.readText("pages" + file).replace("{{page:not-started}}", NOT_STARTED_HTML);
        return PLACEHOLDER.matcher(template).replaceAll(found -> {
            String text = switch (found.group(1)) {
                case "language:tag" -> language.tag();
                case "page:files" -> PageBundles.filesPath();
                case "page:texts" -> PageBundles.textsPath(currentTexts);
                default -> language.texts().get(found.group(1)).defaultForm();
            };
            return Matcher.quoteReplacement(file.endsWith(".html") ? Html.escape(text) : jsonEscaped(text));
        });
    }

    private static String jsonEscaped(String text) {
        String quoted = new JsonPrimitive(text).toString();
        return quoted.substring(1, quoted.length() - 1);
    }
}
