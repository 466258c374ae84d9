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

    private static final Pattern REFERENCE = Pattern.compile("\\{\\{([a-z]+:[\\w.-]+)}}");
    private static final int HEADER_CHARS_MAX = 250;

    private final Supplier<Translations> translations;
    private final TranslatedResponses responses = new TranslatedResponses();

    PageTemplates(Supplier<Translations> translations) {
        this.translations = translations;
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
        Translations current = translations.get();
        Language language = current.choose(preferred);
        return responses.get(
                current,
                language.tag() + file,
                () -> fill(template.plain().toString(), language, file.endsWith(".html")));
    }

    private static String fill(String template, Language language, boolean isHtml) {
        return REFERENCE.matcher(template).replaceAll(found -> {
            String key = found.group(1);
            String text = key.equals("language:tag")
                    ? language.tag()
                    : language.texts().get(key).general();
            return Matcher.quoteReplacement(isHtml ? Html.escaped(text) : jsonEscaped(text));
        });
    }

    private static String jsonEscaped(String text) {
        String quoted = new JsonPrimitive(text).toString();
        return quoted.substring(1, quoted.length() - 1);
    }
}
