package dlsms.http;

import com.google.protobuf.Message;
import dlsms.integration.auth.Tokens;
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

/**
 * A browser's session. Its token is in a cookie that scripts can't read and that isn't sent with requests from other
 * sites' pages. A request that changes something must also come from a page of this site, which the browser states in a
 * header.
 */
final class SessionCookie {

    static final String NAME = "dlsms_session";

    /** Marks a request whose answer must put the token into the cookie. */
    private static final String WANTED = "dlsms.cookie";

    private static final List<String> OWN_SITE = List.of("same-origin", "none");

    private SessionCookie() {}

    static Optional<String> token(HttpServerRequest request) {
        return Optional.ofNullable(request.getCookie(NAME)).map(Cookie::getValue);
    }

    /** Whether a request with a cookie comes from a page of another site and would change something. */
    static boolean isForged(HttpServerRequest request) {
        boolean reads = request.method() == HttpMethod.GET || request.method() == HttpMethod.HEAD;
        if (reads || token(request).isEmpty() || request.getHeader("Authorization") != null) {
            return false;
        }
        String site = request.getHeader("Sec-Fetch-Site");
        if (site != null) {
            return !OWN_SITE.contains(site);
        }
        // Browsers from before 2023 send only the origin of the page.
        String origin = request.getHeader("Origin");
        return origin == null || !isOwn(origin, request.authority());
    }

    /** @param site what the browser called: {@code Host}, or {@code :authority} with HTTP/2 */
    private static boolean isOwn(String origin, HostAndPort site) {
        try {
            return site != null
                    && site.toString().equalsIgnoreCase(URI.create(origin).getRawAuthority());
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** Moves the session's token into the cookie if the caller asked for that. */
    static Session moved(RoutingContext context, Session session) {
        if (session.getToken().isEmpty() || !context.<Boolean>get(WANTED, false)) {
            return session;
        }
        LinkCookie.end(context);
        context.response().addCookie(cookie(context, session.getToken(), Tokens.LIFETIME.toSeconds()));
        return session.toBuilder().clearToken().build();
    }

    /** Handles requests that concern the cookie: remembers that it must be set, or deletes it. */
    static void prepare(RoutingContext context, Message request) {
        switch (request) {
            case CreateSessionRequest signIn -> context.put(WANTED, signIn.getCookie());
            case RedeemCodeRequest redeem -> context.put(WANTED, redeem.getCookie());
            case RegisterRequest register -> context.put(WANTED, register.getCookie());
            case DeleteSessionRequest signOut -> context.response().addCookie(cookie(context, "", 0));
            default -> {} // the request doesn't concern the cookie
        }
    }

    private static Cookie cookie(RoutingContext context, String token, long seconds) {
        return Responses.cookie(context, NAME, token).setPath("/").setMaxAge(seconds);
    }
}
