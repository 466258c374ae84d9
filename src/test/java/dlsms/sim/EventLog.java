package dlsms.sim;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

/**
 * Logs one line per simulated event. It keeps the newest lines for failure reports, and hashes all lines so that two
 * runs can be compared.
 */
final class EventLog {
    private static final int LINES_MAX = 200;

    private final Timeline timeline;
    private final Deque<String> recentLines = new ArrayDeque<>();
    private Consumer<String> listener = line -> {};
    private long hash;

    EventLog(Timeline timeline) {
        this.timeline = timeline;
    }

    /** Sets a listener that receives all further lines. */
    void setListener(Consumer<String> newReader) {
        listener = newReader;
    }

    void add(String text) {
        long micros = timeline.nowMicros();
        hash = (hash * 31 + micros) * 31 + text.hashCode();
        String line = micros / 1000 + "." + String.valueOf(1000 + micros % 1000).substring(1) + " ms  " + text;
        listener.accept(line);
        recentLines.addLast(line);
        if (recentLines.size() > LINES_MAX) {
            recentLines.removeFirst();
        }
    }

    long hash() {
        return hash;
    }

    /** Returns the newest lines, oldest first. */
    String text() {
        return String.join("\n", recentLines);
    }
}
