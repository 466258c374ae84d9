package dlsms.integration.auth;

import dlsms.integration.auth.OidcAuthenticator.Refused;
import dlsms.threads.Threads;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;

/** Runs blocking calls to a university service, each on its own thread. Thread-safe. */
final class BlockingCallRunner {

    /** The maximum number of concurrent calls to the service. Further calls are refused. */
    private static final int CONCURRENT_CALLS_MAX = 64;

    private final Semaphore permits = new Semaphore(CONCURRENT_CALLS_MAX);

    <T> CompletableFuture<T> run(Callable<T> call) {
        var result = new CompletableFuture<T>();
        if (!permits.tryAcquire()) {
            result.completeExceptionally(new Refused("more than " + CONCURRENT_CALLS_MAX + " people wait for it"));
            return result;
        }
        Threads.named("sign-in").start(() -> {
            try {
                result.complete(call.call());
            } catch (Exception | Error e) {
                result.completeExceptionally(e);
            } finally {
                permits.release();
            }
        });
        return result;
    }
}
