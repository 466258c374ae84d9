package dlsms.http;

import dlsms.feature.account.Access;
import dlsms.integration.auth.UniversityAccounts;
import dlsms.service.grpc.DirectCalls;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/** The routes through which browsers sign in and out with the university's sign-in services. */
public final class SignInPages {

    private SignInPages() {}

    public static Consumer<Router> routes(Access access, DirectCalls calls) {
        return router -> addTo(router, access, calls);
    }

    private static void addTo(Router router, Access access, DirectCalls calls) {
        var signIn = new BrowserSignIn(access.tokens(), calls);
        Access.SignIn ways = access.logIns().signInMethods();
        ways.university().ifPresent(accounts -> new UniversitySignIn(accounts, signIn).addTo(router));
        ways.cas().ifPresent(server -> new CasSignIn(server, signIn, access).addTo(router));
        ways.proxy()
                .ifPresent(
                        proxy -> new ProxySignIn(proxy, signIn, access.guard().sessions()).addTo(router));
        // Apps and older pages know only this URL, so redirect it to the first sign-in service.
        ways.universityPages().stream()
                .findFirst()
                .ifPresent(first -> router.get(UniversityAccounts.PAGE)
                        .handler(context -> BrowserSignIn.go(context, first + query(context))));
        // Fallback for users who didn't sign in through any of the services above: just redirect to the page.
        router.get(UniversitySignOut.PAGE).handler(context -> BrowserSignIn.go(context, page(context)));
        router.get(CasSignIn.KIOSK_SIGN_OUT)
                .handler(context -> context.response()
                        .setStatusCode(204)
                        .putHeader("Cache-Control", "no-store")
                        .end());
    }

    /** Returns the query string that passes the requested page and the choice to stay signed in to another route. */
    static String query(RoutingContext context) {
        String page = page(context);
        return "?to=" + URLEncoder.encode(page, StandardCharsets.UTF_8)
                + (VisitCookies.wantsToStay(context, page) ? "&stay=yes" : "");
    }

    static String page(RoutingContext context) {
        return VisitCookies.page(context.request().getParam("to"));
    }
}
