package dlsms.http;

import io.vertx.core.http.HttpMethod;
import io.vertx.core.internal.net.RFC3986;
import io.vertx.ext.web.RoutingContext;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds the route of an API call; the first match wins. Vert.x's router would try the regular expression of every
 * route, while this table usually tries one.
 */
final class RouteTable {

    private static final String V1_PREFIX = "/v1/";

    private final Map<String, List<Entry>> entriesByPrefix = new HashMap<>();

    /** @param suffix the text after the path's last field */
    private record Entry(Route route, HttpMethod verb, String suffix, Pattern pattern, List<String> fields) {}

    RouteTable(List<Route> routes) {
        for (Route route : routes) {
            HttpBinding binding = route.binding();
            String suffix = binding.path().substring(binding.path().lastIndexOf('}') + 1);
            Pattern pattern = Pattern.compile(binding.pattern());
            entriesByPrefix
                    .computeIfAbsent(pathPrefix(binding.path()), name -> new ArrayList<>())
                    .add(new Entry(route, binding.verb(), suffix, pattern, binding.pathFields()));
        }
    }

    /** Calls the handler of the request's route, or the router's next handler if there is no such route. */
    void dispatch(RoutingContext context) {
        String path = context.normalizedPath();
        HttpMethod requestMethod = context.request().method();
        HttpMethod verb = requestMethod == HttpMethod.HEAD ? HttpMethod.GET : requestMethod;
        for (Entry entry : candidates(path)) {
            if (entry.verb() == verb && path.contains(entry.suffix())) {
                Matcher matcher = entry.pattern().matcher(path);
                if (matcher.matches()) {
                    var values = new LinkedHashMap<String, String>();
                    for (String field : entry.fields()) {
                        values.put(field, RFC3986.decodeURIComponent(matcher.group(values.size() + 1), false));
                    }
                    entry.route().handler().accept(context, values);
                    return;
                }
            }
        }
        context.next();
    }

    /** Returns the HTTP methods that a path supports, separated by commas. */
    String allowedMethods(String path) {
        return candidates(path).stream()
                .filter(entry -> entry.pattern().matcher(path).matches())
                .map(entry -> entry.verb().name())
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
    }

    private List<Entry> candidates(String path) {
        return entriesByPrefix.getOrDefault(pathPrefix(path), List.of());
    }

    /**
     * Returns the beginning of a path, such as {@code /v1/seats} or {@code /seats}. This prefix never includes a path
     * parameter, such as an id.
     */
    private static String pathPrefix(String path) {
        int end = path.indexOf('/', path.startsWith(V1_PREFIX) ? V1_PREFIX.length() : 1);
        return end < 0 ? path : path.substring(0, end);
    }
}
