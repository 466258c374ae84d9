package dlsms.pages;

import dlsms.browser.Browser;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Prints the student page's time per frame in a branch of 3,000 seats, and its load time on a slow phone. Frames are
 * measured in CPU time, because the machine may be busy with other work.
 */
final class PageSpeed {

    private static final int FRAMES = 60;
    private static final int VIEWS = 5;

    /** The number of seats in a large hall. The branch has several such halls. */
    private static final int HALL_SEATS = 500;

    private PageSpeed() {}

    public static void main(String[] arguments) throws Exception {
        printFrameTimes(Files.createTempDirectory("dlsms-pages"));
        for (int view = 0; view < VIEWS; view++) {
            printFirstViewTime(Files.createTempDirectory("dlsms-pages"));
        }
    }

    /** Prints the load time of an area with 200 seats, on a phone with an empty cache and a slow connection. */
    private static void printFirstViewTime(Path folder) throws Exception {
        try (var alice = new StudentFixture(folder, 390)) {
            alice.node.servePagesUnchanged();
            alice.newHalls(200, 200);
            alice.signIn("/");
            alice.showArea("Hall 0");
            alice.forgetPages();
            alice.browser.tell("Emulation.setCPUThrottlingRate", Map.of("rate", 4));
            alice.browser.tell(
                    "Network.emulateNetworkConditions",
                    Map.of(
                            "offline",
                            false,
                            "latency",
                            150,
                            "downloadThroughput",
                            200_000,
                            "uploadThroughput",
                            100_000));
            alice.browser.tell("Page.addScriptToEvaluateOnNewDocument", Map.of("source", """
                            new MutationObserver((all, observer) => {
                              if (document.querySelectorAll('.seat').length === 200) {
                                observer.disconnect();
                                requestAnimationFrame(() => setTimeout(() => { window.drawn = performance.now(); }));
                              }
                            }).observe(document, { subtree: true, childList: true });
                            """));
            alice.open("/");
            alice.browser.awaitThat("return Boolean(window.drawn)");
            System.out.printf(
                    "first view: %.0f ms%n", ((Number) alice.browser.ask("return window.drawn")).doubleValue());
        }
    }

    private static void printFrameTimes(Path folder) throws Exception {
        try (var alice = new StudentFixture(folder, 390)) {
            alice.node.servePagesUnchanged();
            alice.newHalls(3_000, HALL_SEATS);
            alice.signIn("/");
            alice.showArea("Hall 0");
            alice.browser.awaitThat("return document.querySelectorAll('.room.plan .seat').length === " + HALL_SEATS);
            alice.browser.tell("Performance.enable", Map.of("timeDomain", "threadTicks"));
            String turn =
                    "new WheelEvent('wheel', { ctrlKey: true, deltaY: frame % 40 < 20 ? -5 : 5, cancelable: true })";
            printFrameTime(
                    alice.browser, "pan", "hall.scrollLeft = 300 + 9 * frame; hall.scrollTop = 200 + 9 * frame;");
            printFrameTime(alice.browser, "zoom", "hall.dispatchEvent(" + turn + ");");
            printFrameTime(alice.browser, "filter", "document.querySelector('.filters [aria-pressed]').click();");
        }
    }

    /**
     * Prints the CPU time per frame.
     *
     * @param step the script to run in each frame
     */
    private static void printFrameTime(Browser browser, String name, String step) {
        double before = taskSeconds(browser);
        browser.ask("window.frames60 = 0; const hall = document.querySelector('.hall'); const next = () => {"
                + " const frame = window.frames60; " + step + " window.frames60 += 1;"
                + " if (window.frames60 < " + FRAMES + ") { requestAnimationFrame(next); } };"
                + " requestAnimationFrame(next);");
        browser.awaitThat("return window.frames60 === " + FRAMES);
        System.out.printf("%s: %.1f ms a frame%n", name, (taskSeconds(browser) - before) * 1_000 / FRAMES);
    }

    private static double taskSeconds(Browser browser) {
        var metrics = (List<?>) browser.tell("Performance.getMetrics", Map.of()).get("metrics");
        return metrics.stream()
                .map(each -> (Map<?, ?>) each)
                .filter(each -> each.get("name").equals("TaskDuration"))
                .mapToDouble(each -> ((Number) each.get("value")).doubleValue())
                .findFirst()
                .orElseThrow();
    }
}
