package dlsms.http.signin;

import dlsms.http.signin.BrowserSignIn.Redirect;
import dlsms.integration.auth.OidcAuthenticator;
import dlsms.integration.auth.OidcAuthenticator.Reauthentication;
import dlsms.integration.auth.OidcAuthenticator.SignInResult;
import dlsms.integration.auth.OidcAuthenticator.SignOutUrl;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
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
     * Stands for an ID token that exceeds the {@link HeaderBudget}. Without the token or a logout hint, the account
     * service asks the user to confirm the sign-out.
     */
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

    /** Stores the ID token in a cookie for the later sign-out. Call it after setting the session's cookies. */
    static void storeIdToken(RoutingContext context, SignInResult result, Duration lifetime) {
        SignInCookie.LEFT.delete(context);
        if (HeaderBudget.hasRoomFor(context, result.idToken())) {
            SignInCookie.ID_TOKEN.set(context, result.idToken(), lifetime);
            return;
        }
        SignInCookie.ID_TOKEN.set(context, TOO_LONG_MARKER, lifetime);
        result.logoutHint()
                .map(hint -> URLEncoder.encode(hint, StandardCharsets.UTF_8))
                .filter(hint -> HeaderBudget.hasRoomFor(context, hint))
                .ifPresentOrElse(
                        hint -> SignInCookie.LOGOUT_HINT.set(context, hint, lifetime),
                        () -> SignInCookie.LOGOUT_HINT.delete(context));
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
                SignInCookie.LOGOUT_HINT.take(context).flatMap(OidcSignOut::decode),
                OidcSignIn.redirectUri(context),
                STATE_PREFIX + page);
        var eventLoop = context.vertx().getOrCreateContext();
        address.whenComplete((logoutUrl, failure) -> eventLoop.runOnContext(nothing -> BrowserSignIn.redirect(
                context,
                failure == null ? logoutUrl.map(url -> fitting(context, url)).orElse(page) : page)));
    }

    private static Optional<String> decode(String cookieValue) {
        try {
            return Optional.of(URLDecoder.decode(cookieValue, StandardCharsets.UTF_8));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    private static String fitting(RoutingContext context, SignOutUrl url) {
        String complete = url.withIdToken().toString();
        return HeaderBudget.hasRoomFor(context, complete)
                ? complete
                : url.withoutIdToken().toString();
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
        if (result.logoutHint().isEmpty()) {
            authenticator.signOut(result.idToken());
            return CompletableFuture.completedFuture(Redirect.TO_PAGE);
        }
        return authenticator
                .signOutUrl(
                        Optional.of(result.idToken()),
                        result.logoutHint(),
                        OidcSignIn.redirectUri(context),
                        STATE_PREFIX + page)
                .thenApply(end -> (session, address) -> {
                    SignInCookie.KIOSK_RESULT.set(context, address, KIOSK_SIGN_OUT_TIMEOUT);
                    return end.map(url -> fitting(context, url)).orElse(address);
                });
    }
}
