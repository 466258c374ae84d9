package dlsms.browser;

import io.vertx.core.Handler;
import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.RoutingContext;

/**
 * Makes repeated page loads cheap. A node tells browsers to revalidate every script and style on each load, and the
 * service worker stores each of them again, which is two thirds of a load's processor time. With this handler, browsers
 * keep these files and get a service worker that does nothing. Tests of loading, offline use, notifications and the
 * university's sign-in {@linkplain WebNode#servePagesUnchanged turn it off}.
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
