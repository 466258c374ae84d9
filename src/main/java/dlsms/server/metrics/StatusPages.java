package dlsms.server.metrics;

import dlsms.http.HttpPort.Page;
import dlsms.service.Readiness;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The monitoring pages on the HTTP port. */
public final class StatusPages {

    private StatusPages() {}

    /** @param readiness empty until the node is open */
    public static Map<String, Supplier<Page>> of(NodeMetrics metrics, Supplier<Optional<Readiness>> readiness) {
        return Map.of(
                "/healthz", () -> Page.json(200, "{\"service\":\"gateway\",\"status\":\"healthy\"}"),
                "/readyz", () -> readinessPage(readiness.get()),
                "/metrics", () -> new Page(200, "text/plain; version=0.0.4; charset=utf-8", metrics.scrape()));
    }

    private static Page readinessPage(Optional<Readiness> readiness) {
        if (readiness.isEmpty()) {
            return notReadyPage("start", "it is still starting");
        }
        return readiness
                .get()
                .notReadyReason()
                .map(unmet -> notReadyPage(unmet.code(), unmet.message()))
                .orElseGet(() -> Page.json(200, "{\"service\":\"gateway\",\"status\":\"ready\"}"));
    }

    // Builds the "not ready" page. The arguments never need JSON escaping.
    private static Page notReadyPage(String condition, String reason) {
        return Page.json(
                503,
                "{\"service\":\"gateway\",\"status\":\"not ready\",\"lacks\":\"" + condition + "\",\"why\":\"" + reason
                        + "\"}");
    }
}
