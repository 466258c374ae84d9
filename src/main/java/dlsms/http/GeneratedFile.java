package dlsms.http;

import dlsms.threads.Threads;
import io.vertx.core.Context;
import io.vertx.ext.web.RoutingContext;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * A file that is generated on its first request, because few clients need it. That happens on a thread of its own, so
 * that the event loop doesn't wait. Thread-safe.
 */
final class GeneratedFile {

    private final String contentType;
    private final LazyValue<CompletableFuture<ResponseBody>> content;

    GeneratedFile(String contentType, Supplier<ResponseBody> generator) {
        this.contentType = contentType;
        this.content = new LazyValue<>(() -> CompletableFuture.supplyAsync(
                () -> generator.get().precompute(), Threads.threadPerTaskExecutor("generate-file")));
    }

    /** Must be called on the event loop. */
    void send(RoutingContext context) {
        Context eventLoop = context.vertx().getOrCreateContext();
        content.get()
                .whenComplete((generated, error) -> eventLoop.runOnContext(nothing -> {
                    if (error == null) {
                        Responses.sendCacheable(context, contentType, generated, "no-cache");
                    } else {
                        context.fail(error);
                    }
                }));
    }
}
