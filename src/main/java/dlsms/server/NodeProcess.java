package dlsms.server;

import dlsms.net.proxy.OutgoingProxy;
import dlsms.server.config.ServerConfig;
import dlsms.server.exit.ExitCode;
import dlsms.server.exit.FailureExplainer;
import dlsms.service.Readiness;
import dlsms.threads.Threads;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a node as the process's main task, until a signal or a failure stops it. */
public final class NodeProcess {

    /** The timeout for a graceful shutdown. When it expires the process halts, which doesn't endanger durable data. */
    static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(10);

    private static final String HEAP_ERROR_PREFIX = "Java heap space";

    private static final Logger LOG = LoggerFactory.getLogger(NodeProcess.class);

    private static final NodeProcess INSTANCE = new NodeProcess();

    private final HeapExhaustion heapExhaustion = new HeapExhaustion();
    private volatile Optional<Server> server = Optional.empty();
    private volatile int exitCode = ExitCode.OK.number();

    private NodeProcess() {}

    /**
     * Installs the hook for a clean shutdown and the handler of uncaught errors. Call this first, on the main thread,
     * so that it also handles an early signal.
     */
    public static void installHandlers() {
        Runtime.getRuntime().addShutdownHook(new Thread(INSTANCE::shutDown, "shutdown"));
        Thread mainThread = Thread.currentThread();
        Thread.setDefaultUncaughtExceptionHandler((thread, error) ->
                handleUncaught(thread, error, thread == mainThread || error instanceof OutOfMemoryError));
        INSTANCE.heapExhaustion.startWatching();
    }

    // An OutOfMemoryError can kill any thread, including those needed for a clean shutdown. The process would then stay
    // alive without serving, and nothing would restart it. So halt the JVM, which needs no memory.
    private static void handleUncaught(Thread thread, Throwable error, boolean isFatal) {
        try {
            haltIfHeapIsExhausted(error); // first, because a stack trace could follow another thread's advice
            LOG.error("event=thread-failed thread={} fatal={}", thread.getName(), isFatal, error);
        } finally {
            if (isFatal) {
                Runtime.getRuntime().halt(ExitCode.UNEXPECTED.number());
            }
        }
    }

    /**
     * Runs a node until it stops. After a signal, this method doesn't return.
     *
     * @throws dlsms.server.exit.FatalCondition if the node can't start or has failed
     */
    public static ExitCode run(ServerConfig config) {
        try {
            start(config).stopped().join();
        } catch (RuntimeException | Error e) {
            haltIfHeapIsExhausted(e);
            throw FailureExplainer.explain(e);
        }
        return ExitCode.OK;
    }

    /** The JVM throws the same error when it lacks threads or native memory, for which a larger heap doesn't help. */
    private static void haltIfHeapIsExhausted(Throwable error) {
        for (Throwable cause = error; cause != null; cause = cause.getCause()) {
            if (cause instanceof OutOfMemoryError
                    && cause.getMessage() instanceof String text
                    && text.startsWith(HEAP_ERROR_PREFIX)) {
                INSTANCE.heapExhaustion.halt();
            }
        }
    }

    /**
     * Starts a node, waits until it is ready, and prints the READY line.
     *
     * @throws dlsms.server.exit.FatalCondition if it can't start
     */
    public static Server start(ServerConfig config) {
        config.externalServices().outgoingProxy().ifPresent(OutgoingProxy::install);
        var newServer = new Server(config);
        INSTANCE.server = Optional.of(newServer);
        INSTANCE.heapExhaustion.onStateLoaded();
        Optional<Readiness.NotReadyReason> unmetCondition = newServer.awaitReady();
        if (!newServer.stopped().isDone()) {
            System.out.println(newServer.readyLine() + formatUnmetCondition(unmetCondition));
            System.out.flush();
            SystemdNotifier.notifyReady(System.getenv());
        }
        return newServer;
    }

    /** Exits with the given code, which the shutdown hook preserves. */
    public static void exit(int code) {
        INSTANCE.exitCode = code;
        System.exit(code);
    }

    private static String formatUnmetCondition(Optional<Readiness.NotReadyReason> unmetCondition) {
        return unmetCondition.map(each -> " lacks=" + each.code()).orElse("");
    }

    // Closes the server and halts the JVM. Without the halt, SIGTERM would produce exit code 143, although a requested
    // stop should count as success.
    private void shutDown() {
        server.ifPresent(Server::delayStop);
        Threads.named("stop-limit").start(() -> {
            LockSupport.parkNanos(SHUTDOWN_TIMEOUT.toNanos());
            LOG.warn("event=stop-cut-off after={}", SHUTDOWN_TIMEOUT);
            Runtime.getRuntime().halt(exitCode);
        });
        server.ifPresent(runningServer -> {
            runningServer.close();
            LOG.info("event=stopped exit-code={}", exitCode);
        });
        Runtime.getRuntime().halt(exitCode);
    }
}
