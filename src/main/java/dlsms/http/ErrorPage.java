package dlsms.http;

import dlsms.integration.language.Html;
import dlsms.integration.language.Language;
import dlsms.integration.language.Translations;
import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.RoutingContext;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Renders an error as an HTML page for browsers. nginx.conf has the same page for its errors. */
final class ErrorPage {

    /**
     * Matches the Accept header of a browser navigation. Excludes old Java clients, whose default header starts with
     * "text/html, image/gif".
     */
    private static final Pattern BROWSER_ACCEPT_HEADER = Pattern.compile("text/html(?!, image/gif)");

    static final String SECURITY_POLICY = "default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'none'";

    private static final String CONTEXT_KEY = "error-page";

    /** The page's template. It is self-contained, because a starting or stopping node serves no other files. */
    private static final String HTML = """
            <!doctype html><html lang="%s" dir="%s"><meta name="viewport" content="width=device-width">
            <meta name="color-scheme" content="light dark"><title>%s</title>
            <main style="font-family:system-ui,sans-serif;max-width:36em;margin:3em auto;padding:0 1em">
            <h1>%s</h1><p><a href="/">%s</a></p><p lang="en"><small>%s: %s</small></p></main></html>
            """;

    private final Supplier<Translations> translations;

    ErrorPage(Supplier<Translations> translations) {
        this.translations = translations;
    }

    /** Enables HTML error pages for the request if it is a browser navigation. */
    void enableForBrowser(RoutingContext context) {
        String acceptHeader = context.request().getHeader(HttpHeaders.ACCEPT);
        if (acceptHeader != null && BROWSER_ACCEPT_HEADER.matcher(acceptHeader).lookingAt()) {
            context.put(CONTEXT_KEY, this);
        }
    }

    static boolean isEnabled(RoutingContext context) {
        return context.get(CONTEXT_KEY) != null;
    }

    /** @param detail the error message that an API client would receive */
    static String render(RoutingContext context, int status, String detail) {
        Language language =
                context.<ErrorPage>get(CONTEXT_KEY).translations.get().choose(AcceptLanguage.tags(context));
        return HTML.formatted(
                Html.escape(language.tag()),
                escapedText(language, "language:direction"),
                escapedText(language, "app:name"),
                escapedText(language, status == 404 ? "app:not-found" : "app:not-shown"),
                escapedText(language, "app:start-page"),
                status,
                Html.escape(detail));
    }

    private static String escapedText(Language language, String key) {
        return Html.escape(language.texts().get(key).defaultForm());
    }
}
