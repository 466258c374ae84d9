package dlsms.integration.cache;

import dlsms.threads.Threads;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;

/** Creates the daemon threads for the cache's background work. */
final class BackgroundThreads {

    private BackgroundThreads() {}

    /** Tasks submitted after shutdown are dropped silently. */
    static ScheduledExecutorService newExecutor(String name) {
        return new ScheduledThreadPoolExecutor(
                1, Threads.named(name).factory(), new ThreadPoolExecutor.DiscardPolicy());
    }
}
