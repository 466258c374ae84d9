package dlsms.http;

import dlsms.integration.auth.UniversityAccounts;
import dlsms.integration.auth.UniversityAccounts.Visit;
import io.vertx.core.http.Cookie;
import io.vertx.core.http.CookieSameSite;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Cookies for visits to the university's account service. Each visit has its own, because people open several tabs. The
 * visit's state ends with the page where it began, so the page is known even without the cookie.
 */
final class VisitCookies {

    /** Accepts only pages of this site, so that nobody is sent to another site. */
    private static final Pattern PAGE = Pattern.compile("/(staff|hall\\?kiosk|s/[0-9]{1,10})?");

    /** The cookie of the newest visit, the only one that nodes of earlier releases know. */
    private static final String NEWEST = "dlsms_visit";

    private static final String ONE = NEWEST + "_";
    private static final Pattern STATE = Pattern.compile("[A-Za-z0-9_-]{1,64}");

    /** People may need a while to find their second factor. */
    private static final long SECONDS_MAX = 3_600;

    /** The number is limited because browsers send all cookies with each request. */
    private static final int VISITS_MAX = 10;

    private VisitCookies() {}

    /** Returns the page if it belongs to this site, otherwise the start page. */
    static String page(String wanted) {
        return Optional.ofNullable(wanted)
                .filter(page -> PAGE.matcher(page).matches())
                .orElse("/");
    }

    /** Whether different people use the browser that shows this page. */
    static boolean isPublic(String page) {
        return page.startsWith("/hall");
    }

    /** Returns the page where the visit with this state began. */
    static String pageOf(String state) {
        return state == null || state.indexOf('/') < 0 ? "/" : page(state.substring(state.indexOf('/')));
    }

    /** Begins a visit and stores it in the browser. */
    static Visit begin(RoutingContext context, String page) {
        var fresh = Visit.begin();
        var visit = new Visit(fresh.state() + page, fresh.nonce(), fresh.verifier());
        List<String> others = context.request().cookies().stream()
                .map(Cookie::getName)
                .filter(name -> name.startsWith(ONE))
                .toList();
        others.stream().limit(Math.max(0, others.size() - VISITS_MAX + 1)).forEach(name -> set(context, name, "", 0));
        String kept = String.join("~", visit.state(), visit.nonce(), visit.verifier(), page);
        set(context, NEWEST, kept, SECONDS_MAX);
        set(context, ONE + fresh.state(), kept, SECONDS_MAX);
        return visit;
    }

    /** Ends the visit with this state. Empty if this browser doesn't have it. */
    static Optional<Visit> end(RoutingContext context, String state) {
        if (state == null) {
            return Optional.empty();
        }
        String own = ONE + state.split("/", 2)[0];
        List<String> names = STATE.matcher(state.split("/", 2)[0]).matches() ? List.of(NEWEST, own) : List.of(NEWEST);
        Optional<Visit> visit = Optional.empty();
        for (String name : names) {
            String[] kept = value(context.request(), name).split("~");
            if (kept.length == 4 && kept[0].equals(state)) {
                visit = Optional.of(new Visit(kept[0], kept[1], kept[2]));
                set(context, name, "", 0); // a code can be used only once
            }
        }
        return visit;
    }

    private static String value(HttpServerRequest request, String name) {
        return Optional.ofNullable(request.getCookie(name))
                .map(Cookie::getValue)
                .orElse("");
    }

    /** Uses SameSite=Lax, because the browser returns from another site and must send the cookie. */
    private static void set(RoutingContext context, String name, String text, long seconds) {
        context.response()
                .addCookie(Responses.cookie(context, name, text)
                        .setPath(UniversityAccounts.PAGE)
                        .setMaxAge(seconds)
                        .setSameSite(CookieSameSite.LAX));
    }
}
