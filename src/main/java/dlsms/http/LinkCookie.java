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
final class LinkCookie {

    private static final String NAME = "dlsms_confirmed";

    private LinkCookie() {}

    /** Stores the confirmation token in the cookie. */
    static void keep(RoutingContext context, String statement) {
        set(context, statement, ConfirmationTokens.TYPING.toSeconds());
    }

    /** Adds the cookie's confirmation token to a sign-in request that contains only a password. */
    static Message completed(RoutingContext context, Message request) {
        Cookie kept = context.request().getCookie(NAME);
        return kept != null
                        && request instanceof CreateSessionRequest signIn
                        && signIn.getStudentId().isEmpty()
                        && signIn.getIdToken().isEmpty()
                ? signIn.toBuilder().setIdToken(kept.getValue()).build()
                : request;
    }

    /** Deletes the cookie after a successful sign-in. */
    static void end(RoutingContext context) {
        if (context.request().getCookie(NAME) != null) {
            set(context, "", 0);
        }
    }

    private static void set(RoutingContext context, String statement, long seconds) {
        context.response()
                .addCookie(Responses.cookie(context, NAME, statement)
                        .setPath("/v1/sessions")
                        .setMaxAge(seconds));
    }
}
