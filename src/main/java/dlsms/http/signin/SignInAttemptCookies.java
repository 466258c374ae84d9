package dlsms.http.signin;

import dlsms.http.Responses;
import dlsms.integration.auth.OidcAuthenticator;
import dlsms.integration.auth.OidcAuthenticator.SignInAttempt;
import io.vertx.core.http.Cookie;
import io.vertx.core.http.CookieSameSite;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The cookies that track sign-in attempts at the university's account service. Each attempt has its own cookie, because
 * users open several tabs. An attempt's {@code state} ends with the path of the page where the sign-in began, so the
 * page is known even without the cookie.
 */
final class SignInAttemptCookies {

    /** The allowed redirect targets. Only pages of this site match, to prevent open redirects. */
    private static final Pattern ALLOWED_PAGES = Pattern.compile("/(staff|hall\\?kiosk|s/[0-9]{1,10})?");

    private static final String COOKIE_PREFIX = "dlsms_visit_";

    /** The prefix of an attempt's {@code state} if the user wants to stay signed in. */
    private static final String STAY_SIGNED_IN_PREFIX = "stay-signed-in_";

    /** The cookie lifetime. Users may need a while to find their second factor. */
    private static final long LIFETIME_SECONDS = 3_600;

    /** The maximum number of sign-in cookies. Browsers send all of them with each request. */
    private static final int ATTEMPTS_MAX = 10;

    private SignInAttemptCookies() {}

    /** Returns the requested page if it is an allowed redirect target, otherwise the start page. */
    static String safePage(String requested) {
        return Optional.ofNullable(requested)
                .filter(page -> ALLOWED_PAGES.matcher(page).matches())
                .orElse("/");
    }

    /** Returns whether the page runs in a shared browser, such as the kiosk in the hall. */
    static boolean isKiosk(String page) {
        return page.startsWith("/hall");
    }

    /**
     * Returns whether the user wants to stay signed in. The first request of a sign-in has this choice in the parameter
     * {@code stay}. When the browser returns from the university's service, the choice is part of the parameter
     * {@code state}.
     */
    static boolean wantsToStaySignedIn(RoutingContext context, String page) {
        String state = context.request().getParam("state");
        return !isKiosk(page)
                && (state == null
                        ? context.request().getParam("stay") != null
                        : state.startsWith(STAY_SIGNED_IN_PREFIX));
    }

    /** Returns the page on which the sign-in with this {@code state} began. */
    static String pageOf(String state) {
        return state == null || state.indexOf('/') < 0 ? "/" : safePage(state.substring(state.indexOf('/')));
    }

    /** Starts a sign-in attempt and stores it in the browser's cookies. */
    static SignInAttempt begin(RoutingContext context, String page) {
        var randomValues = SignInAttempt.create();
        String id = (wantsToStaySignedIn(context, page) ? STAY_SIGNED_IN_PREFIX : "") + randomValues.state();
        var attempt = new SignInAttempt(id + page, randomValues.nonce(), randomValues.codeVerifier());
        List<String> existingCookies = context.request().cookies().stream()
                .map(Cookie::getName)
                .filter(name -> name.startsWith(COOKIE_PREFIX))
                .toList();
        existingCookies.stream()
                .limit(Math.max(0, existingCookies.size() - ATTEMPTS_MAX + 1))
                .forEach(name -> set(context, name, "", 0));
        String cookieValue = String.join("~", attempt.state(), attempt.nonce(), attempt.codeVerifier(), page);
        set(context, COOKIE_PREFIX + id, cookieValue, LIFETIME_SECONDS);
        return attempt;
    }

    /**
     * Returns the sign-in attempt with this {@code state} and deletes its cookie. Returns empty if this browser has no
     * such cookie.
     */
    static Optional<SignInAttempt> take(RoutingContext context, String state) {
        if (state == null) {
            return Optional.empty();
        }
        String name = COOKIE_PREFIX + state.split("/", 2)[0];
        String[] cookieValue = value(context.request(), name).split("~");
        if (cookieValue.length != 4 || !cookieValue[0].equals(state)) {
            return Optional.empty();
        }
        set(context, name, "", 0); // an authorization code can be used only once
        return Optional.of(new SignInAttempt(cookieValue[0], cookieValue[1], cookieValue[2]));
    }

    private static String value(HttpServerRequest request, String name) {
        return Optional.ofNullable(request.getCookie(name))
                .map(Cookie::getValue)
                .orElse("");
    }

    /** Sets a cookie with SameSite=Lax, because the browser must send it when it returns from another site. */
    private static void set(RoutingContext context, String name, String text, long maxAgeSeconds) {
        context.response()
                .addCookie(Responses.cookie(context, name, text)
                        .setPath(OidcAuthenticator.SIGN_IN_PATH)
                        .setMaxAge(maxAgeSeconds)
                        .setSameSite(CookieSameSite.LAX));
    }
}
