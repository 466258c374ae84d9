package dlsms.http;

import dlsms.integration.language.Translations;
import dlsms.net.gate.Gate;
import dlsms.net.gate.Permit;
import dlsms.service.LocalTimeResolver;
import dlsms.service.Problem;
import dlsms.service.grpc.DirectCalls;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.dns.AddressResolverOptions;
import io.vertx.core.file.FileSystemOptions;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.ServerSSLOptions;
import io.vertx.core.net.SocketAddress;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The HTTP server, which has its own event loops. It serves the monitoring pages immediately, and the API once the node
 * has started.
 *
 * <p>It has two event loops, because updating 5,000 streams took a third longer with one.
 */
public final class HttpPort implements AutoCloseable {

    private static final int HEADERS_BYTES_MAX = 16 << 10;
    private static final int REQUEST_LINE_BYTES_MAX = 8 << 10;
    private static final int IDLE_TIMEOUT_SECONDS = 60;
    /**
     * The timeout for opening the port. Opening normally takes milliseconds, but must also succeed on a heavily loaded
     * machine.
     */
    private static final long OPEN_TIMEOUT_SECONDS = 60;

    private static final long CLOSE_TIMEOUT_SECONDS = 10;

    /**
     * The number of event loops that share the connections. One loop would be too slow to update thousands of clients
     * that watch seats.
     */
    private static final int EVENT_LOOP_COUNT = 2;

    /** The first path segments of API methods, in both the current API and the original system's API. */
    private static final Set<String> API_PREFIXES =
            Set.of("/v1", "/auth", "/seats", "/branches", "/reservations", "/waitlist", "/notifications");

    /** Matches the paths of custom methods, such as {@code /v1/reservations/7:checkIn}. */
    private static final Pattern CUSTOM_METHOD_PATH = Pattern.compile("/v1/.*:[A-Za-z]+");

    /** The HSTS header value, which makes browsers use only TLS for one year. */
    private static final String HSTS = "max-age=31536000";

    private static final Pattern INVALID_PERCENT_ENCODING = Pattern.compile("%(?![0-9A-Fa-f]{2})");

    private static final Logger LOG = LoggerFactory.getLogger(HttpPort.class);

    private final Vertx vertx = Vertx.vertx(options());
    private final Map<String, Supplier<Page>> monitoringPages;
    private final Gate gate;
    private final AtomicInteger randomPortCounter = new AtomicInteger();
    private final int port;

    /** Connections that have not sent a request yet. */
    private final Set<HttpConnection> awaitingFirstRequest = ConcurrentHashMap.newKeySet();

    private volatile List<HttpServer> tlsServers = List.of();
    private volatile Supplier<Router> router;
    private volatile boolean keepsConnections = true;
    private volatile ErrorPage errorPage = new ErrorPage(Translations::bundled);

    /**
     * Opens the port.
     *
     * @throws IOException if the port can't be opened
     */
    public HttpPort(InetSocketAddress address, Map<String, Supplier<Page>> monitoringPages, Gate gate)
            throws IOException {
        this.monitoringPages = monitoringPages;
        this.gate = gate;
        router = monitoringOnlyRouter("The node is still starting");
        port = listen(HttpServerOptions::new, address).getFirst().actualPort();
    }

    /**
     * Opens a second port that serves the same pages and API over TLS, with HTTP/2 support.
     *
     * @throws IOException if the port can't be opened
     */
    public void listen(InetSocketAddress address, KeyManagerFactory keys) throws IOException {
        tlsServers = listen(
                () -> new HttpServerOptions()
                        .setSsl(true)
                        .setUseAlpn(true)
                        .setKeyCertOptions(KeyCertOptions.wrap(keys)),
                address);
    }

    /** Replaces the key and certificate used for new connections. */
    public void updateKeys(KeyManagerFactory keys) {
        tlsServers.forEach(each -> each.updateSSLOptions(
                new ServerSSLOptions().setUseAlpn(true).setKeyCertOptions(KeyCertOptions.wrap(keys))));
    }

    private HttpServer createServer(HttpServerOptions options) {
        return vertx.createHttpServer(options.setIdleTimeout(IDLE_TIMEOUT_SECONDS)
                        .setMaxHeaderSize(HEADERS_BYTES_MAX)
                        .setMaxInitialLineLength(REQUEST_LINE_BYTES_MAX)
                        .setHttp2ClearTextEnabled(false)
                        .setHandle100ContinueAutomatically(true)
                        .setPerFrameWebSocketCompressionSupported(false)
                        .setPerMessageWebSocketCompressionSupported(false))
                .connectionHandler(this::onConnect)
                .invalidRequestHandler(request -> {
                    Responses.setDate(request.response());
                    HttpServerRequest.DEFAULT_INVALID_REQUEST_HANDLER.handle(request);
                })
                .requestHandler(this::handle);
    }

    /** The current response of a monitoring page. */
    public record Page(int code, String contentType, String text) {

        public static Page json(int code, String text) {
            return new Page(code, "application/json", text);
        }
    }

    private static VertxOptions options() {
        return new VertxOptions()
                .setEventLoopPoolSize(EVENT_LOOP_COUNT)
                .setWorkerPoolSize(1)
                .setInternalBlockingPoolSize(1)
                .setPreferNativeTransport(true)
                .setAddressResolverOptions(new AddressResolverOptions())
                .setFileSystemOptions(new FileSystemOptions()
                        .setClassPathResolvingEnabled(false)
                        .setFileCachingEnabled(false));
    }

    /**
     * Opens one HTTP server per event loop. The servers share one port, and Vert.x distributes the connections among
     * them.
     */
    private List<HttpServer> listen(Supplier<HttpServerOptions> options, InetSocketAddress address) throws IOException {
        SocketAddress sharedAddress = address.getPort() == 0
                ? SocketAddress.sharedRandomPort(
                        randomPortCounter.incrementAndGet(),
                        address.getAddress().getHostAddress())
                : SocketAddress.inetSocketAddress(address);
        List<HttpServer> servers = Stream.generate(() -> createServer(options.get()))
                .limit(EVENT_LOOP_COUNT)
                .toList();
        Iterator<HttpServer> rest = servers.iterator();
        // Each verticle instance gets its own event loop. Servers opened from one thread would share a loop.
        await(vertx.deployVerticle(
                () -> {
                    HttpServer next = rest.next();
                    return context -> next.listen(sharedAddress);
                },
                new DeploymentOptions().setInstances(EVENT_LOOP_COUNT)));
        return servers;
    }

    private void await(Future<?> open) throws IOException {
        try {
            open.toCompletionStage().toCompletableFuture().get(OPEN_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            vertx.close();
            throw e.getCause() instanceof IOException cause ? cause : new IOException(e);
        } catch (InterruptedException e) {
            vertx.close();
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    /**
     * Starts serving the API. The routes are created lazily, by the first request or by {@link #warmUp}.
     *
     * @param extraRoutes creates the routes that other packages contribute
     * @param timeResolver converts times that have no zone
     * @param allowedOrigins the other sites whose pages may call the API with a token
     * @param signInRoutes adds the routes for signing in and out
     */
    public void open(
            DirectCalls calls,
            Function<DirectCalls, List<Route>> extraRoutes,
            LocalTimeResolver timeResolver,
            List<String> allowedOrigins,
            Consumer<Router> signInRoutes,
            Supplier<Translations> translations) {
        errorPage = new ErrorPage(translations);
        router = new LazyValue<>(() -> {
            var routes = Stream.concat(
                    new ApiRoutes(calls, timeResolver).createRoutes().stream(), extraRoutes.apply(calls).stream());
            Router apiRouter = newApiRouter(routes.toList(), calls, allowedOrigins, translations);
            signInRoutes.accept(apiRouter);
            return apiRouter;
        });
    }

    /** Creates the routes now, so that the first request doesn't have to wait for them. */
    public void warmUp() {
        Objects.requireNonNull(router.get());
    }

    /** Returns the router that currently handles requests. Tests add handlers to it. */
    Router currentRouter() {
        return router.get();
    }

    private Router newApiRouter(
            List<Route> routes, DirectCalls calls, List<String> allowedOrigins, Supplier<Translations> translations) {
        Router apiRouter = newBaseRouter();
        var table = new RouteTable(routes);
        var texts = new PageTexts(translations);
        var templates = new PageTemplates(translations);
        new PageBundles(translations, texts, templates).addTo(apiRouter);
        texts.addTo(apiRouter);
        new HelpPages().addTo(apiRouter);
        new StaticPages(templates).addTo(apiRouter);
        if (!allowedOrigins.isEmpty()) {
            addApiHandler(apiRouter, new CorsPolicy(allowedOrigins)::handle);
        }
        addApiHandler(apiRouter, new RequestBodies(gate, calls, routes)::read);
        addApiHandler(apiRouter, context -> dispatchUnlessForged(context, table, calls));
        apiRouter.errorHandler(404, context -> refuseUnrouted(context, table.allowedMethods(context.normalizedPath())));
        apiRouter.errorHandler(405, context -> refuseUnrouted(context, "GET, HEAD"));
        var openApi = new GeneratedFile("application/json", () -> ResponseBody.of(OpenApi.text()));
        apiRouter.get("/v1/openapi.json").handler(openApi::send);
        new QrCodeRoute().addTo(apiRouter);
        return apiRouter;
    }

    // Adds a handler for API calls. The route matches every path, so it must be ordered before the path-specific
    // routes. Otherwise Vert.x would answer 404 instead of 405 for a wrong HTTP method on those paths.
    private static void addApiHandler(Router router, Handler<RoutingContext> handler) {
        router.route().order(StaticPages.ROUTE_ORDER).handler(context -> {
            String path = context.normalizedPath();
            int end = path.indexOf('/', 1);
            if (API_PREFIXES.contains(end < 0 ? path : path.substring(0, end))) {
                handler.handle(context);
            } else {
                context.next();
            }
        });
    }

    /** @param allowedMethods the HTTP methods that the path supports; empty if the path is unknown */
    private static void refuseUnrouted(RoutingContext context, String allowedMethods) {
        // In a path such as /v1/reservations/7:unknown, other routes take "7:unknown" for an id, which would lead to
        // 405. Answer 404 instead, because the custom method doesn't exist.
        boolean isCustomMethod = context.request().method() == HttpMethod.POST
                && CUSTOM_METHOD_PATH.matcher(context.request().path()).matches();
        if (allowedMethods.isEmpty() || isCustomMethod) {
            sendError(context, 404);
        } else {
            context.response().putHeader("Allow", allowedMethods);
            sendError(context, 405);
        }
    }

    /**
     * Asks clients of HTTP/1 to close their connection after each response. A proxy would otherwise keep using its open
     * connections to a node that is about to stop.
     */
    public void stopKeepingConnections() {
        keepsConnections = false;
    }

    /**
     * Answers all further API calls with 503, so that callers use another node. The monitoring pages stay available.
     */
    public void refuseNewCalls() {
        router = monitoringOnlyRouter("The node is stopping");
    }

    /** Returns a router that serves only the monitoring pages and answers all other requests with 503. */
    private Supplier<Router> monitoringOnlyRouter(String message) {
        Router statusRouter = newBaseRouter();
        statusRouter.route().handler(context -> Responses.sendProblem(context, 503, "NOT_READY", message));
        return () -> statusRouter;
    }

    private Router newBaseRouter() {
        Router next = Router.router(vertx);
        next.route().order(Integer.MIN_VALUE).handler(this::beginRequest);
        monitoringPages.forEach((path, page) -> next.route(path)
                .method(HttpMethod.GET)
                .method(HttpMethod.HEAD)
                .handler(context -> sendPage(context, page.get())));
        for (int status : new int[] {400, 404, 405, 500}) {
            next.errorHandler(status, context -> sendError(context, status));
        }
        return next;
    }

    private static void sendPage(RoutingContext context, Page page) {
        Responses.sendJson(context, page.code(), page.contentType(), page.text());
    }

    private static void sendError(RoutingContext context, int status) {
        if (status >= 500) {
            LOG.error("event=http-failed path={}", context.request().path(), context.failure());
        }
        HttpResponseStatus httpStatus = HttpResponseStatus.valueOf(status);
        String text = switch (status) {
            case 404 -> "Not found";
            case 405 -> "Method not allowed";
            default -> httpStatus.reasonPhrase();
        };
        String reason = httpStatus.reasonPhrase().toUpperCase(Locale.ROOT).replace(' ', '_');
        Responses.sendProblem(context, status, reason, text);
    }

    private void onConnect(HttpConnection connection) {
        Permit permit = gate.acquireConnection(RemoteAddress.of(connection.remoteAddress()));
        awaitingFirstRequest.add(connection);
        // A separate timer is needed, because the idle timeout misses clients that send headers one byte at a time.
        long timerId = vertx.setTimer(HttpLimits.REQUEST_TIMEOUT_MILLIS, late -> {
            if (awaitingFirstRequest.contains(connection)) {
                connection.close();
            }
        });
        connection.closeHandler(closed -> {
            vertx.cancelTimer(timerId);
            awaitingFirstRequest.remove(connection);
            permit.release();
        });
        if (permit.refusingLimit().isPresent()) {
            connection.close();
        }
    }

    private void handle(HttpServerRequest request) {
        awaitingFirstRequest.remove(request.connection());
        Responses.setDate(request.response());
        if (Responses.isSecure(request)) {
            request.response().putHeader("Strict-Transport-Security", HSTS);
        }
        if (!keepsConnections && request.version() == HttpVersion.HTTP_1_1) {
            request.response().putHeader("Connection", "close");
        }
        router.get().handle(request);
    }

    /** The first handler of every request. */
    private void beginRequest(RoutingContext context) {
        errorPage.enableForBrowser(context);
        String uri = context.request().uri();
        // Refuse invalid percent-encoding here, because the router would report it as an internal error.
        if (uri.contains("%") && INVALID_PERCENT_ENCODING.matcher(uri).find()) {
            Responses.sendProblem(context, 400, "BAD_REQUEST", "The address has a % that two digits must follow");
        } else {
            context.next();
        }
    }

    private static void dispatchUnlessForged(RoutingContext context, RouteTable routes, DirectCalls calls) {
        if (SessionCookie.isForged(context.request())) {
            String text = "A page of another site sent this, or a program that should send a token";
            var problem = new Problem(Problem.Kind.PERMISSION, "OTHER_SITE", text, Map.of(), 0);
            calls.logRefusal(
                    "none",
                    problem,
                    MethodCaller.callerOf(context, context.vertx().getOrCreateContext()));
            Responses.sendProblem(context, 403, problem.reason(), text);
        } else {
            routes.dispatch(context);
        }
    }

    public int port() {
        return port;
    }

    /** Returns the TLS port, or empty if TLS is not used. */
    public Optional<Integer> securePort() {
        return tlsServers.stream().findFirst().map(HttpServer::actualPort);
    }

    @Override
    public void close() {
        try {
            vertx.close().toCompletionStage().toCompletableFuture().get(CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            LOG.warn("event=http-not-closed", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
