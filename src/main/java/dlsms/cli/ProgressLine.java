package dlsms.cli;

import dlsms.client.CallWrapper;
import dlsms.threads.Threads;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * Shows on a terminal that slow work is under way. The line is erased before the work returns, so it never mixes with
 * results or prompts.
 */
final class ProgressLine implements CallWrapper {

    /** The launcher sets the property. */
    static final ProgressLine STANDARD_ERROR =
            new ProgressLine(new PrintWriter(System.err), Boolean.getBoolean("dlsms.stderr.terminal"));

    private static final Duration INTERVAL = Duration.ofMillis(500);
    private static final String SPINNER = "|/-\\";

    /** A longer line could wrap, and then not be erased. */
    private static final int COLUMNS_MAX = 79;

    private final PrintWriter terminal;
    private final boolean isTerminal;
    private final AtomicBoolean isInUse = new AtomicBoolean();

    ProgressLine(PrintWriter terminal, boolean isTerminal) {
        this.terminal = terminal;
        this.isTerminal = isTerminal;
    }

    @Override
    public <A> A run(Supplier<A> work) {
        return run(work, Optional::empty);
    }

    /**
     * Runs work that prints nothing. Calls within it share its line.
     *
     * @param status says how far the work has got, if that is known. It is called on another thread, and may block
     */
    <A> A run(Supplier<A> work, Supplier<Optional<String>> status) {
        if (!isTerminal || !isInUse.compareAndSet(false, true)) {
            return work.get();
        }
        var line = new Line();
        Thread updater = Threads.named("progress").start(() -> keepUpdated(line, status));
        try {
            return work.get();
        } finally {
            line.erase();
            updater.interrupt();
            isInUse.set(false);
        }
    }

    private static void keepUpdated(Line line, Supplier<Optional<String>> status) {
        String text = "waiting for the cluster";
        try {
            for (int tick = 0; !line.isErased(); tick++) {
                Thread.sleep(INTERVAL);
                String spinner = SPINNER.charAt(tick % SPINNER.length()) + " ";
                line.show(spinner + text);
                text = status.get().orElse(text);
                line.show(spinner + text);
            }
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
    }

    /** The line of one piece of work. It uses no escape sequences, so that every terminal can show it. */
    private final class Line {

        private String shown = "";
        private boolean isErased;

        synchronized void show(String text) {
            String fitted = text.substring(0, Math.min(text.length(), COLUMNS_MAX));
            if (!isErased && !fitted.equals(shown)) {
                write("\r" + fitted + " ".repeat(Math.max(0, shown.length() - fitted.length())));
                shown = fitted;
            }
        }

        synchronized void erase() {
            isErased = true;
            if (!shown.isEmpty()) {
                write("\r" + " ".repeat(shown.length()) + "\r");
            }
        }

        synchronized boolean isErased() {
            return isErased;
        }

        private void write(String text) {
            terminal.print(text);
            terminal.flush();
        }
    }
}
