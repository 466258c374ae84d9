package dlsms.browser;

import java.util.Map;
import java.util.function.Supplier;

/** Clicks and presses keys with real input events, and fails if the page ignores a press. See also presses.js. */
final class Presses {

    private enum Outcome {
        ACCEPTED,
        /** The page ignored a deliberate press. */
        SWALLOWED,
        /** The page changed just before the press, so its double-tap guard correctly ignored the press. */
        TOO_SOON,
        /** The target moved after it was located, so the click was cancelled. */
        MISSED,
        /** The browser fired no click, because the target was replaced or disabled, or no button had the focus. */
        NO_CLICK
    }

    private final Page page;

    Presses(Page page) {
        this.page = page;
    }

    /**
     * Waits until an element is enabled and not covered, and clicks it.
     *
     * @param element an expression for {@link Page#until} that finds the element named by {@code arguments[0]}
     */
    void click(String element, String name) {
        press(name, () -> {
            if (!(page.until("return testPresses.aim(" + element + ")", name) instanceof Map<?, ?> point)) {
                return Outcome.ACCEPTED;
            }
            page.click(point.get("x"), point.get("y"));
            return outcome();
        });
    }

    void clickText(String text) {
        click("""
                need([...(document.querySelector('dialog[open]') ?? document).querySelectorAll('button, a')]
                  .find(each => !each.disabled && each.checkVisibility() && each.innerText.trim() === arguments[0]),
                  () => `no enabled button or link says "${arguments[0]}"`)
                """, text);
    }

    /** Sends Enter or Space as a deliberate press. */
    void key(Runnable send) {
        press("the focused element", () -> {
            page.until("testPresses.aimKey()");
            send.run();
            Outcome outcome = outcome();
            return outcome == Outcome.NO_CLICK ? Outcome.ACCEPTED : outcome;
        });
    }

    private Outcome outcome() {
        return Outcome.valueOf((String) page.evaluate("testPresses.outcome()"));
    }

    /** Attempts a press, and retries only if the page changed during the attempt. */
    private void press(String name, Supplier<Outcome> attempt) {
        long deadline = page.deadline();
        for (Outcome outcome = attempt.get(); outcome != Outcome.ACCEPTED; outcome = attempt.get()) {
            if (outcome == Outcome.SWALLOWED) {
                throw new AssertionError("The page swallowed a deliberate press on " + name);
            }
            if (System.nanoTime() > deadline) {
                throw new AssertionError("No press reached %s. The last one ended as %s".formatted(name, outcome));
            }
        }
    }
}
