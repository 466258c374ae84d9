package dlsms.http;

import dlsms.feature.account.Access;
import dlsms.integration.auth.CasServer;
import dlsms.integration.auth.CasSessions;
import dlsms.integration.auth.TokenStatus;
import dlsms.integration.auth.Tokens;
import dlsms.service.Call;
import dlsms.wire.v1.Session;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.Optional;

/**
 * Redirects browsers to the university's CAS server and handles their return with a ticket.
 *
 * <p>When a CAS session ends, the CAS server sends a request to every URL for which it issued a ticket. After a
 * sign-in, the browser therefore fetches a second ticket for a URL that identifies the session. That second ticket is
 * never read.
 */
final class CasSignIn {

    /** The page that the kiosk loads in a hidden frame after a sign-in. */
    static final String KIOSK_SIGN_OUT = UniversitySignOut.PAGE + "/kiosk";

    private static final Duration SIGN_OUT_MAX = Duration.ofSeconds(10);

    private final CasServer server;
    private final BrowserSignIn signIn;
    private final Access access;
    private final ServiceSignOut signOut;

    CasSignIn(CasServer server, BrowserSignIn signIn, Access access) {
        this.server = server;
        this.signIn = signIn;
        this.access = access;
        this.signOut = new ServiceSignOut(
                SignInCookie.CAS, (context, page) -> server.logout(page).toString());
    }

    void addTo(Router router) {
        router.get(CasServer.PAGE).handler(this::visit);
        router.get(CasServer.SESSIONS + ":session")
                .handler(context -> BrowserSignIn.go(
                        context, VisitCookies.page(context.request().getParam("to")) + "?signed-in"));
        router.post(CasServer.SESSIONS + ":session").handler(this::end);
        // Ignore sign-out requests for the first ticket, whose URL doesn't identify a session.
        router.post(CasServer.PAGE).handler(context -> context.response().end());
        router.get(KIOSK_SIGN_OUT).handler(this::signOutKiosk);
        signOut.addTo(router);
    }

    private void visit(RoutingContext context) {
        HttpServerRequest request = context.request();
        String state = request.getParam("state");
        if (state == null) {
            String page = VisitCookies.page(request.getParam("to"));
            String begun = VisitCookies.begin(context, page).state();
            if (VisitCookies.isPublic(page)) {
                SignInCookie.CAS.set(context);
                SignInCookie.LEFT.set(context);
            }
            BrowserSignIn.go(
                    context, server.login(begun, needsPassword(context, page)).toString());
            return;
        }
        String page = VisitCookies.pageOf(state);
        String ticket = request.getParam("ticket");
        // The cookie check stops another site from signing a user in as somebody else.
        if (VisitCookies.end(context, state).isEmpty()) {
            BrowserSignIn.refuse(
                    context,
                    page,
                    "it was begun in another browser, not at the address --site, too long ago, or ended before");
        } else if (ticket == null) {
            BrowserSignIn.refuse(context, page, "the CAS server sent no ticket");
        } else {
            BrowserSignIn.then(context, server.person(state, needsPassword(context, page), ticket), page, person -> {
                if (VisitCookies.isPublic(page)) {
                    signIn.signIn(context, person, page); // a kiosk session ends when the user leaves
                } else {
                    signOut.remember(context, signIn.lifetime(context, page));
                    signIn.signIn(
                            context,
                            person,
                            page,
                            (session, address) -> session.flatMap(begun -> sessionUrl(begun, page))
                                    .orElse(address));
                }
            });
        }
    }

    private static boolean needsPassword(RoutingContext context, String page) {
        return VisitCookies.isPublic(page) || SignInCookie.LEFT.isSet(context);
    }

    /** Returns the URL that fetches the second ticket, or empty if the session should outlast the CAS session. */
    private Optional<String> sessionUrl(Session session, String page) {
        if (access.tokens().verify(session.getToken()) instanceof TokenStatus.Valid token && !token.staysSignedIn()) {
            return access.tokens()
                    .casSessions()
                    .name(new CasSessions.Named(
                            token.actor().user(), access.guard().sessions().signInOf(token)))
                    .map(name -> server.session(name, page).toString());
        }
        return Optional.empty();
    }

    /**
     * Handles a sign-out request from the CAS server. It revokes only the named session, because the server sends the
     * same request when its own session expires. The URL is secret, so the request needs no other authentication.
     */
    private void end(RoutingContext context) {
        access.tokens()
                .casSessions()
                .session(context.pathParam("session"))
                .ifPresent(named -> access.guard()
                        .sessions()
                        .end(Call.bySystem("", SIGN_OUT_MAX), named.user(), named.signIn(), Tokens.LIFETIME));
        context.response().end();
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
                .end("<!doctype html><img alt=\"\" src=\"" + server.logout("/") + "\">");
    }
}
