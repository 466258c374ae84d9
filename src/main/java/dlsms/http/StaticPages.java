package dlsms.http;

import dlsms.engine.hash.Sha256;
import dlsms.integration.auth.ActionLinks;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * Serves the HTML pages and their unbundled sources from the jar; see also {@link PageBundles}. The pages load nothing
 * from other sites. Must be called on the event loop.
 */
final class StaticPages {

    private static final Pattern PATH_PATTERN =
            Pattern.compile("(?:/modules)?/(?:[a-z0-9-]+/){0,2}[a-z0-9-]+\\.[a-z]+");

    /** The path prefix of the unbundled JavaScript modules. */
    private static final String MODULES_PREFIX = "/modules";

    /** The scripts that have an address of their own. */
    private static final Set<String> ROOT_SCRIPTS = Set.of("/api-page.js", "/free.js", "/worker.js");

    private static final Pattern DOC_COMMENT = Pattern.compile("/\\*\\*\\s.*?\\*/", Pattern.DOTALL);

    /** Content types by file extension. */
    private static final Map<String, String> CONTENT_TYPES = Map.of(
            "html", Responses.HTML,
            "css", "text/css; charset=utf-8",
            "js", "text/javascript; charset=utf-8",
            "json", "application/json",
            "svg", "image/svg+xml",
            "webmanifest", "application/manifest+json");

    /** The only script that is embedded in the HTML, because it must run even if no other file loads. */
    static final String INLINE_SCRIPT = JarFiles.readText("pages/not-started.js");

    private static final String CONTENT_SECURITY_POLICY =
            "default-src 'self'; img-src 'self' data:; base-uri 'none'; form-action 'self'"
                    + "; script-src 'self' 'sha256-%s'"
                            .formatted(Base64.getEncoder()
                                    .encodeToString(
                                            Sha256.digest().digest(INLINE_SCRIPT.getBytes(StandardCharsets.UTF_8))));

    private static final Map<String, String> PAGES = Map.of(
            "/", "/index.html",
            "/staff", "/staff.html",
            "/hall", "/hall.html",
            "/rooms", "/rooms.html",
            "/api", "/api.html");

    /** The pages for paths that contain an id: a seat's QR code, a link in an email, or an allocation. */
    private static final Map<Pattern, String> PAGES_WITH_ID = Map.of(
            Pattern.compile("/s/[0-9]{1,10}"), "/index.html",
            Pattern.compile(ActionLinks.PATH_PREFIX + "[0-9a-z-]{1,100}"), "/link.html",
            Pattern.compile("/draw(?:/[0-9]{1,10})?"), "/draw.html");

    /**
     * The position of the pages' route in the router, before the API routes. Vert.x uses the last route that matches a
     * path to decide whether to answer 405 Method Not Allowed. The pages' route matches every path, so it must not be
     * last.
     */
    static final int ROUTE_ORDER = -1;

    static final Set<HttpMethod> READ_METHODS = Set.of(HttpMethod.GET, HttpMethod.HEAD);

    private final Set<String> existingFiles = ConcurrentHashMap.newKeySet();
    private final Map<String, ResponseBody> fileCache = new ConcurrentHashMap<>();

    private final PageTemplates templates;

    StaticPages(PageTemplates templates) {
        this.templates = templates;
    }

    void addTo(Router router) {
        // Match all HTTP methods. If only GET and HEAD matched, other methods would get 405 on every path.
        router.route().order(ROUTE_ORDER).handler(this::handle);
    }

    private void handle(RoutingContext context) {
        if (Responses.isV1(context.request())) {
            context.next();
            return;
        }
        String path = context.request().path();
        String withoutSlash = path.endsWith("/") ? path.substring(0, path.length() - 1) : "";
        Optional<String> page = find(path);
        if (page.isPresent()) {
            respond(context, page.get());
        } else if (find(withoutSlash).isPresent()) {
            // Redirect to remove the trailing slash, which would break the page's relative URLs.
            String query = context.request().query();
            context.redirect(query == null ? withoutSlash : withoutSlash + "?" + query);
        } else {
            context.next();
        }
    }

    private void respond(RoutingContext context, String page) {
        if (READ_METHODS.contains(context.request().method())) {
            sendFile(context, page);
        } else {
            context.fail(405);
        }
    }

    private Optional<String> find(String path) {
        if (path.endsWith(".js") && !isScriptAddress(path)) {
            return Optional.empty();
        }
        String file = PAGES_WITH_ID.keySet().stream()
                .filter(pattern -> pattern.matcher(path).matches())
                .findAny()
                .map(PAGES_WITH_ID::get)
                .orElse(PAGES.getOrDefault(path, path));
        return Optional.of(file)
                .filter(name ->
                        PATH_PATTERN.matcher(name).matches() && CONTENT_TYPES.containsKey(JarFiles.extension(name)))
                .filter(this::exists);
    }

    private static boolean isScriptAddress(String path) {
        return ROOT_SCRIPTS.contains(path) || path.startsWith(MODULES_PREFIX + "/") || path.startsWith("/lib/");
    }

    private boolean exists(String file) {
        if (!existingFiles.contains(file) && JarFiles.exists("pages" + sourcePath(file))) {
            existingFiles.add(file);
        }
        return existingFiles.contains(file);
    }

    private static String sourcePath(String file) {
        return file.startsWith(MODULES_PREFIX + "/") && file.endsWith(".js")
                ? file.substring(MODULES_PREFIX.length())
                : file;
    }

    private void sendFile(RoutingContext context, String file) {
        putPageHeaders(context, securityPolicy(file));
        boolean isTemplate = file.endsWith(".html") || file.endsWith(".webmanifest");
        ResponseBody content =
                isTemplate ? templates.render(context, file) : fileCache.computeIfAbsent(file, StaticPages::loadFile);
        if (isTemplate) {
            context.addHeadersEndHandler(end -> context.response().headers().add("Vary", "Accept-Language"));
        }
        // The service worker is compatible with every version of the pages, so browsers may cache it instead of
        // revalidating it on each visit.
        Responses.sendCacheable(
                context, contentType(file), content, file.equals("/worker.js") ? "max-age=86400" : "no-cache");
    }

    static void putPageHeaders(RoutingContext context, String securityPolicy) {
        context.response()
                .putHeader("Content-Security-Policy", securityPolicy)
                .putHeader("Referrer-Policy", "same-origin")
                // Let nginx cache the response for one second. nginx 1.22 requires this to precede Cache-Control.
                .putHeader("X-Accel-Expires", "1");
    }

    private static String securityPolicy(String file) {
        return CONTENT_SECURITY_POLICY
                + switch (file) {
                    // Other sites may embed this page, because it uses no session and changes nothing.
                    case "/rooms.html" -> "; frame-ancestors *";
                    case "/api.html" -> "; frame-ancestors 'none'; style-src 'self' 'unsafe-inline'";
                    default -> "; frame-ancestors 'none'";
                };
    }

    static String contentType(String file) {
        return CONTENT_TYPES.get(JarFiles.extension(file));
    }

    private static ResponseBody loadFile(String file) {
        String text = JarFiles.readText("pages" + sourcePath(file));
        boolean isOwnScript = file.endsWith(".js") && !sourcePath(file).startsWith("/lib/");
        return ResponseBody.of(isOwnScript ? withoutDocComments(text) : text);
    }

    /** Removes JSDoc comments, which would make up a fifth of the download. Preserves line numbers. */
    private static String withoutDocComments(String script) {
        return DOC_COMMENT.matcher(script).replaceAll(found -> found.group().replaceAll("[^\n]", ""));
    }
}
