package dlsms.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Runs a command-line program and waits for it to exit. */
public final class Tool {
    private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(10);

    private Tool() {}

    /** @param output stdout and stderr, interleaved */
    public record Result(int exitCode, String output) {}

    /** @param program an absolute path, or a path relative to the project folder */
    public static Result run(String program, List<String> arguments) {
        return run(program, arguments, Map.of());
    }

    /** @param variables environment variables added to those of this process */
    public static Result run(String program, List<String> arguments, Map<String, String> variables) {
        return run(program, arguments, variables, DEFAULT_TIMEOUT);
    }

    /** @param limit the time after which the program is killed */
    static Result run(String program, List<String> arguments, Map<String, String> variables, Duration limit) {
        var command = new ArrayList<String>();
        command.add(Path.of(program).toAbsolutePath().toString());
        command.addAll(arguments);
        try {
            var builder = new ProcessBuilder(command).redirectErrorStream(true);
            builder.environment().putAll(variables);
            var process = builder.start();
            process.getOutputStream().close();
            var output = CompletableFuture.supplyAsync(() -> readAll(process), Thread::startVirtualThread);
            if (!endsInTime(process, limit)) {
                process.destroyForcibly().waitFor();
                throw new IllegalStateException(command + " did not end within " + limit + ", and said: "
                        + output.exceptionally(Throwable::toString).join());
            }
            return new Result(process.exitValue(), output.join());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    private static boolean endsInTime(Process process, Duration limit) throws InterruptedException {
        try {
            return process.waitFor(limit.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            process.destroyForcibly(); // the test has stopped waiting for it
            throw e;
        }
    }

    private static String readAll(Process process) {
        try {
            return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
