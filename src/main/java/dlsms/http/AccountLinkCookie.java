package dlsms.http;

import com.google.protobuf.Message;
import dlsms.integration.auth.ConfirmationTokens;
import dlsms.wire.v1.CreateSessionRequest;
import io.vertx.core.http.Cookie;
import io.vertx.ext.web.RoutingContext;

/**
 * An HttpOnly cookie used to link an existing account to a university identity. It holds the token that confirms the
 * identity while the user types the account's password.
 */
public final class AccountLinkCookie {

    private static final String NAME = "dlsms_confirmed";

    private AccountLinkCookie() {}

    /** Stores the confirmation token in the cookie. */
    public static void store(RoutingContext context, String token) {
        set(context, token, ConfirmationTokens.ACCOUNT_LINK_LIFETIME.toSeconds());
    }

    /** If a sign-in request contains only a password, adds the confirmation token from the cookie to the request. */
    static Message addTokenTo(RoutingContext context, Message request) {
        Cookie cookie = context.request().getCookie(NAME);
        return cookie != null
                        && request instanceof CreateSessionRequest signIn
                        && signIn.getStudentId().isEmpty()
                        && signIn.getIdToken().isEmpty()
                ? signIn.toBuilder().setIdToken(cookie.getValue()).build()
                : request;
    }

    /** Deletes the cookie after a successful sign-in. */
    static void delete(RoutingContext context) {
        if (context.request().getCookie(NAME) != null) {
            set(context, "", 0);
        }
    }

    private static void set(RoutingContext context, String token, long seconds) {
        context.response()
                .addCookie(Responses.cookie(context, NAME, token)
                        .setPath("/v1/sessions")
                        .setMaxAge(seconds));
    }
}
