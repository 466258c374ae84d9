package dlsms.browser;

import static java.nio.charset.StandardCharsets.UTF_8;

import dlsms.tier.Tier;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Scanner;
import java.util.concurrent.TimeUnit;

/** A headless Chromium process, controlled through a pipe. It ends when the pipe closes, so never outlives the JVM. */
final class Chromium implements AutoCloseable {

    /** Chromium's headless shell, which needs much less CPU time than the full browser. */
    static final Path SHELL = Path.of("/usr/lib/chromium/chromium-headless-shell");

    static final Path FULL = Path.of("/usr/bin/chromium");

    /** The minimum free space in /dev/shm, as in Debian's wrapper script. With less, a page can run out of memory. */
    private static final long SHARED_MEMORY_BYTES_MIN = 4_080_218_931L;

    /** Runs Chromium with a temporary profile. It reads commands from descriptor 3 and answers on descriptor 4. */
    private static final String LAUNCHER = """
            profile=$(mktemp -d) || exit
            "$@" --user-data-dir="$profile" 3<&0 4>&1 </dev/null >/dev/null
            rm -rf "$profile"
            """;

    private static final List<String> OPTIONS = List.of(
            "--headless=new",
            "--remote-debugging-pipe",
            "--no-sandbox",
            "--disable-gpu",
            "--in-process-gpu", // fewer processes to start, and fewer messages between them
            "--enable-features=NetworkServiceInProcess2",
            "--disable-features=SpareRendererForSitePerProcess,RenderDocument,PaintHolding",
            "--disable-site-isolation-trials",
            "--renderer-process-limit=1", // all tabs of a context share its process
            "--disable-software-rasterizer",
            "--num-raster-threads=1",
            "--js-flags=--single-threaded",
            "--disable-smooth-scrolling",
            "--disable-back-forward-cache", // going back always loads a new document
            "--force-prefers-reduced-motion", // avoids rendering transitions
            "--disable-quic",
            "--no-first-run",
            "--password-store=basic",
            "--disable-background-networking",
            "--disable-component-update",
            "--disable-default-apps",
            "--disable-sync",
            "--disable-renderer-backgrounding", // keeps the page's priority constant
            "--disable-backgrounding-occluded-windows",
            "--allow-pre-commit-input", // or input is dropped until a new document has been rendered
            "--lang=en-GB",
            "--auth-server-allowlist=127.0.0.1");

    private static Chromium shared;

    final DevTools connection = new DevTools(this::write);

    private final Process process;
    private final Deque<BrowserContext> idleContexts = new ArrayDeque<>();

    Chromium(Path program, Map<String, String> environment) {
        Tier.requireSlowTier("a browser");
        var command = new ArrayList<>(List.of("sh", "-c", LAUNCHER, "sh", program.toString()));
        command.addAll(OPTIONS);
        if (Path.of("/dev/shm").toFile().getUsableSpace() < SHARED_MEMORY_BYTES_MIN) {
            command.add("--disable-dev-shm-usage"); // uses files in /tmp instead
        }
        var builder = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment().putAll(environment);
        try {
            process = builder.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Thread.ofPlatform().name("chromium-reader").daemon().start(this::read);
    }

    /** Returns the process that the tests of this JVM share, and starts it if necessary. */
    static synchronized Chromium shared() {
        if (shared == null || !shared.process.isAlive()) {
            shared = new Chromium(SHELL, Map.of());
        }
        return shared;
    }

    /** Returns an empty context that no other window uses. */
    synchronized BrowserContext takeContext() {
        if (idleContexts.isEmpty()) {
            return new BrowserContext(connection);
        }
        BrowserContext context = idleContexts.pop();
        context.clear();
        return context;
    }

    /** Closes a context's tabs, and keeps it for the next window unless it is used up. */
    synchronized void giveBack(BrowserContext context) {
        if (context.isUsedUp()) {
            context.dispose();
        } else {
            context.closeTabs();
            idleContexts.push(context);
        }
    }

    private void write(String message) {
        try {
            process.getOutputStream().write((message + "\0").getBytes(UTF_8));
            process.getOutputStream().flush();
        } catch (IOException e) {
            throw new UncheckedIOException("Chromium has exited", e);
        }
    }

    private void read() {
        try (var messages = new Scanner(process.getInputStream(), UTF_8)) {
            messages.useDelimiter("\0").forEachRemaining(connection::receive);
        } finally {
            connection.fail(new IOException("Chromium has exited"));
        }
    }

    @Override
    public void close() {
        try {
            process.getOutputStream().close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        process.onExit()
                .orTimeout(DevTools.ANSWER_SECONDS_MAX, TimeUnit.SECONDS)
                .join();
    }
}
