package dlsms.browser;

import io.vertx.core.Handler;
import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.RoutingContext;

/**
 * Speeds up repeated page loads. A node makes browsers revalidate every script and style on each load, and the service
 * worker stores them again, which takes two thirds of a load's CPU time. With this handler, browsers cache these files
 * and get an empty service worker. Tests of loading, offline use, notifications and university sign-in {@linkplain
 * WebNode#servePagesUnchanged turn it off}.
 */
public final class CachedPages implements Handler<RoutingContext> {

    private volatile boolean isOff;

    public void turnOff() {
        isOff = true;
    }

    @Override
    public void handle(RoutingContext context) {
        String destination = isOff ? null : context.request().getHeader("Sec-Fetch-Dest"); // only browsers send it
        if ("serviceworker".equals(destination)) {
            context.response()
                    .putHeader(HttpHeaders.CONTENT_TYPE, "text/javascript")
                    .end();
            return;
        }
        if ("script".equals(destination) || "style".equals(destination)) {
            context.addHeadersEndHandler(
                    end -> context.response().putHeader(HttpHeaders.CACHE_CONTROL, "max-age=3600"));
        }
        context.next();
    }
}
