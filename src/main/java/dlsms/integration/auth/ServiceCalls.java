package dlsms.integration.auth;

import dlsms.integration.auth.UniversityAccounts.Refused;
import dlsms.threads.Threads;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;

/** Runs blocking calls to a university service, each on its own thread. Thread-safe. */
final class ServiceCalls {

    /** The maximum number of concurrent calls to the service. Further calls are refused. */
    private static final int WAITING_MAX = 64;

    private final Semaphore places = new Semaphore(WAITING_MAX);

    <T> CompletableFuture<T> run(Callable<T> call) {
        var result = new CompletableFuture<T>();
        if (!places.tryAcquire()) {
            result.completeExceptionally(new Refused("more than " + WAITING_MAX + " people wait for it"));
            return result;
        }
        Threads.named("sign-in").start(() -> {
            try {
                result.complete(call.call());
            } catch (Exception | Error e) {
                result.completeExceptionally(e);
            } finally {
                places.release();
            }
        });
        return result;
    }
}
