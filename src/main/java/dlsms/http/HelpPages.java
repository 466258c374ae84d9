package dlsms.http;

import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Serves the {@link Manual} without sign-in. Must be called on the event loop.
 *
 * <p>Pages are rendered on request, so the build only copies docs/.
 */
final class HelpPages {

    /** No scripts. The diagram of the architecture has styles of its own. */
    private static final String SECURITY_POLICY = "default-src 'none'; img-src 'self'; style-src 'self' 'unsafe-inline'"
            + "; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

    /** By path. It holds only files that exist, so requests can't make it grow beyond the manual. */
    private final Map<String, GeneratedFile> files = new ConcurrentHashMap<>();

    void addTo(Router router) {
        router.route().order(StaticPages.ROUTE_ORDER).handler(this::handle);
    }

    private void handle(RoutingContext context) {
        String address = context.request().path();
        Optional<String> path = Manual.pathOf(address).filter(each -> files.containsKey(each) || Manual.has(each));
        if (Manual.ADDRESS.equals(address + "/")) {
            context.redirect(Manual.ADDRESS);
        } else if (path.isEmpty()) {
            context.next();
        } else if (StaticPages.READ_METHODS.contains(context.request().method())) {
            context.response()
                    .putHeader("Content-Security-Policy", SECURITY_POLICY)
                    .putHeader("Referrer-Policy", "same-origin")
                    .putHeader("X-Accel-Expires", "1");
            files.computeIfAbsent(path.get(), HelpPages::file).send(context);
        } else {
            context.fail(405);
        }
    }

    private static GeneratedFile file(String path) {
        return new GeneratedFile(
                Manual.contentType(path),
                () -> Manual.isPage(path)
                        ? ResponseBody.of(HelpHtml.render(path))
                        : new ResponseBody(List.of(new BodyPart(Manual.read(path)))));
    }
}
