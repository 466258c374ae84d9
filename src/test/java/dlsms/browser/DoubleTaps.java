package dlsms.browser;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;

/**
 * Taps or presses Enter twice in quick succession. A busy machine may deliver the second event so late that the page
 * would treat it as deliberate. The page goes by the event's timestamp, so this class caps that timestamp.
 */
public final class DoubleTaps {

    /** The longest gap between the taps. The pages ignore a second tap for 400 ms. */
    private static final long GAP_MILLIS_MAX = 300;

    private static final String CENTER = """
            const target = testWaits.shown(arguments[0]);
            target.scrollIntoView({ block: 'center', behavior: 'instant' });
            const box = target.getClientRects()[0];
            return [(Math.max(box.left, 0) + Math.min(box.right, innerWidth)) / 2,
              (Math.max(box.top, 0) + Math.min(box.bottom, innerHeight)) / 2];
            """;

    private DoubleTaps() {}

    /** Taps the same position twice, even if another element is there for the second tap. */
    public static void tap(Browser browser, String css, int millisBetween) {
        browser.find(css);
        var center = (List<?>) browser.ask(CENTER, css);
        var tap = Map.of("x", center.getFirst(), "y", center.getLast(), "button", "left", "clickCount", 1);
        twice(browser, "Input.dispatchMouseEvent", List.of("mousePressed", "mouseReleased"), tap, millisBetween);
    }

    public static void enter(Browser browser, int millisBetween) {
        var key = Map.of("key", "Enter", "code", "Enter", "windowsVirtualKeyCode", 13, "text", "\r");
        twice(browser, "Input.dispatchKeyEvent", List.of("keyDown", "keyUp"), key, millisBetween);
    }

    private static void twice(
            Browser browser, String command, List<String> types, Map<String, ?> input, int millisBetween) {
        long firstMillis = System.currentTimeMillis();
        for (int pauseMillis : List.of(0, millisBetween)) {
            LockSupport.parkNanos(Duration.ofMillis(pauseMillis).toNanos());
            long millis = Math.min(System.currentTimeMillis(), firstMillis + GAP_MILLIS_MAX);
            for (String type : types) {
                var event = new HashMap<String, Object>(input);
                event.put("type", type);
                event.put("timestamp", millis / 1e3);
                browser.tell(command, event);
            }
        }
    }
}
