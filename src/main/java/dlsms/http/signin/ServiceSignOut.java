package dlsms.http.signin;

import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.function.BiFunction;

/** Redirects browsers to the sign-out page of a university sign-in service after their DL-SMS session has ended. */
final class ServiceSignOut {

    private final SignInCookie cookie;
    private final BiFunction<RoutingContext, String, String> signOutUrl;

    /**
     * @param cookie the cookie that marks a user as signed in through the service
     * @param signOutUrl returns the service's sign-out URL that redirects back to a given page of this site
     */
    ServiceSignOut(SignInCookie cookie, BiFunction<RoutingContext, String, String> signOutUrl) {
        this.cookie = cookie;
        this.signOutUrl = signOutUrl;
    }

    void addTo(Router router) {
        router.get(OidcSignOut.PATH).handler(this::signOut);
    }

    /** Marks the user as signed in through the service. */
    void markSignedIn(RoutingContext context, Duration lifetime) {
        cookie.set(context, lifetime);
        SignInCookie.LEFT.delete(context);
    }

    private void signOut(RoutingContext context) {
        if (cookie.take(context).isEmpty()) {
            context.next();
            return;
        }
        SignInCookie.LEFT.set(context);
        BrowserSignIn.redirect(context, signOutUrl.apply(context, SignInRoutes.targetPage(context)));
    }
}
