package dlsms.http;

import dlsms.integration.auth.Tokens;
import dlsms.integration.auth.UniversityAccounts;
import dlsms.integration.auth.UniversityAccounts.PasswordAgain;
import io.vertx.core.http.Cookie;
import io.vertx.core.http.CookieSameSite;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;

/**
 * Signs browsers out at the university's account service too, after the library's session has ended. Else the next
 * person at a shared computer would be signed in as the last one.
 */
final class UniversitySignOut {

    static final String PAGE = "/sign-out";

    /** Begins the state with which the service sends browsers back, before the page. */
    private static final String STATE = "signed-out";

    /** The ID token, by which the service knows whose session ends. */
    private static final String TOKEN = "dlsms_id_token";

    /** Browsers drop longer cookies. The service then asks people whether they want to sign out. */
    private static final int TOKEN_CHARS_MAX = 3_800;

    private static final String TOO_LONG = "-";

    /** Says that somebody has signed out in this browser since the last sign-in. */
    private static final String LEFT = "dlsms_left";

    private final UniversityAccounts accounts;

    UniversitySignOut(UniversityAccounts accounts) {
        this.accounts = accounts;
    }

    void addTo(Router router) {
        router.get(PAGE).handler(this::leave);
    }

    /** Whether the service must ask for the password at the next sign-in. */
    static PasswordAgain next(RoutingContext context, String page) {
        return VisitCookies.isPublic(page)
                ? PasswordAgain.ALWAYS
                : context.request().getCookie(LEFT) == null ? PasswordAgain.NO : PasswordAgain.IF_POSSIBLE;
    }

    /** Remembers who is signed in at the service. */
    static void remember(RoutingContext context, String idToken) {
        set(context, TOKEN, idToken.length() > TOKEN_CHARS_MAX ? TOO_LONG : idToken);
        set(context, LEFT, "");
    }

    private void leave(RoutingContext context) {
        String page = VisitCookies.page(context.request().getParam("to"));
        Cookie token = context.request().getCookie(TOKEN);
        if (token == null) {
            context.next();
            return;
        }
        set(context, TOKEN, "");
        // People may refuse to sign out there, and some services have no page for it.
        set(context, LEFT, "yes");
        var address = accounts.endOfSession(
                Optional.of(token.getValue()).filter(text -> !text.equals(TOO_LONG)),
                UniversitySignIn.backTo(context),
                STATE + page);
        var thread = context.vertx().getOrCreateContext();
        address.whenComplete((there, silent) -> thread.runOnContext(nothing -> BrowserSignIn.go(
                context, silent == null ? there.map(Object::toString).orElse(page) : page)));
    }

    /** Whether the service sends the browser back after a sign-out. Some services drop the state. */
    static boolean isBack(String state, String code, String error) {
        return code == null && error == null && (state == null || state.startsWith(STATE + "/"));
    }

    /** @param text empty: deletes the cookie */
    private static void set(RoutingContext context, String name, String text) {
        boolean isToken = name.equals(TOKEN);
        context.response()
                .addCookie(Responses.cookie(context, name, text)
                        .setPath(isToken ? PAGE : UniversitySignIn.BEGIN)
                        .setMaxAge(text.isEmpty() ? 0 : Tokens.LIFETIME.toSeconds())
                        // Links on other sites must sign nobody out, but the service sends people back with one.
                        .setSameSite(isToken ? CookieSameSite.STRICT : CookieSameSite.LAX));
    }
}
