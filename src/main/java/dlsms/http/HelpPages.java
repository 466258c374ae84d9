package dlsms.http;

import dlsms.service.Blocking;
import io.vertx.core.Future;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Serves and searches the {@link Manual} without sign-in. Must be called on the event loop.
 *
 * <p>Pages are rendered on request, so the build only copies docs/.
 */
final class HelpPages {

    /** Forbids scripts. Allows inline styles, because the architecture diagram has some. */
    private static final String SECURITY_POLICY = "default-src 'none'; img-src 'self'; style-src 'self' 'unsafe-inline'"
            + "; base-uri 'none'; form-action 'self'; frame-ancestors 'none'";

    /** Caches files by path. Only existing files are added, so its size is limited. */
    private final Map<String, GeneratedFile> files = new ConcurrentHashMap<>();

    private final LazyValue<HelpSearch> search = new LazyValue<>(() -> new HelpSearch(HelpSection.readAll()));

    void addTo(Router router) {
        router.route().order(StaticPages.ROUTE_ORDER).handler(this::handle);
    }

    private void handle(RoutingContext context) {
        String address = context.request().path();
        Optional<String> path = Manual.pathOf(address).filter(each -> files.containsKey(each) || Manual.has(each));
        if (address.equals(Manual.ADDRESS_WITHOUT_SLASH)) {
            context.redirect(Manual.ADDRESS);
        } else if (path.isEmpty()) {
            context.next();
        } else if (StaticPages.READ_METHODS.contains(context.request().method())) {
            StaticPages.putPageHeaders(context, SECURITY_POLICY);
            String query = address.equals(Manual.ADDRESS)
                    ? String.join(" ", context.queryParam("q")).strip()
                    : "";
            if (query.isEmpty()) {
                files.computeIfAbsent(path.get(), HelpPages::file).send(context);
            } else {
                sendResults(context, query.substring(0, Math.min(query.length(), HelpHtml.QUERY_CHARS_MAX)));
            }
        } else {
            context.fail(405);
        }
    }

    private void sendResults(RoutingContext context, String query) {
        Future.fromCompletionStage(
                        Blocking.computeShared(() -> resultsPage(query)),
                        context.vertx().getOrCreateContext())
                .onSuccess(page -> Responses.sendCacheable(context, Responses.HTML, page, "no-cache"))
                .onFailure(context::fail);
    }

    private ResponseBody resultsPage(String query) {
        return ResponseBody.of(HelpHtml.renderResults(query, search.get().find(query)))
                .precompute();
    }

    private static GeneratedFile file(String path) {
        return new GeneratedFile(
                Manual.contentType(path),
                () -> Manual.isPage(path)
                        ? ResponseBody.of(HelpHtml.render(path))
                        : new ResponseBody(List.of(new BodyPart(Manual.read(path)))));
    }
}
