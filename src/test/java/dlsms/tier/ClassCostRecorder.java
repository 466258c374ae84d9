package dlsms.tier;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Appends each test class's processor time and elapsed time, in milliseconds, and its name to the file named by the
 * system property {@code dlsms.costs}. A JVM runs one class at a time, so all its work belongs to that class. JUnit
 * finds this listener through META-INF/services.
 */
public final class ClassCostRecorder implements TestExecutionListener {

    private final Optional<Path> file =
            Optional.ofNullable(System.getProperty("dlsms.costs")).map(Path::of);

    private Duration usedAtStart = Duration.ZERO;
    private long startNanos;

    @Override
    public void executionStarted(TestIdentifier test) {
        if (file.isPresent() && topLevelClass(test).isPresent()) {
            usedAtStart = ProcessorTime.used();
            startNanos = System.nanoTime();
        }
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        file.ifPresent(costs -> topLevelClass(test).ifPresent(name -> record(costs, name)));
    }

    private void record(Path costs, String className) {
        long processorMillis = ProcessorTime.used().minus(usedAtStart).toMillis();
        long elapsedMillis = Duration.ofNanos(System.nanoTime() - startNanos).toMillis();
        try {
            Files.writeString(costs, processorMillis + " " + elapsedMillis + " " + className + "\n", CREATE, APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Optional<String> topLevelClass(TestIdentifier test) {
        if (test.getSource().orElse(null) instanceof ClassSource source
                && !source.getJavaClass().isMemberClass()) {
            return Optional.of(source.getClassName());
        }
        return Optional.empty();
    }
}
