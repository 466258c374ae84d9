package dlsms.http;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dlsms.browser.Browser;
import dlsms.browser.CachedPages;
import dlsms.core.model.AccountDetails;
import dlsms.core.model.Actor;
import dlsms.core.model.User;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.UserId;
import dlsms.feature.account.Access;
import dlsms.feature.account.SignInConfigs;
import dlsms.feature.cluster.Backups;
import dlsms.feature.seats.SeatFeed;
import dlsms.http.signin.SignInRoutes;
import dlsms.integration.auth.ActionLink;
import dlsms.integration.auth.ActionLinks;
import dlsms.integration.auth.FastPasswords;
import dlsms.integration.auth.OidcAuthenticator;
import dlsms.integration.auth.OidcClientConfig;
import dlsms.integration.auth.PasswordSignInScope;
import dlsms.integration.auth.Passwords;
import dlsms.integration.auth.Tokens;
import dlsms.integration.projection.PostgresUrl;
import dlsms.net.gate.Gate;
import dlsms.net.gate.TrustedProxies;
import dlsms.original.OriginalRoutes;
import dlsms.service.Call;
import dlsms.service.LocalTimeResolver;
import dlsms.service.TestNode;
import dlsms.service.grpc.GrpcApi;
import dlsms.service.grpc.TestApi;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/** A single node with a real HTTP port on loopback, and an HTTP client for it. */
public final class WebNode implements AutoCloseable {

    public static final int ALICE = 1;
    public static final int BOB = 2;

    /** The origin of another site that CORS allows. */
    public static final String ALLOWED_ORIGIN = "https://app.example.org";

    public final TestNode testNode;
    public final SeatFeed feed;
    public final Access access;
    public final Passwords passwords = FastPasswords.pool();

    private final Backups backups;
    private final GrpcApi api;
    private final Tokens tokens;
    private final HttpPort port;
    private final CachedPages cachedPages = new CachedPages();
    private final HttpClient client = HttpClient.newHttpClient();

    public WebNode(TestNode one) throws IOException {
        this(one, 0, SignInConfigs.TRIAL);
    }

    public WebNode(TestNode one, int listen, Access.SignInConfig ways) throws IOException {
        this.testNode = one;
        tokens = new Tokens(
                one.secrets(),
                one.gateway.machine()::cluster,
                one.clock::now,
                Duration.ofDays(Tokens.DEFAULT_PERSISTENT_SESSION_DAYS));
        backups = new Backups(one.useCases.gateway(), FakeBackup::new, state -> state);
        var gate = new Gate(TrustedProxies.parse(TrustedProxies.DEFAULT), Long.MAX_VALUE);
        access = Access.of(
                one.gateway,
                tokens,
                passwords,
                ways,
                one.useCases.messageSettings().ownerMailer(),
                false);
        feed = new SeatFeed(one.gateway);
        api = TestApi.of(one, backups, access, gate, feed);
        port = new HttpPort(new InetSocketAddress(InetAddress.getLoopbackAddress(), listen), Map.of(), gate);
        var calls = api.directCalls(new NoOpInterceptor());
        port.open(
                calls,
                OriginalRoutes::all,
                new LocalTimeResolver(one.gateway),
                List.of(ALLOWED_ORIGIN),
                SignInRoutes.routes(access, calls),
                one.gateway::translations);
        port.currentRouter().route().order(StaticPages.ROUTE_ORDER - 1).handler(cachedPages);
    }

    /** Serves the pages without the shortcuts of {@link CachedPages}. Call this before a browser opens a page. */
    public void servePagesUnchanged() {
        cachedPages.turnOff();
    }

    /** Serves single modules instead of bundles, so that a test's script can import those of the running page. */
    public void serveModules() {
        cachedPages.unbundle();
    }

    /** Uploads a language file as staff. Call this before a browser opens a page. */
    public void addLanguage(String tag, String json) {
        String content = Base64.getEncoder().encodeToString(json.getBytes(StandardCharsets.UTF_8));
        JsonCalls.staff(this).ok("POST /v1/texts/" + tag + "/file", "{'content':'" + content + "'}");
    }

    /** Returns a list to which the path of each further request is added. */
    public List<String> recordRequests() {
        var paths = new CopyOnWriteArrayList<String>();
        port.currentRouter().route().order(StaticPages.ROUTE_ORDER - 3).handler(context -> {
            paths.add(context.request().path());
            context.next();
        });
        return paths;
    }

    /** Leaves further requests for paths that match a pattern unanswered. */
    public void neverAnswer(String path) {
        port.currentRouter()
                .routeWithRegex(path)
                .order(StaticPages.ROUTE_ORDER - 2)
                .handler(context -> {});
    }

    /** Answers further requests for paths that match a pattern with 429, as nginx does in an overload. */
    public void refuseAsBusy(String path) {
        port.currentRouter()
                .routeWithRegex(path)
                .order(StaticPages.ROUTE_ORDER - 2)
                .handler(context -> context.response().setStatusCode(429).end());
    }

    public static WebNode withSampleData(Path folder) throws IOException {
        return new WebNode(TestNode.withSampleData(folder));
    }

    /** Starts a node that also projects its events to PostgreSQL. */
    public static WebNode withPostgres(Path folder, PostgresUrl url) throws IOException {
        return new WebNode(TestNode.withPostgres(folder, url));
    }

    /** Starts a node at which students sign in with their university account. */
    public static WebNode of(Path folder, int listen, OidcClientConfig university) throws IOException {
        var accounts = Optional.of(new OidcAuthenticator(university));
        return of(folder, listen, SignInConfigs.trial(accounts, Optional.empty(), PasswordSignInScope.STAFF));
    }

    public static WebNode of(Path folder, int listen, Access.SignInConfig ways) throws IOException {
        var node = new WebNode(TestNode.withSampleData(folder), listen, ways);
        node.servePagesUnchanged();
        return node;
    }

    /** Starts a node with no seats and no accounts, as after a first start. */
    public static WebNode empty(Path folder) throws IOException {
        return new WebNode(TestNode.empty(folder));
    }

    private static final class NoOpInterceptor implements ServerInterceptor {

        @Override
        public <Q, R> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
            return next.startCall(call, headers);
        }
    }

    /** A fake backup of three pieces. */
    private static final class FakeBackup implements Backups.Source {

        private int remaining = 3;

        @Override
        public Optional<byte[]> next() {
            remaining -= 1;
            return remaining < 0 ? Optional.empty() : Optional.of(new byte[100_000]);
        }

        @Override
        public void close() {}
    }

    /** Returns the bytes that are buffered for requests in progress and their responses. */
    public long bufferedBytes() {
        return api.bytesHeld();
    }

    public HttpPort port() {
        return port;
    }

    public URI uri(String path) {
        return URI.create("http://127.0.0.1:" + port.port() + path);
    }

    /** Returns an unauthenticated request. */
    public HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(uri(path)).version(HttpClient.Version.HTTP_1_1);
    }

    /** Returns a request with a student's token. */
    public HttpRequest.Builder by(int student, String path) {
        return request(path).header("Authorization", "Bearer " + token(student, Role.STUDENT));
    }

    /** Returns a request with a staff token that belongs to no account. */
    public HttpRequest.Builder byStaff(String path) {
        return request(path).header("Authorization", "Bearer " + token(0, Role.STAFF));
    }

    public String token(int user, Role role) {
        return tokens.issue(new Actor(new UserId(user), role, "somebody"), "").orElseThrow();
    }

    /** Sets the cookie of a new session in the browser. */
    public void setSessionCookie(Browser browser, int user, Role role) {
        String url = uri("/").toString();
        browser.tell(
                "Network.setCookie",
                Map.of("name", SessionCookie.NAME, "value", token(user, role), "url", url, "httpOnly", true));
    }

    /**
     * Returns the path of an action link, as in an email. It is valid only if the user has never signed out everywhere.
     */
    public String actionLink(int user, ActionLink.Action action, int target, Instant moment) {
        var links = new ActionLinks(() -> testNode.secrets().get().getFirst());
        var link = new ActionLink(
                action, new UserId(user), target, moment, testNode.clock.now().plusSeconds(200_000));
        return links.path(link, new User(link.user(), "", "", "", Role.STUDENT, Instant.EPOCH, AccountDetails.NEW));
    }

    /** Sends a request, and validates the response against the OpenAPI document. */
    public HttpResponse<String> send(HttpRequest.Builder request) {
        HttpResponse<String> response = send(request, BodyHandlers.ofString());
        OpenApiValidator.check(request.build(), response);
        return response;
    }

    public HttpResponse<InputStream> open(HttpRequest.Builder request) {
        return send(request, BodyHandlers.ofInputStream());
    }

    <T> HttpResponse<T> send(HttpRequest.Builder request, HttpResponse.BodyHandler<T> body) {
        try {
            return client.send(request.build(), body);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    public static HttpRequest.Builder post(HttpRequest.Builder request, String json) {
        return request.header("Content-Type", "application/json").POST(HttpRequest.BodyPublishers.ofString(json));
    }

    public static HttpRequest.Builder patch(HttpRequest.Builder request, String json) {
        return request.header("Content-Type", "application/json")
                .method("PATCH", HttpRequest.BodyPublishers.ofString(json));
    }

    public static JsonObject json(HttpResponse<String> response) {
        return JsonParser.parseString(response.body()).getAsJsonObject();
    }

    /** Refuses new calls, which is the first step of a node's shutdown. */
    public void beginShutdown() {
        port.refuseNewCalls();
    }

    @Override
    public void close() {
        client.shutdownNow();
        port.close();
        api.close();
        feed.close();
        passwords.close();
        testNode.close();
    }

    /** Marks a user's email address as bounced, as the leader does after a bounce report. */
    public void bounce(int user, String email) {
        var mark = new LibraryCommand.MarkAddress(new UserId(user), email, true);
        testNode.gateway.propose(Call.bySystem("", Duration.ofSeconds(20)), mark);
    }
}
