package dlsms.server;

import dlsms.threads.Threads;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Opens a component on a background thread while startup continues with components that don't need it yet. */
final class BackgroundOpening<T> implements AutoCloseable {

    private final CompletableFuture<T> component = new CompletableFuture<>();
    private final Consumer<T> closeAction;

    /** @param closeAction closes the opened component */
    BackgroundOpening(String name, Supplier<T> opener, Consumer<T> closeAction) {
        this.closeAction = closeAction;
        Threads.named("open-" + name).start(() -> {
            try {
                component.complete(opener.get());
            } catch (RuntimeException | Error e) {
                component.completeExceptionally(e);
            }
        });
    }

    /**
     * Waits until the component is open and returns it.
     *
     * @throws CompletionException if opening failed
     */
    T await() {
        return component.join();
    }

    /** Waits until the component is open, then closes it. Does nothing if opening failed. */
    @Override
    public void close() {
        component.thenAccept(closeAction).exceptionally(failure -> null).join();
    }
}
