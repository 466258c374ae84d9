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

    private final OidcAuthenticator authenticator;
    private final BrowserSignIn signIn;
    private final OidcSignOut signOut;

    OidcSignIn(OidcAuthenticator authenticator, BrowserSignIn signIn) {
        this.authenticator = authenticator;
        this.signIn = signIn;
        this.signOut = new OidcSignOut(authenticator);
    }

    void addTo(Router router) {
        router.get(START_PATH).handler(this::begin);
        router.get(CALLBACK_PATH).handler(this::handleCallback);
        signOut.addTo(router);
    }

    private void begin(RoutingContext context) {
        String page = SignInAttemptCookies.safePage(context.request().getParam("to"));
        SignInAttempt attempt = SignInAttemptCookies.begin(context, page);
        BrowserSignIn.onSuccess(
                context,
                authenticator.authorizationUrl(
                        attempt, redirectUri(context), OidcSignOut.reauthenticationFor(context, page)),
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
        Optional<SignInAttempt> attempt = SignInAttemptCookies.take(context, request.getParam("state"));
        if (attempt.isEmpty()) {
            BrowserSignIn.refuse(context, page, "it was begun in another browser, too long ago, or ended before");
        } else if (code == null) {
            String description = request.getParam("error_description");
            BrowserSignIn.refuse(
                    context,
                    page,
                    "the account service says: " + request.getParam("error")
                            + (description == null ? "" : ", " + description));
        } else {
            Reauthentication passwordPrompt = OidcSignOut.reauthenticationFor(context, page);
            BrowserSignIn.onSuccess(
                    context,
                    authenticator.exchangeCode(attempt.get(), redirectUri(context), code, passwordPrompt),
                    page,
                    result -> signIn(context, result, page));
        }
    }

    private void signIn(RoutingContext context, SignInResult result, String page) {
        if (SignInAttemptCookies.isKiosk(page)) {
            BrowserSignIn.onSuccess(
                    context,
                    signOut.signOutKiosk(context, result, page),
                    page,
                    next -> signIn.signIn(context, result.person(), page, next));
        } else {
            signIn.signIn(context, result.person(), page, (session, address) -> {
                OidcSignOut.storeIdToken(context, result, signIn.sessionLifetime(context, page));
                return address;
            });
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
