package dlsms.http;

import io.vertx.core.Handler;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.stream.Collectors;

/** An HTTP route: the mapping of an API method and the handler that calls the method. */
public record Route(HttpBinding binding, Handler<RoutingContext> handler) {

    void addTo(Router router) {
        var route = router.routeWithRegex(binding.verb(), binding.pattern());
        if (binding.verb() == HttpMethod.GET) {
            route.method(HttpMethod.HEAD);
        }
        route.handler(handler);
    }

    /** Returns the HTTP methods that a path supports, separated by commas. */
    static String verbs(List<Route> routes, String path) {
        return routes.stream()
                .map(Route::binding)
                .filter(binding -> path.matches(binding.pattern()))
                .map(binding -> binding.verb().name())
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
    }
}
