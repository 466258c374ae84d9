package dlsms.http.signin;

import dlsms.http.signin.BrowserSignIn.Redirect;
import dlsms.integration.auth.OidcAuthenticator;
import dlsms.integration.auth.OidcAuthenticator.Reauthentication;
import dlsms.integration.auth.OidcAuthenticator.SignInResult;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/**
 * Signs browsers out of the university's account service after their DL-SMS session has ended. Otherwise the next
 * person at a shared computer would be signed in as the previous user.
 */
final class OidcSignOut {

    static final String PATH = "/sign-out";

    /** The prefix of the {@code state} parameter in a sign-out, followed by the page's path. */
    private static final String STATE_PREFIX = "signed-out";

    /**
     * The maximum length of an ID token to store; browsers drop longer cookies. Without the token, the account service
     * asks the user to confirm the sign-out.
     */
    private static final int TOKEN_CHARS_MAX = 3_800;

    private static final String TOO_LONG_MARKER = "-";

    /**
     * After a sign-in at the kiosk, the browser immediately signs out of the university's account service. This is how
     * long the sign-in's result is kept meanwhile. If the sign-out takes longer, the user may have left, so the kiosk
     * returns to its start screen.
     */
    private static final Duration KIOSK_SIGN_OUT_TIMEOUT = Duration.ofSeconds(30);

    private static final Pattern KIOSK_RESULT = Pattern.compile("/hall\\?kiosk&(signed-in|refused=\\w+)");

    private final OidcAuthenticator authenticator;

    OidcSignOut(OidcAuthenticator authenticator) {
        this.authenticator = authenticator;
    }

    void addTo(Router router) {
        router.get(PATH).handler(this::signOut);
    }

    /** Returns whether the account service must ask for the password at the next sign-in. */
    static Reauthentication reauthenticationFor(RoutingContext context, String page) {
        return SignInAttemptCookies.isKiosk(page)
                ? Reauthentication.ALWAYS
                : SignInCookie.LEFT.isSet(context) ? Reauthentication.IF_POSSIBLE : Reauthentication.NO;
    }

    /** Stores the ID token in a cookie for the later sign-out. */
    static void storeIdToken(RoutingContext context, String idToken, Duration lifetime) {
        SignInCookie.ID_TOKEN.set(context, idToken.length() > TOKEN_CHARS_MAX ? TOO_LONG_MARKER : idToken, lifetime);
        SignInCookie.LEFT.delete(context);
    }

    private void signOut(RoutingContext context) {
        String page = SignInAttemptCookies.safePage(context.request().getParam("to"));
        Optional<String> token = SignInCookie.ID_TOKEN.take(context);
        if (token.isEmpty()) {
            context.next();
            return;
        }
        SignInCookie.LEFT.set(context);
        var address = authenticator.signOutUrl(
                token.filter(text -> !text.equals(TOO_LONG_MARKER)),
                OidcSignIn.redirectUri(context),
                STATE_PREFIX + page);
        var eventLoop = context.vertx().getOrCreateContext();
        address.whenComplete((logoutUrl, failure) -> eventLoop.runOnContext(nothing -> BrowserSignIn.redirect(
                context, failure == null ? logoutUrl.map(Object::toString).orElse(page) : page)));
    }

    /** Returns whether a request is the redirect back from a sign-out. Some account services omit the state. */
    static boolean isSignOutCallback(String state, String code, String error) {
        return code == null && error == null && (state == null || state.startsWith(STATE_PREFIX + "/"));
    }

    /** Returns the URL at which a browser continues after a sign-out. */
    static String returnUrl(RoutingContext context, String page) {
        return SignInCookie.KIOSK_RESULT
                .take(context)
                .filter(KIOSK_RESULT.asMatchPredicate())
                .orElse(page);
    }

    /**
     * Signs a kiosk user out of the account service right after the sign-in. If the service is known to redirect back
     * without a prompt, the browser is sent to the service's sign-out page. Otherwise this node calls the service
     * directly.
     *
     * @return the redirect that must follow the sign-in
     */
    CompletableFuture<Redirect> signOutKiosk(RoutingContext context, SignInResult result, String page) {
        SignInCookie.LEFT.set(context);
        if (!result.hasLogoutHint()) {
            authenticator.signOut(result.idToken());
            return CompletableFuture.completedFuture(Redirect.TO_PAGE);
        }
        return authenticator
                .signOutUrl(Optional.of(result.idToken()), OidcSignIn.redirectUri(context), STATE_PREFIX + page)
                .thenApply(end -> (session, address) -> {
                    SignInCookie.KIOSK_RESULT.set(context, address, KIOSK_SIGN_OUT_TIMEOUT);
                    return end.map(URI::toString).orElse(address);
                });
    }
}
