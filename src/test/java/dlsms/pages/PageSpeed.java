package dlsms.pages;

import dlsms.browser.Browser;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * How long the student's page works for one frame, in a branch of 3,000 seats, and when a slow phone shows an area:
 * figures, no verdict. For frames the time of the processor counts, for the machine may have other work too.
 */
final class PageSpeed {

    private static final int FRAMES = 60;
    private static final int VIEWS = 5;

    /** A large hall. A branch has several. */
    private static final int HALL_SEATS = 500;

    private PageSpeed() {}

    public static void main(String[] arguments) throws Exception {
        sayFrames(Files.createTempDirectory("dlsms-pages"));
        for (int view = 0; view < VIEWS; view++) {
            sayFirstView(Files.createTempDirectory("dlsms-pages"));
        }
    }

    /** Of an area with 200 seats, on a phone that knows nothing of the page and has a bad connection. */
    private static void sayFirstView(Path folder) throws Exception {
        try (var alice = new StudentAtPage(folder, 390)) {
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

    private static void sayFrames(Path folder) throws Exception {
        try (var alice = new StudentAtPage(folder, 390)) {
            alice.node.servePagesUnchanged();
            alice.newHalls(3_000, HALL_SEATS);
            alice.signIn("/");
            alice.showArea("Hall 0");
            alice.browser.awaitThat("return document.querySelectorAll('.room.plan .seat').length === " + HALL_SEATS);
            alice.browser.tell("Performance.enable", Map.of("timeDomain", "threadTicks"));
            String turn =
                    "new WheelEvent('wheel', { ctrlKey: true, deltaY: frame % 40 < 20 ? -5 : 5, cancelable: true })";
            say(alice.browser, "pan", "hall.scrollLeft = 300 + 9 * frame; hall.scrollTop = 200 + 9 * frame;");
            say(alice.browser, "zoom", "hall.dispatchEvent(" + turn + ");");
            say(alice.browser, "filter", "document.querySelector('.filters [aria-pressed]').click();");
        }
    }

    /** @param step is done in each frame */
    private static void say(Browser browser, String name, String step) {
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
