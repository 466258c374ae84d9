package dlsms.servers;

import dlsms.process.Tool;
import dlsms.tier.Tier;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** A server process whose output goes to a file. It is killed when this JVM exits. Thread-safe. */
public final class ServerProcess {
    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(60);
    private static final Set<ServerProcess> RUNNING = ConcurrentHashMap.newKeySet();

    static {
        Runtime.getRuntime()
                .addShutdownHook(new Thread(() -> RUNNING.forEach(each -> each.destroy(each.tree())), "end-servers"));
    }

    private final Process process;
    private final Path log;

    private ServerProcess(Process process, Path log) {
        this.process = process;
        this.log = log;
    }

    /** @param log the file that the output is appended to */
    public static ServerProcess start(List<String> command, Path log) {
        return start(command, Map.of(), log);
    }

    /** @param environment variables added to those of this JVM */
    public static ServerProcess start(List<String> command, Map<String, String> environment, Path log) {
        Tier.requireSlowTier(command.getFirst());
        try {
            var builder = new ProcessBuilder(command);
            builder.environment().putAll(environment);
            var process = builder.redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                    .start();
            var started = new ServerProcess(process, log);
            RUNNING.add(started);
            return started;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    boolean isRunning() {
        return process.isAlive();
    }

    long pid() {
        return process.pid();
    }

    /** @param name the signal name as in kill(1), without a dash */
    void signal(String name) {
        signal(name, process.toHandle());
    }

    /** Sends the signal to the process and its descendants. */
    void signalAll(String name) {
        tree().stream().filter(ProcessHandle::isAlive).forEach(each -> signal(name, each));
    }

    private static void signal(String name, ProcessHandle to) {
        var result = Tool.run("/bin/kill", List.of("-s", name, Long.toString(to.pid())));
        if (result.exitCode() != 0 && to.isAlive()) {
            throw new IllegalStateException("kill -s " + name + " " + to.pid() + ": " + result.output());
        }
    }

    /** Kills the process and its descendants with SIGKILL, and waits until they have exited. */
    void kill() {
        var all = tree();
        destroy(all);
        all.forEach(this::awaitEnd);
        RUNNING.remove(this);
    }

    /** Sends the signal and waits until the process has exited. */
    public void stopWith(String signal) {
        if (isRunning()) {
            signal(signal);
        }
        awaitEnd(process.toHandle());
        RUNNING.remove(this);
    }

    private List<ProcessHandle> tree() {
        return Stream.concat(Stream.of(process.toHandle()), process.toHandle().descendants())
                .toList();
    }

    private void destroy(List<ProcessHandle> all) {
        all.forEach(ProcessHandle::destroyForcibly);
    }

    private void awaitEnd(ProcessHandle handle) {
        try {
            handle.onExit().get(EXIT_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            throw new IllegalStateException(handle.info() + " did not end within " + EXIT_TIMEOUT + ":\n" + tail(), e);
        }
    }

    /** Returns the last lines of the process's output. */
    String tail() {
        try {
            var lines = Files.readAllLines(log);
            return String.join("\n", lines.subList(Math.max(0, lines.size() - 30), lines.size()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
