package dlsms.http;

import dlsms.threads.Threads;
import io.vertx.core.Context;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Serves the OpenAPI document. The document is generated on the first request, because few clients need it. Must be
 * called on the event loop.
 */
final class OpenApiPage {

    private Optional<CompletableFuture<ResponseBody>> document = Optional.empty();

    void handle(RoutingContext context) {
        Context eventLoop = context.vertx().getOrCreateContext();
        document()
                .whenComplete((generated, error) -> eventLoop.runOnContext(nothing -> {
                    if (error == null) {
                        Responses.sendCacheable(context, "application/json", generated, "no-cache");
                    } else {
                        context.fail(error);
                    }
                }));
    }

    /** Returns the document, generating it on the first call. */
    private synchronized CompletableFuture<ResponseBody> document() {
        CompletableFuture<ResponseBody> generated = document.orElseGet(() -> CompletableFuture.supplyAsync(
                () -> ResponseBody.of(OpenApi.text()).precompute(), Threads.threadPerTaskExecutor("openapi")));
        document = Optional.of(generated);
        return generated;
    }
}
