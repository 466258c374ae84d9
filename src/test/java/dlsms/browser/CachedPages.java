package dlsms.browser;

import io.vertx.core.Handler;
import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.RoutingContext;
import java.util.Map;

/**
 * Changes what a browser gets, for tests. By default the service worker is empty, because storing the pages takes time.
 * Tests of loading, offline use and notifications {@linkplain WebNode#servePagesUnchanged turn that off}.
 */
public final class CachedPages implements Handler<RoutingContext> {

    private static final Map<String, String> ENTRY_POINTS =
            Map.of("student.js", "/modules/student/main.js", "staff.js", "/modules/staff/main.js");

    private volatile boolean isOff;
    private volatile boolean isUnbundled;

    public void turnOff() {
        isOff = true;
    }

    public void unbundle() {
        isUnbundled = true;
    }

    @Override
    public void handle(RoutingContext context) {
        String path = context.request().path();
        String name = path.substring(path.lastIndexOf('/') + 1);
        if (!isOff && path.equals("/worker.js") && context.request().getHeader("Service-Worker") != null) {
            send(context, "");
        } else if (isUnbundled && path.matches("/static/\\w+/\\w+\\.js") && ENTRY_POINTS.containsKey(name)) {
            send(context, "import '%s';".formatted(ENTRY_POINTS.get(name)));
        } else {
            context.next();
        }
    }

    private static void send(RoutingContext context, String script) {
        context.response()
                .putHeader(HttpHeaders.CONTENT_TYPE, "text/javascript")
                .end(script);
    }
}
