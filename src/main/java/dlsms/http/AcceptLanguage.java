package dlsms.http;

import io.vertx.ext.web.RoutingContext;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the Accept-Language header. */
final class AcceptLanguage {

    private static final int HEADER_CHARS_MAX = 250;

    private AcceptLanguage() {}

    /** Returns the tags of the browser's languages. */
    static String[] tags(RoutingContext context) {
        String header = Optional.ofNullable(context.request().getHeader("Accept-Language"))
                .orElse("");
        // Browsers list the languages in order of preference, so the weights are not needed.
        return Stream.of(header.substring(0, Math.min(header.length(), HEADER_CHARS_MAX))
                        .split(","))
                .map(each -> each.split(";", 2)[0].strip())
                .toArray(String[]::new);
    }
}
