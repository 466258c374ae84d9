package dlsms.http;

import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.util.List;

/**
 * Allows cross-origin (CORS) requests from the origins that an operator has listed. Vert.x's CORS handler is
 * unsuitable, because it also refuses this site's own pages unless their origin is listed.
 */
final class CorsPolicy {

    /** How long a browser may cache a preflight response. */
    private static final String MAX_AGE_SECONDS = "600";

    /** The only endpoint that returns no personal data. Any site may read its response, and proxies may cache it. */
    static final String FREE_SEATS_PATH = "/v1/free";

    private final List<String> allowedOrigins;

    CorsPolicy(List<String> allowedOrigins) {
        this.allowedOrigins = allowedOrigins;
    }

    void handle(RoutingContext context) {
        HttpServerRequest request = context.request();
        if (request.path().equals(FREE_SEATS_PATH)) {
            context.response().putHeader("Access-Control-Allow-Origin", "*");
            context.next();
            return;
        }
        HttpServerResponse response = context.response().putHeader("Vary", "Origin");
        String origin = request.getHeader("Origin");
        if (origin == null || !allowedOrigins.contains(origin)) {
            context.next();
            return;
        }
        response.putHeader("Access-Control-Allow-Origin", origin)
                .putHeader("Access-Control-Expose-Headers", "ETag, Retry-After, Idempotency-Replayed, X-Dlsms-Index");
        if (request.method() == HttpMethod.OPTIONS && request.getHeader("Access-Control-Request-Method") != null) {
            response.putHeader("Access-Control-Allow-Methods", "GET, POST, PATCH, DELETE")
                    .putHeader(
                            "Access-Control-Allow-Headers",
                            "Authorization, Content-Type, Idempotency-Key, If-None-Match, Last-Event-ID, "
                                    + "X-Dlsms-Consistency, X-Dlsms-Min-Index")
                    .putHeader("Access-Control-Max-Age", MAX_AGE_SECONDS)
                    .setStatusCode(204)
                    .end();
        } else {
            context.next();
        }
    }
}
