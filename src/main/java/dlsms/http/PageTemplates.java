package dlsms.http;

import com.google.gson.JsonPrimitive;
import dlsms.integration.language.Html;
import dlsms.integration.language.Language;
import dlsms.integration.language.Translations;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Fills in the texts of HTML files and the web manifest. */
final class PageTemplates {

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\{([a-z]+:[\\w.-]+)}}");
    private static final int HEADER_CHARS_MAX = 250;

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
        return render(translations.get(), preferredLanguages(context), file);
    }

    /** Returns the tags of the browser's languages. */
    static String[] preferredLanguages(RoutingContext context) {
        String header = Optional.ofNullable(context.request().getHeader("Accept-Language"))
                .orElse("");
        // Browsers list the languages in order of preference, so the weights are not needed.
        return Stream.of(header.substring(0, Math.min(header.length(), HEADER_CHARS_MAX))
                        .split(","))
                .map(each -> each.split(";", 2)[0].strip())
                .toArray(String[]::new);
    }

    ResponseBody render(Translations currentTexts, String[] preferredLanguages, String file) {
        Language language = currentTexts.choose(preferredLanguages);
        return responseCache.get(
                currentTexts, language.tag() + file, () -> fillPlaceholders(file, currentTexts, language));
    }

    private static String fillPlaceholders(String file, Translations currentTexts, Language language) {
        String template = StaticPages.readResource("pages" + file).replace("{{page:not-started}}", NOT_STARTED_HTML);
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
