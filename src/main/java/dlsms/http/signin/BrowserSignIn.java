package dlsms.http.signin;

import dlsms.core.model.Refusal;
import dlsms.feature.account.Accounts;
import dlsms.feature.account.SignInFlow;
import dlsms.http.AccountLinkCookie;
import dlsms.http.MethodCaller;
import dlsms.http.RemoteAddress;
import dlsms.http.SessionCookie;
import dlsms.integration.auth.ConfirmationTokens;
import dlsms.integration.auth.Person;
import dlsms.integration.auth.Tokens;
import dlsms.net.gate.CallerAddress;
import dlsms.service.Blocking;
import dlsms.service.Call;
import dlsms.service.CallOrigin;
import dlsms.service.grpc.DirectCalls;
import dlsms.wire.v1.AccountServiceGrpc;
import dlsms.wire.v1.CreateSessionRequest;
import dlsms.wire.v1.Session;
import io.vertx.core.Context;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Creates a browser session once the university has authenticated the user, and redirects to a page of this site. A
 * query parameter tells that page the result. Must be called on the event loop.
 *
 * <p>A sign-in in progress is kept in a cookie, because users can return to any node. The cookie holds nothing that is
 * secret from them. The provider's token is passed to {@code CreateSession}, so apps can do the same.
 */
final class BrowserSignIn {

    /** Chooses where the browser goes after a sign-in. */
    @FunctionalInterface
    interface Redirect {

        Redirect TO_PAGE = (session, address) -> address;

        /**
         * @param session the new session, or empty if the sign-in was refused
         * @param address the page's URL, including the result
         */
        String targetUrl(Optional<Session> session, String address);
    }

    private static final Duration READ_TIMEOUT = Duration.ofSeconds(5);

    private final ConfirmationTokens confirmationTokens;
    private final Accounts accounts;
    private final DirectCalls calls;
    private final Duration staySignedInMax;

    BrowserSignIn(Tokens tokens, Accounts accounts, DirectCalls calls) {
        this.accounts = accounts;
        this.confirmationTokens = tokens.confirmations();
        this.staySignedInMax = tokens.persistentSessionMax();
        this.calls = calls;
    }

    /**
     * Returns the maximum lifetime of the session that this sign-in creates. Cookies that are needed for the later
     * sign-out must have the same lifetime.
     */
    Duration sessionLifetime(RoutingContext context, String page) {
        return SignInAttemptCookies.wantsToStaySignedIn(context, page) && !staySignedInMax.isZero()
                ? staySignedInMax
                : Tokens.LIFETIME;
    }

    /** Signs in a person whose identity this node has verified. */
    void signIn(RoutingContext context, Person person, String page) {
        signIn(context, person, page, Redirect.TO_PAGE);
    }

    void signIn(RoutingContext context, Person person, String page, Redirect next) {
        confirmationTokens
                .issue(person)
                .ifPresentOrElse(
                        confirmationToken -> signIn(context, person, confirmationToken, page, next),
                        () -> refuse(context, page, "this node has no secret for tokens yet", next));
    }

    /** Signs the person in by calling CreateSession, as every other client does. */
    private void signIn(RoutingContext context, Person person, String confirmationToken, String page, Redirect next) {
        var request = CreateSessionRequest.newBuilder()
                .setIdToken(confirmationToken)
                .setCookie(true)
                .setStaySignedIn(SignInAttemptCookies.wantsToStaySignedIn(context, page))
                .build();
        SessionCookie.prepare(context, request);
        MethodCaller.callInternally(
                calls,
                AccountServiceGrpc.getCreateSessionMethod().getFullMethodName(),
                request,
                context,
                session -> {
                    SessionCookie.moveTokenToCookie(context, (Session) session);
                    String target = next.targetUrl(Optional.of((Session) session), withQuery(page, "signed-in"));
                    if (((Session) session).getIdleMinutes() > 0) {
                        // Ask for the password at the next sign-in. Otherwise, after the idle timeout, anybody at this
                        // browser could sign in again through the session that is still open at the university.
                        SignInCookie.LEFT.set(context);
                    }
                    redirect(context, target);
                },
                problem -> handleRefusal(context, person, problem.reason(), page, next));
    }

    private void handleRefusal(RoutingContext context, Person person, String reason, String page, Redirect next) {
        String address = withQuery(page, "refused=" + reason);
        if (!reason.equals(Refusal.LINK_NEEDS_PASSWORD.name()) || SignInAttemptCookies.isKiosk(page)) {
            redirect(context, next.targetUrl(Optional.empty(), address));
            return;
        }
        // The university may report hundreds of groups, which no cookie can hold.
        Call read = Call.bySystem("", READ_TIMEOUT).withLocalRead();
        var limited = CompletableFuture.supplyAsync(() -> accounts.withStorableGroups(read, person), Blocking::start);
        onSuccess(context, limited, page, storable -> {
            confirmationTokens
                    .issue(storable, ConfirmationTokens.ACCOUNT_LINK_LIFETIME)
                    .ifPresent(confirmationToken -> AccountLinkCookie.store(context, confirmationToken));
            redirect(context, next.targetUrl(Optional.empty(), address));
        });
    }

    /** Passes the future's result to {@code next} on the event loop. If the future fails, refuses the sign-in. */
    static <T> void onSuccess(RoutingContext context, CompletableFuture<T> future, String page, Consumer<T> next) {
        Context eventLoop = context.vertx().getOrCreateContext();
        future.whenComplete((value, error) -> eventLoop.runOnContext(nothing -> {
            if (error == null) {
                next.accept(value);
            } else {
                refuse(context, page, error.getMessage());
            }
        }));
    }

    /**
     * Refuses the sign-in.
     *
     * @param why the reason, for the log only; the user sees a generic message
     */
    static void refuse(RoutingContext context, String page, String why) {
        refuse(context, page, why, Redirect.TO_PAGE);
    }

    static void refuse(RoutingContext context, String page, String why, Redirect next) {
        HttpServerRequest request = context.request();
        var origin = new CallOrigin(
                CallerAddress.UNKNOWN,
                Optional.of(RemoteAddress.of(request)),
                Optional.ofNullable(request.getHeader(CallOrigin.FORWARDED_FOR)));
        SignInFlow.logRefusal(why, origin);
        redirect(context, next.targetUrl(Optional.empty(), withQuery(page, "refused=ID_TOKEN_INVALID")));
    }

    private static String withQuery(String page, String parameter) {
        return page + (page.contains("?") ? "&" : "?") + parameter;
    }

    static void redirect(RoutingContext context, String address) {
        context.response()
                .setStatusCode(303)
                .putHeader("Location", address)
                .putHeader("Cache-Control", "no-store")
                .end();
    }
}
