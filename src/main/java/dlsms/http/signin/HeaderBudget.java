package dlsms.http.signin;

import io.vertx.ext.web.RoutingContext;

/**
 * Keeps a response's headers within the default buffer of nginx and of the ingress controllers that are built on it.
 * They answer a larger response with 502.
 */
final class HeaderBudget {

    private static final int RESPONSE_HEADER_BYTES_MAX = 4_096;

    /** For the status line, the short headers and cookies that are set last, and those that proxies add. */
    private static final int RESERVED_BYTES = 600;

    private HeaderBudget() {}

    /** Returns whether the response has room for this ASCII text, in addition to its headers and cookies so far. */
    static boolean hasRoomFor(RoutingContext context, String text) {
        int headerBytes = context.response().headers().entries().stream()
                .mapToInt(header -> lineBytes(header.getKey(), header.getValue()))
                .sum();
        // Request and response share their cookies. Only those of the response have a path.
        int cookieBytes = context.request().cookies().stream()
                .filter(cookie -> cookie.getPath() != null)
                .mapToInt(cookie -> lineBytes("Set-Cookie", cookie.encode()))
                .sum();
        return headerBytes + cookieBytes + text.length() + RESERVED_BYTES <= RESPONSE_HEADER_BYTES_MAX;
    }

    private static int lineBytes(String name, String value) {
        return name.length() + value.length() + ": \r\n".length();
    }
}
