package dlsms.http.signin;

import dlsms.http.Responses;
import dlsms.integration.auth.OidcAuthenticator;
import dlsms.integration.auth.OidcAuthenticator.Reauthentication;
import dlsms.integration.auth.OidcAuthenticator.SignInAttempt;
import dlsms.integration.auth.OidcAuthenticator.SignInResult;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.net.URI;
import java.util.Optional;

/**
 * Redirects browsers to the university's account service and handles their return. The state of the sign-in is kept in
 * a cookie, so the browser may return to a different node.
 */
final class OidcSignIn {

    private static final String START_PATH = OidcAuthenticator.SIGN_IN_PATH;

    private static final String CALLBACK_PATH = "/sign-in/done";

    private final OidcAuthenticator accounts;
    private final BrowserSignIn signIn;
    private final OidcSignOut signOut;

    OidcSignIn(OidcAuthenticator accounts, BrowserSignIn signIn) {
        this.accounts = accounts;
        this.signIn = signIn;
        this.signOut = new OidcSignOut(accounts);
    }

    void addTo(Router router) {
        router.get(START_PATH).handler(this::begin);
        router.get(CALLBACK_PATH).handler(this::handleCallback);
        signOut.addTo(router);
    }

    private void begin(RoutingContext context) {
        String page = SignInAttemptCookies.safePage(context.request().getParam("to"));
        SignInAttempt visit = SignInAttemptCookies.begin(context, page);
        BrowserSignIn.onSuccess(
                context,
                accounts.authorizationUrl(visit, redirectUri(context), OidcSignOut.passwordPrompt(context, page)),
                page,
                address -> BrowserSignIn.redirect(context, address.toString()));
    }

    private void handleCallback(RoutingContext context) {
        HttpServerRequest request = context.request();
        String page = SignInAttemptCookies.pageOf(request.getParam("state"));
        String code = request.getParam("code");
        if (OidcSignOut.isSignOutCallback(request.getParam("state"), code, request.getParam("error"))) {
            BrowserSignIn.redirect(context, OidcSignOut.returnUrl(context, page));
            return;
        }
        Optional<SignInAttempt> visit = SignInAttemptCookies.take(context, request.getParam("state"));
        if (visit.isEmpty()) {
            BrowserSignIn.refuse(context, page, "it was begun in another browser, too long ago, or ended before");
        } else if (code == null) {
            String description = request.getParam("error_description");
            BrowserSignIn.refuse(
                    context,
                    page,
                    "the account service says: " + request.getParam("error")
                            + (description == null ? "" : ", " + description));
        } else {
            Reauthentication passwordPrompt = OidcSignOut.passwordPrompt(context, page);
            BrowserSignIn.onSuccess(
                    context,
                    accounts.exchangeCode(visit.get(), redirectUri(context), code, passwordPrompt),
                    page,
                    visitor -> signIn(context, visitor, page));
        }
    }

    private void signIn(RoutingContext context, SignInResult visitor, String page) {
        if (SignInAttemptCookies.isKiosk(page)) {
            BrowserSignIn.onSuccess(
                    context,
                    signOut.signOutKiosk(context, visitor, page),
                    page,
                    next -> signIn.signIn(context, visitor.person(), page, next));
        } else {
            OidcSignOut.storeIdToken(context, visitor.idToken(), signIn.sessionLifetime(context, page));
            signIn.signIn(context, visitor.person(), page);
        }
    }

    /**
     * Returns the redirect URI, built from this site's address as the browser sees it. The account service redirects
     * only to registered URIs.
     */
    static URI redirectUri(RoutingContext context) {
        String scheme = Responses.isSecure(context.request()) ? "https" : "http";
        return URI.create(scheme + "://" + context.request().authority() + CALLBACK_PATH);
    }
}
