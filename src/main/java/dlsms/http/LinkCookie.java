package dlsms.http;

import com.google.protobuf.Message;
import dlsms.integration.auth.ConfirmationTokens;
import dlsms.wire.v1.CreateSessionRequest;
import io.vertx.core.http.Cookie;
import io.vertx.ext.web.RoutingContext;

/**
 * Keeps the statement that the university has confirmed a person, while they type the password of an account with their
 * ID that isn't linked to them yet. Scripts can't read it.
 */
final class LinkCookie {

    private static final String NAME = "dlsms_confirmed";

    private LinkCookie() {}

    /** Stores the statement in the browser. */
    static void keep(RoutingContext context, String statement) {
        set(context, statement, ConfirmationTokens.TYPING.toSeconds());
    }

    /** Adds the statement to a request that has only a password. */
    static Message completed(RoutingContext context, Message request) {
        Cookie kept = context.request().getCookie(NAME);
        return kept != null
                        && request instanceof CreateSessionRequest signIn
                        && signIn.getStudentId().isEmpty()
                        && signIn.getIdToken().isEmpty()
                ? signIn.toBuilder().setIdToken(kept.getValue()).build()
                : request;
    }

    /** Deletes the statement once somebody is signed in. */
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
