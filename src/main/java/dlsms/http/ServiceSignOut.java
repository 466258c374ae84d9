package dlsms.http;

import dlsms.integration.auth.Tokens;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.function.UnaryOperator;

/** Sends browsers to the sign-out of a service of the university, after the session here has ended. */
final class ServiceSignOut {

    private final String cookie;
    private final UnaryOperator<String> address;

    /**
     * @param cookie its name; it says that somebody came from the service
     * @param address returns the address at the service that leads back to a page of this site
     */
    ServiceSignOut(String cookie, UnaryOperator<String> address) {
        this.cookie = cookie;
        this.address = address;
    }

    void addTo(Router router) {
        router.get(UniversitySignOut.PAGE).handler(this::leave);
    }

    /** Remembers that somebody is signed in at the service. */
    void remember(RoutingContext context) {
        set(context, "yes", Tokens.LIFETIME.toSeconds());
    }

    private void leave(RoutingContext context) {
        if (context.request().getCookie(cookie) == null) {
            context.next();
            return;
        }
        set(context, "", 0);
        BrowserSignIn.go(
                context, address.apply(VisitCookies.page(context.request().getParam("to"))));
    }

    /** Links on other sites must sign nobody out. */
    private void set(RoutingContext context, String text, long seconds) {
        context.response()
                .addCookie(Responses.cookie(context, cookie, text)
                        .setPath(UniversitySignOut.PAGE)
                        .setMaxAge(seconds));
    }
}
