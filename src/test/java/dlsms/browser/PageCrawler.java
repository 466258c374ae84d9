package dlsms.browser;

import java.net.URI;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Presses each kind of button on a page and on the screens that follow, and checks every screen for English text, text
 * that is cut off, keyboard access and axe's rules. Texts must be in the {@link PseudoLocale}. See also crawl.js.
 */
public final class PageCrawler {

    private static final Path PICTURES = Path.of("target/pictures/every-page");
    private static final int DEPTH_MAX = 3;
    private static final int TAB_STOPS_MAX = 400;

    /** @param textPercent the browser's text size */
    public record View(int width, int height, int textPercent) {}

    private final Browser browser;
    private final List<View> views;
    private final Set<String> pressed = new HashSet<>();
    private final Set<String> checkedParts = new HashSet<>();
    private final Map<String, String> faults = new TreeMap<>();

    private int screens;

    /** @param views the layouts to check; buttons are pressed in the first */
    public PageCrawler(Browser browser, View... views) {
        this.browser = browser;
        this.views = List.of(views);
        browser.tell("Page.addScriptToEvaluateOnNewDocument", Map.of("source", Page.resource("/browser/crawl.js")));
        browser.tell("Browser.setDownloadBehavior", Map.of("behavior", "deny"));
    }

    /** @param loaded a selector that matches once the page has its content */
    public void crawl(String name, URI page, String loaded) {
        crawl(name, page, () -> browser.find(loaded));
    }

    /** @param prepare leads from the page to the first screen to check; unlike later presses, it may write */
    public void crawl(String name, URI page, Runnable prepare) {
        Runnable open = () -> {
            browser.open(page.resolve("/look.css")); // forces a reload if only the fragment differs
            browser.ask("""
                    sessionStorage.clear();
                    localStorage.clear();
                    Object.assign(localStorage, { 'dlsms.language': arguments[0], 'dlsms.signed-in': 'yes' });
                    """, PseudoLocale.TAG);
            browser.open(page);
            show(views.getFirst());
            browser.awaitThat("window.testMayWrite = true; return document.dir === 'rtl'");
            prepare.run();
            settle();
            browser.ask("window.testMayWrite = false");
        };
        open.run();
        tabThrough(name);
        visit(name, open, 0);
    }

    /** Returns each fault with the screen that showed it first. Screenshots have the screens' names. */
    public List<String> faults() {
        return faults.entrySet().stream()
                .map(each -> each.getValue() + ": " + each.getKey())
                .sorted()
                .toList();
    }

    public int screens() {
        return screens;
    }

    private void visit(String name, Runnable reopen, int depth) {
        List<String> kinds = depth == DEPTH_MAX
                ? List.of()
                : list("kinds()").stream().filter(pressed::add).toList();
        if (checkedParts.addAll(list("parts()"))) {
            screens += 1;
            check(name + "-" + screens);
        }
        for (String kind : kinds) {
            Runnable replay = () -> {
                reopen.run();
                press(kind);
            };
            if (!list("kinds()").contains(kind)) {
                browser.keys(Keys.ESCAPE); // often saves a reload
                settle();
            }
            if (!press(kind)) {
                replay.run();
            }
            visit(name, replay, depth + 1);
        }
    }

    private boolean press(String kind) {
        boolean isPressed = (Boolean) browser.ask("return testCrawl.press(arguments[0])", kind);
        settle();
        return isPressed;
    }

    private void settle() {
        browser.awaitThat("testPresses.needResponses(); return testCrawl.isSettled()");
    }

    private void check(String screen) {
        report(screen, list("english()"));
        report(screen, list("mouseOnly()"));
        report(screen, confirmed(browser::barriers));
        for (View view : views.reversed()) {
            String picture = "%s-%d-%d".formatted(screen, view.width(), view.textPercent());
            show(view);
            report(picture, confirmed(() -> list("cutOff()")));
            browser.picture(PICTURES.resolve(picture + ".png"));
        }
    }

    /** Repeats a check that has found something new, because the screen may have been loading or resizing. */
    private List<String> confirmed(Supplier<List<String>> check) {
        if (faults.keySet().containsAll(check.get())) {
            return List.of();
        }
        browser.rest();
        settle();
        return check.get();
    }

    private void tabThrough(String screen) {
        for (int stop = 0; stop < TAB_STOPS_MAX; stop++) {
            browser.tell(
                    "Input.dispatchKeyEvent", Map.of("type", "rawKeyDown", "key", "Tab", "windowsVirtualKeyCode", 9));
            if (!(browser.ask("return testCrawl.tabStop(arguments[0])", stop == 0) instanceof List<?> found)) {
                return;
            }
            report(screen, found);
        }
        report(screen, List.of("Tab does not lead through " + screen));
    }

    private void show(View view) {
        browser.resize(view.width(), view.height());
        browser.tell("Page.setFontSizes", Map.of("fontSizes", Map.of("standard", 16 * view.textPercent() / 100)));
    }

    private void report(String screen, List<?> found) {
        found.forEach(fault -> faults.putIfAbsent(fault.toString(), screen));
    }

    private List<String> list(String call) {
        return ((List<?>) browser.ask("return testCrawl." + call))
                .stream().map(Object::toString).toList();
    }
}
