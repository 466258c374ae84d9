package dlsms.http.signin;

import dlsms.feature.account.Access;
import dlsms.integration.auth.OidcAuthenticator;
import dlsms.service.grpc.DirectCalls;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/** The routes through which browsers sign in and out with the university's sign-in services. */
public final class SignInRoutes {

    private SignInRoutes() {}

    public static Consumer<Router> routes(Access access, DirectCalls calls) {
        return router -> addTo(router, access, calls);
    }

    private static void addTo(Router router, Access access, DirectCalls calls) {
        var signIn = new BrowserSignIn(access.tokens(), access.accounts(), calls);
        Access.SignInConfig methods = access.logIns().signInMethods();
        methods.university().ifPresent(authenticator -> new OidcSignIn(authenticator, signIn).addTo(router));
        methods.cas().ifPresent(server -> new CasSignIn(server, signIn, access).addTo(router));
        methods.proxy().ifPresent(proxy -> new ProxySignIn(proxy, signIn).addTo(router));
        // Apps know only this URL, so redirect it to the first sign-in service.
        methods.universityPages().stream()
                .findFirst()
                .ifPresent(first -> router.get(OidcAuthenticator.SIGN_IN_PATH)
                        .handler(context -> BrowserSignIn.redirect(context, first + forwardedQuery(context))));
        // Fallback for users who didn't sign in through any of the services above: just redirect to the page.
        router.get(OidcSignOut.PATH).handler(context -> BrowserSignIn.redirect(context, targetPage(context)));
        router.get(CasSignIn.KIOSK_SIGN_OUT_PATH)
                .handler(context -> context.response()
                        .setStatusCode(204)
                        .putHeader("Cache-Control", "no-store")
                        .end());
    }

    /** Returns the query string that passes the requested page and the choice to stay signed in to another route. */
    static String forwardedQuery(RoutingContext context) {
        String page = targetPage(context);
        return "?to=" + URLEncoder.encode(page, StandardCharsets.UTF_8)
                + (SignInAttemptCookies.wantsToStaySignedIn(context, page) ? "&stay=yes" : "");
    }

    static String targetPage(RoutingContext context) {
        return SignInAttemptCookies.safePage(context.request().getParam("to"));
    }
}
