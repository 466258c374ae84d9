package dlsms.http;

import dlsms.integration.auth.Person;
import dlsms.integration.auth.SignInProxy;
import dlsms.integration.auth.UniversityAccounts.Refused;
import dlsms.service.Sessions;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/**
 * Signs in users who have been authenticated by a reverse proxy in front of the nodes, and signs them out there.
 *
 * <p>A SAML module can end the identity provider's session only while it has a session of its own, which it loses after
 * a timeout, a restart or many other sign-ins. So a sign-out first visits a path that requires authentication, where
 * the module gets a new session from the provider if necessary.
 */
final class ProxySignIn {

    private static final String SIGN_OUT = SignInProxy.PAGE + "/out";

    private final SignInProxy proxy;
    private final BrowserSignIn signIn;
    private final Sessions sessions;
    private final ServiceSignOut signOut;

    ProxySignIn(SignInProxy proxy, BrowserSignIn signIn, Sessions sessions) {
        this.proxy = proxy;
        this.signIn = signIn;
        this.sessions = sessions;
        this.signOut = new ServiceSignOut(SignInCookie.PROXY, this::beginSignOut);
    }

    void addTo(Router router) {
        router.get(SignInProxy.PAGE).handler(this::arrive);
        router.get(SIGN_OUT).handler(context -> finishSignOut(context, SignInPages.page(context)));
        signOut.addTo(router);
    }

    private void arrive(RoutingContext context) {
        String page = SignInPages.page(context);
        if (SignInCookie.LEAVING.isSet(context)) {
            // A page of the provider interrupted the sign-out, so this may still be the previous user's session.
            finishSignOut(context, SignInProxy.PAGE + SignInPages.query(context));
        } else if (!VisitCookies.isPublic(page)) {
            signOut.remember(context, signIn.lifetime(context, page));
            signIn(context, page, BrowserSignIn.Redirect.TO_PAGE);
        } else if (proxy.signOut().isPresent()) {
            SignInCookie.LEFT.set(context);
            signIn(context, page, (session, address) -> signOutUrl(address));
        } else {
            String why = "the form in the hall needs --sso-sign-out, or the next person would be signed in as this one";
            BrowserSignIn.refuse(context, page, why);
        }
    }

    private void signIn(RoutingContext context, String page, BrowserSignIn.Redirect next) {
        try {
            Person person = proxy.person(
                    RemoteAddress.address(context.request()).getAddress(),
                    context.request().headers()::getAll);
            signIn.signIn(context, person, page, next);
        } catch (Refused e) {
            BrowserSignIn.refuse(context, page, e.getMessage(), next);
        }
    }

    private String beginSignOut(RoutingContext context, String page) {
        // Below level 3, the next request may reach a node of an earlier release, which lacks the route.
        if (proxy.signOut().isEmpty() || !sessions.hasProxySignOutRoute()) {
            return signOutUrl(page);
        }
        SignInCookie.LEAVING.set(context);
        return SIGN_OUT + SignInPages.query(context);
    }

    private void finishSignOut(RoutingContext context, String returnTo) {
        SignInCookie.LEAVING.delete(context);
        BrowserSignIn.go(context, signOutUrl(returnTo));
    }

    private String signOutUrl(String returnTo) {
        return proxy.signOut()
                .map(address -> address + URLEncoder.encode(returnTo, StandardCharsets.UTF_8))
                .orElse(returnTo);
    }
}
