package dlsms.http;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import org.awaitility.Awaitility;
import org.slf4j.LoggerFactory;

/** Collects the application's log lines at level INFO and above, until it is closed. */
public final class LogCapture implements AutoCloseable {

    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();

    public LogCapture() {
        lines.start();
        appLogger().addAppender(lines);
        appLogger().setLevel(Level.INFO); // tests log only warnings by default
    }

    private static Logger appLogger() {
        return (Logger) LoggerFactory.getLogger("dlsms");
    }

    /** Waits for a log line that starts with {@code begin} and contains {@code part}. */
    public void await(String begin, String part) {
        Awaitility.await()
                .until(() -> lines.list.stream()
                        .map(ILoggingEvent::getFormattedMessage)
                        .anyMatch(line -> line.startsWith(begin) && line.contains(part)));
    }

    public long countContaining(String part) {
        synchronized (lines) {
            return lines.list.stream()
                    .filter(line -> line.getFormattedMessage().contains(part))
                    .count();
        }
    }

    @Override
    public void close() {
        appLogger().detachAppender(lines);
        appLogger().setLevel(null);
    }
}
