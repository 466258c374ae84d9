package dlsms.server;

import dlsms.http.HttpPort.Page;
import dlsms.service.Readiness;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The monitoring pages on the HTTP port. */
final class StatusPages {

    private StatusPages() {}

    /** @param readiness empty until the node is open */
    static Map<String, Supplier<Page>> of(NodeMetrics metrics, Supplier<Optional<Readiness>> readiness) {
        return Map.of(
                "/healthz", () -> Page.json(200, "{\"service\":\"gateway\",\"status\":\"healthy\"}"),
                "/readyz", () -> ready(readiness.get()),
                "/metrics", () -> new Page(200, "text/plain; version=0.0.4; charset=utf-8", metrics.text()));
    }

    private static Page ready(Optional<Readiness> readiness) {
        if (readiness.isEmpty()) {
            return notReady("start", "it is still starting");
        }
        return readiness
                .get()
                .lacks()
                .map(lack -> notReady(lack.word(), lack.why()))
                .orElseGet(() -> Page.json(200, "{\"service\":\"gateway\",\"status\":\"ready\"}"));
    }

    // Builds the "not ready" page. The arguments never need JSON escaping.
    private static Page notReady(String lacks, String why) {
        return Page.json(
                503,
                "{\"service\":\"gateway\",\"status\":\"not ready\",\"lacks\":\"" + lacks + "\",\"why\":\"" + why
                        + "\"}");
    }
}
