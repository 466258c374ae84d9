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

    private Optional<CompletableFuture<EncodedMessage>> document = Optional.empty();

    void show(RoutingContext context) {
        Context thread = context.vertx().getOrCreateContext();
        document()
                .whenComplete((made, error) -> thread.runOnContext(nothing -> {
                    if (error == null) {
                        Responses.cacheable(context, "application/json", made, "no-cache");
                    } else {
                        context.fail(error);
                    }
                }));
    }

    /** Returns the document, generating it on the first call. */
    private synchronized CompletableFuture<EncodedMessage> document() {
        CompletableFuture<EncodedMessage> made = document.orElseGet(() -> CompletableFuture.supplyAsync(
                () -> EncodedMessage.of(OpenApi.text()).prepared(), Threads.perTask("openapi")));
        document = Optional.of(made);
        return made;
    }
}
