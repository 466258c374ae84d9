package dlsms.http.signin;

import dlsms.http.Responses;
import dlsms.integration.auth.OidcAuthenticator;
import dlsms.integration.auth.SignInProxy;
import dlsms.integration.auth.Tokens;
import io.vertx.core.http.Cookie;
import io.vertx.core.http.CookieSameSite;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.Optional;

/**
 * The cookies that track a browser's session at the university. The cookies that the sign-out route reads are
 * SameSite=Strict, so that other sites can't sign a user out. The remaining cookies are SameSite=Lax, because they are
 * read after a redirect from another site.
 */
enum SignInCookie {
    /** The ID token, which tells an OpenID Connect provider whose session to end. */
    ID_TOKEN("dlsms_id_token", OidcSignOut.PATH),
    /** The ID token's logout hint, URL-encoded. It is used if the token itself was too long to store. */
    LOGOUT_HINT("dlsms_logout_hint", OidcSignOut.PATH),
    /** The user has signed in through CAS. */
    CAS("dlsms_cas", OidcSignOut.PATH),
    /** The user has signed in through the reverse proxy. */
    PROXY("dlsms_sso", OidcSignOut.PATH),
    /**
     * The previous user has signed out or used the kiosk. Their session at the university may have survived, so the
     * next sign-in must ask for the password. package/apache/shib.conf reads this cookie too.
     */
    LEFT("dlsms_left", OidcAuthenticator.SIGN_IN_PATH),
    /** A sign-out has begun, but has not reached the reverse proxy's sign-out URL yet. */
    LEAVING("dlsms_leaving", SignInProxy.SIGN_IN_PATH),
    /**
     * The kiosk URL that shows the result of a sign-in. It is stored here while the browser signs out of the identity
     * provider, so that the browser can return to it afterwards.
     */
    KIOSK_RESULT("dlsms_kiosk", OidcAuthenticator.SIGN_IN_PATH);

    private final String cookieName;
    private final String path;

    SignInCookie(String cookie, String path) {
        this.cookieName = cookie;
        this.path = path;
    }

    boolean isSet(RoutingContext context) {
        return value(context).isPresent();
    }

    /** Returns the value and deletes the cookie. */
    Optional<String> take(RoutingContext context) {
        Optional<String> value = value(context);
        value.ifPresent(any -> delete(context));
        return value;
    }

    void delete(RoutingContext context) {
        set(context, "", Duration.ZERO);
    }

    void set(RoutingContext context) {
        set(context, Tokens.LIFETIME);
    }

    void set(RoutingContext context, Duration lifetime) {
        set(context, "yes", lifetime);
    }

    void set(RoutingContext context, String text, Duration lifetime) {
        context.response()
                .addCookie(Responses.cookie(context, cookieName, text)
                        .setPath(path)
                        .setMaxAge(lifetime.toSeconds())
                        .setSameSite(path.equals(OidcSignOut.PATH) ? CookieSameSite.STRICT : CookieSameSite.LAX));
    }

    private Optional<String> value(RoutingContext context) {
        return Optional.ofNullable(context.request().getCookie(cookieName))
                .map(Cookie::getValue)
                .filter(text -> !text.isEmpty());
    }
}
