package dlsms.http;

import dlsms.core.seat.Refusal;
import dlsms.feature.account.LogIns;
import dlsms.integration.auth.ConfirmationTokens;
import dlsms.integration.auth.Person;
import dlsms.integration.auth.Tokens;
import dlsms.net.gate.CallerAddress;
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
        String target(Optional<Session> session, String address);
    }

    private final ConfirmationTokens confirmations;
    private final DirectCalls calls;
    private final Duration stayMax;

    BrowserSignIn(Tokens tokens, DirectCalls calls) {
        this.confirmations = tokens.confirmations();
        this.stayMax = tokens.stayMax();
        this.calls = calls;
    }

    /** Returns how long the requested session can last. The cookies for signing out must last as long. */
    Duration lifetime(RoutingContext context, String page) {
        return VisitCookies.wantsToStay(context, page) && !stayMax.isZero() ? stayMax : Tokens.LIFETIME;
    }

    /** Signs in a person whose identity this node has verified. */
    void signIn(RoutingContext context, Person person, String page) {
        signIn(context, person, page, Redirect.TO_PAGE);
    }

    void signIn(RoutingContext context, Person person, String page, Redirect next) {
        confirmations
                .issue(person)
                .ifPresentOrElse(
                        statement -> signIn(context, person, statement, page, next),
                        () -> refuse(context, page, "this node has no secret for tokens yet", next));
    }

    /** Signs the person in by calling CreateSession, as every other client does. */
    private void signIn(RoutingContext context, Person person, String statement, String page, Redirect next) {
        var request = CreateSessionRequest.newBuilder()
                .setIdToken(statement)
                .setCookie(true)
                .setStaySignedIn(VisitCookies.wantsToStay(context, page))
                .build();
        SessionCookie.prepare(context, request);
        MethodCaller.callInternally(
                calls,
                AccountServiceGrpc.getCreateSessionMethod().getFullMethodName(),
                request,
                context,
                session -> {
                    SessionCookie.moved(context, (Session) session);
                    String target = next.target(Optional.of((Session) session), withQuery(page, "signed-in"));
                    if (((Session) session).getIdleMinutes() > 0) {
                        // Otherwise the session at the university would undo the idle timeout.
                        SignInCookie.LEFT.set(context);
                    }
                    go(context, target);
                },
                problem -> refused(context, person, problem.reason(), page, next));
    }

    private void refused(RoutingContext context, Person person, String reason, String page, Redirect next) {
        if (reason.equals(Refusal.LINK_NEEDS_PASSWORD.name()) && !VisitCookies.isPublic(page)) {
            confirmations
                    .issue(person, ConfirmationTokens.TYPING)
                    .ifPresent(statement -> LinkCookie.keep(context, statement));
        }
        go(context, next.target(Optional.empty(), withQuery(page, "refused=" + reason)));
    }

    /** Passes the future's result to {@code next} on the event loop. If the future fails, refuses the sign-in. */
    static <T> void then(RoutingContext context, CompletableFuture<T> future, String page, Consumer<T> next) {
        Context thread = context.vertx().getOrCreateContext();
        future.whenComplete((value, error) -> thread.runOnContext(nothing -> {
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
        var from = new CallOrigin(
                CallerAddress.UNKNOWN,
                Optional.of(RemoteAddress.address(request)),
                Optional.ofNullable(request.getHeader(CallOrigin.FORWARDED_FOR)));
        LogIns.refused(why, from);
        go(context, next.target(Optional.empty(), withQuery(page, "refused=ID_TOKEN_INVALID")));
    }

    private static String withQuery(String page, String parameter) {
        return page + (page.contains("?") ? "&" : "?") + parameter;
    }

    static void go(RoutingContext context, String address) {
        context.response()
                .setStatusCode(303)
                .putHeader("Location", address)
                .putHeader("Cache-Control", "no-store")
                .end();
    }
}
