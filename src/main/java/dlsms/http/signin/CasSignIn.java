package dlsms.http.signin;

import dlsms.feature.account.Access;
import dlsms.integration.auth.CasServer;
import dlsms.integration.auth.CasSessions;
import dlsms.integration.auth.TokenStatus;
import dlsms.integration.auth.Tokens;
import dlsms.service.Blocking;
import dlsms.service.Call;
import dlsms.service.FailureException;
import dlsms.wire.v1.Session;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.Optional;

/**
 * Redirects browsers to the university's CAS server and handles their return with a ticket.
 *
 * <p>When a CAS session ends, the CAS server sends a sign-out request to every URL for which it issued a ticket. The
 * URL of the sign-in ticket doesn't say which DL-SMS session to end. After a sign-in, the browser therefore fetches a
 * second ticket, for a URL that identifies the new DL-SMS session. This only registers the URL with the CAS server; the
 * second ticket is never read.
 */
final class CasSignIn {

    /** The page that the kiosk loads in a hidden frame after a sign-in. */
    static final String KIOSK_SIGN_OUT_PATH = OidcSignOut.PATH + "/kiosk";

    private static final Duration SIGN_OUT_TIMEOUT = Duration.ofSeconds(10);

    private final CasServer server;
    private final BrowserSignIn signIn;
    private final Access access;
    private final ServiceSignOut signOut;

    CasSignIn(CasServer server, BrowserSignIn signIn, Access access) {
        this.server = server;
        this.signIn = signIn;
        this.access = access;
        this.signOut = new ServiceSignOut(
                SignInCookie.CAS, (context, page) -> server.logoutUrl(page).toString());
    }

    void addTo(Router router) {
        router.get(CasServer.SIGN_IN_PATH).handler(this::handleSignIn);
        router.get(CasServer.SESSION_PATH_PREFIX + ":session")
                .handler(context -> BrowserSignIn.redirect(
                        context, SignInAttemptCookies.safePage(context.request().getParam("to")) + "?signed-in"));
        router.post(CasServer.SESSION_PATH_PREFIX + ":session").handler(this::handleSingleLogout);
        // Ignore sign-out requests for the first ticket, whose URL doesn't identify a session.
        router.post(CasServer.SIGN_IN_PATH)
                .handler(context -> context.response().end());
        router.get(KIOSK_SIGN_OUT_PATH).handler(this::signOutKiosk);
        signOut.addTo(router);
    }

    private void handleSignIn(RoutingContext context) {
        HttpServerRequest request = context.request();
        String state = request.getParam("state");
        if (state == null) {
            String page = SignInAttemptCookies.safePage(request.getParam("to"));
            String started = SignInAttemptCookies.begin(context, page).state();
            if (SignInAttemptCookies.isKiosk(page)) {
                SignInCookie.CAS.set(context);
                SignInCookie.LEFT.set(context);
            }
            BrowserSignIn.redirect(
                    context,
                    server.loginUrl(started, needsPassword(context, page)).toString());
            return;
        }
        String page = SignInAttemptCookies.pageOf(state);
        String ticket = request.getParam("ticket");
        // Require the cookie that was set when this browser started the sign-in. Otherwise another site could sign the
        // user in to somebody else's account.
        if (SignInAttemptCookies.take(context, state).isEmpty()) {
            BrowserSignIn.refuse(
                    context,
                    page,
                    "it was begun in another browser, not at the address --site, too long ago, or ended before");
        } else if (ticket == null) {
            BrowserSignIn.refuse(context, page, "the CAS server sent no ticket");
        } else {
            BrowserSignIn.onSuccess(
                    context, server.validateTicket(state, needsPassword(context, page), ticket), page, person -> {
                        if (SignInAttemptCookies.isKiosk(page)) {
                            signIn.signIn(context, person, page); // a kiosk session ends when the user leaves
                        } else {
                            signOut.markSignedIn(context, signIn.sessionLifetime(context, page));
                            signIn.signIn(
                                    context,
                                    person,
                                    page,
                                    (session, address) -> session.flatMap(started -> sessionUrl(started, page))
                                            .orElse(address));
                        }
                    });
        }
    }

    private static boolean needsPassword(RoutingContext context, String page) {
        return SignInAttemptCookies.isKiosk(page) || SignInCookie.LEFT.isSet(context);
    }

    /**
     * Returns the CAS URL that the browser must visit so that a later CAS sign-out also ends this DL-SMS session (see
     * the class comment). Returns empty if the DL-SMS session should outlast the CAS session, as when the user stays
     * signed in.
     */
    private Optional<String> sessionUrl(Session session, String page) {
        if (access.tokens().verify(session.getToken()) instanceof TokenStatus.Valid token && !token.staysSignedIn()) {
            return access.tokens()
                    .casSessions()
                    .createName(new CasSessions.Session(
                            token.actor().user(), token.origin().signInTime()))
                    .map(name -> server.sessionUrl(name, page).toString());
        }
        return Optional.empty();
    }

    /**
     * Handles a sign-out request from the CAS server by revoking the session named in the URL. The user's other
     * sessions stay valid, because the CAS server also sends this request when a CAS session merely expires. The URL is
     * secret, so the request needs no other authentication.
     */
    private void handleSingleLogout(RoutingContext context) {
        access.tokens()
                .casSessions()
                .verify(context.pathParam("session"))
                .ifPresent(casSession -> Blocking.start(() -> revoke(casSession)));
        context.response().end();
    }

    private void revoke(CasSessions.Session session) {
        try {
            access.guard()
                    .sessions()
                    .revoke(Call.bySystem("", SIGN_OUT_TIMEOUT), session.user(), session.signIn(), Tokens.LIFETIME);
        } catch (FailureException _) {
            // The CAS server doesn't wait for the outcome, so there is nobody to tell.
        }
    }

    /**
     * Ends the CAS session by loading the sign-out page as an image. A redirect would leave the kiosk on that page,
     * because CAS servers don't redirect back by default.
     */
    private void signOutKiosk(RoutingContext context) {
        if (SignInCookie.CAS.take(context).isEmpty()) {
            context.next();
            return;
        }
        context.response()
                .putHeader("Content-Type", "text/html; charset=utf-8")
                .putHeader("Content-Security-Policy", "default-src 'none'; img-src *; frame-ancestors 'self'")
                .putHeader("Cache-Control", "no-store")
                .end("<!doctype html><img alt=\"\" src=\"" + server.logoutUrl("/") + "\">");
    }
}
