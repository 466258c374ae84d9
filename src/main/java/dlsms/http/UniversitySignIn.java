package dlsms.http;

import dlsms.integration.auth.UniversityAccounts;
import dlsms.integration.auth.UniversityAccounts.PasswordAgain;
import dlsms.integration.auth.UniversityAccounts.Visit;
import dlsms.integration.auth.UniversityAccounts.Visitor;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.net.URI;
import java.util.Optional;

/**
 * Redirects browsers to the university's account service and handles their return. The state of the sign-in is kept in
 * a cookie, so the browser may return to a different node.
 */
final class UniversitySignIn {

    private static final String BEGIN = UniversityAccounts.PAGE;

    private static final String BACK = "/sign-in/done";

    private final UniversityAccounts accounts;
    private final BrowserSignIn signIn;
    private final UniversitySignOut signOut;

    UniversitySignIn(UniversityAccounts accounts, BrowserSignIn signIn) {
        this.accounts = accounts;
        this.signIn = signIn;
        this.signOut = new UniversitySignOut(accounts);
    }

    void addTo(Router router) {
        router.get(BEGIN).handler(this::begin);
        router.get(BACK).handler(this::back);
        signOut.addTo(router);
    }

    private void begin(RoutingContext context) {
        String page = VisitCookies.page(context.request().getParam("to"));
        Visit visit = VisitCookies.begin(context, page);
        BrowserSignIn.then(
                context,
                accounts.address(visit, backTo(context), UniversitySignOut.next(context, page)),
                page,
                address -> BrowserSignIn.go(context, address.toString()));
    }

    private void back(RoutingContext context) {
        HttpServerRequest request = context.request();
        String page = VisitCookies.pageOf(request.getParam("state"));
        String code = request.getParam("code");
        if (UniversitySignOut.isBack(request.getParam("state"), code, request.getParam("error"))) {
            BrowserSignIn.go(context, UniversitySignOut.returnTo(context, page));
            return;
        }
        Optional<Visit> visit = VisitCookies.end(context, request.getParam("state"));
        if (visit.isEmpty()) {
            BrowserSignIn.refuse(context, page, "it was begun in another browser, too long ago, or ended before");
        } else if (code == null) {
            String more = request.getParam("error_description");
            BrowserSignIn.refuse(
                    context,
                    page,
                    "the account service says: " + request.getParam("error") + (more == null ? "" : ", " + more));
        } else {
            PasswordAgain again = UniversitySignOut.next(context, page);
            BrowserSignIn.then(
                    context,
                    accounts.visitor(visit.get(), backTo(context), code, again),
                    page,
                    visitor -> signIn(context, visitor, page));
        }
    }

    private void signIn(RoutingContext context, Visitor visitor, String page) {
        if (VisitCookies.isPublic(page)) {
            BrowserSignIn.then(
                    context,
                    signOut.leaveKiosk(context, visitor, page),
                    page,
                    next -> signIn.signIn(context, visitor.person(), page, next));
        } else {
            UniversitySignOut.remember(context, visitor.idToken(), signIn.lifetime(context, page));
            signIn.signIn(context, visitor.person(), page);
        }
    }

    /**
     * Returns the redirect URI, built from this site's address as the browser sees it. The account service redirects
     * only to registered URIs.
     */
    static URI backTo(RoutingContext context) {
        String scheme = Responses.isSecure(context.request()) ? "https" : "http";
        return URI.create(scheme + "://" + context.request().authority() + BACK);
    }
}
