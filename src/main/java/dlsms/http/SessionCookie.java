package dlsms.http;

import com.google.protobuf.Message;
import dlsms.integration.auth.Tokens;
import dlsms.service.Sessions;
import dlsms.wire.v1.CreateSessionRequest;
import dlsms.wire.v1.DeleteSessionRequest;
import dlsms.wire.v1.RedeemCodeRequest;
import dlsms.wire.v1.RegisterRequest;
import dlsms.wire.v1.Session;
import io.vertx.core.http.Cookie;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.HostAndPort;
import io.vertx.ext.web.RoutingContext;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The cookie that holds a browser's session token. It is HttpOnly and SameSite=Strict. As a further defence against
 * CSRF, state-changing requests must carry a header that identifies them as coming from this site.
 */
public final class SessionCookie {

    static final String NAME = "dlsms_session";

    /**
     * The cookie from which the pages' scripts learn that the user chose to stay signed in. It holds no secret. Local
     * storage is unsuitable, because Safari clears it after a week without a visit.
     */
    private static final String STAY_SIGNED_IN_COOKIE = "dlsms_stays";

    /** The cookie from which the pages' scripts read the session's idle timeout, in minutes. */
    private static final String IDLE_MINUTES_COOKIE = "dlsms_idle";

    /** The context key that marks a request whose response must move the token into the cookie. */
    private static final String USE_COOKIE_KEY = "dlsms.cookie";

    /** The special lifetime that makes Vert.x omit a cookie's Max-Age attribute. */
    private static final long UNTIL_BROWSER_CLOSES = Long.MIN_VALUE;

    private static final List<String> SAME_SITE_VALUES = List.of("same-origin", "none");

    private SessionCookie() {}

    static Optional<String> token(HttpServerRequest request) {
        return Optional.ofNullable(request.getCookie(NAME)).map(Cookie::getValue);
    }

    /** Returns whether this is a cross-site request that uses the session cookie and would change data. */
    static boolean isForged(HttpServerRequest request) {
        boolean isRead = request.method() == HttpMethod.GET || request.method() == HttpMethod.HEAD;
        if (isRead || token(request).isEmpty() || request.getHeader("Authorization") != null) {
            return false;
        }
        String site = request.getHeader("Sec-Fetch-Site");
        if (site != null) {
            return !SAME_SITE_VALUES.contains(site);
        }
        // Browsers released before 2023 send only the Origin header.
        String origin = request.getHeader("Origin");
        return origin == null || !isSameOrigin(origin, request.authority());
    }

    /** @param site the request's {@code Host} header, or {@code :authority} in HTTP/2 */
    private static boolean isSameOrigin(String origin, HostAndPort site) {
        try {
            return site != null
                    && site.toString().equalsIgnoreCase(URI.create(origin).getRawAuthority());
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** Moves the session's token into the cookie if the caller asked for that. */
    public static Session moveTokenToCookie(RoutingContext context, Session session) {
        if (session.getToken().isEmpty() || !context.<Boolean>get(USE_COOKIE_KEY, false)) {
            return session;
        }
        AccountLinkCookie.delete(context);
        if (session.getStaySignedIn()) {
            setPersistent(context, session.getToken());
        } else {
            setNonPersistent(context, session.getToken(), UNTIL_BROWSER_CLOSES);
        }
        if (session.hasIdleMinutes()) {
            context.response()
                    .addCookie(cookie(
                                    context,
                                    IDLE_MINUTES_COOKIE,
                                    Integer.toString(session.getIdleMinutes()),
                                    UNTIL_BROWSER_CLOSES)
                            .setHttpOnly(false));
        } else {
            delete(context, IDLE_MINUTES_COOKIE);
        }
        return session.toBuilder().clearToken().build();
    }

    /** Replaces the token in the request's cookie if {@code renewer} returns a new one for it. */
    static void renew(RoutingContext context, Function<String, Optional<Sessions.RenewedToken>> renewer) {
        token(context.request()).flatMap(renewer).ifPresent(renewed -> {
            if (renewed.staysSignedIn()) {
                setPersistent(context, renewed.token());
            } else {
                setNonPersistent(context, renewed.token(), UNTIL_BROWSER_CLOSES);
            }
        });
    }

    /**
     * Prepares the cookie for a sign-in or sign-out request. For a sign-in, records whether the caller wants a cookie.
     * For a sign-out, deletes the cookie.
     */
    public static void prepare(RoutingContext context, Message request) {
        switch (request) {
            case CreateSessionRequest signIn -> context.put(USE_COOKIE_KEY, signIn.getCookie());
            case RedeemCodeRequest redeem -> context.put(USE_COOKIE_KEY, redeem.getCookie());
            case RegisterRequest register -> context.put(USE_COOKIE_KEY, register.getCookie());
            // Delete the cookie only when the response is sent. Deleting it now would also remove it from the request,
            // but the sign-out call still needs the token in the cookie.
            case DeleteSessionRequest signOut -> context.addHeadersEndHandler(_ -> setNonPersistent(context, "", 0));
            default -> {} // other requests don't affect the cookie
        }
    }

    private static void setPersistent(RoutingContext context, String token) {
        long maxAgeSeconds = Tokens.PERSISTENT_IDLE_TIMEOUT.toSeconds();
        context.response()
                .addCookie(cookie(context, NAME, token, maxAgeSeconds))
                .addCookie(cookie(context, STAY_SIGNED_IN_COOKIE, "yes", maxAgeSeconds)
                        .setHttpOnly(false));
    }

    private static void setNonPersistent(RoutingContext context, String token, long maxAgeSeconds) {
        context.response().addCookie(cookie(context, NAME, token, maxAgeSeconds));
        delete(context, STAY_SIGNED_IN_COOKIE);
    }

    private static void delete(RoutingContext context, String name) {
        if (context.request().getCookie(name) != null) {
            context.response().addCookie(cookie(context, name, "", 0));
        }
    }

    private static Cookie cookie(RoutingContext context, String name, String text, long maxAgeSeconds) {
        return Responses.cookie(context, name, text).setPath("/").setMaxAge(maxAgeSeconds);
    }
}
