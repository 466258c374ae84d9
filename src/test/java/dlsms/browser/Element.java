package dlsms.browser;

import java.util.List;
import java.util.function.Consumer;
import org.openqa.selenium.Keys;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.StaleElementReferenceException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;

/** The first visible element that matches a selector. Each method looks it up again, because pages replace elements. */
public final class Element {

    /** A script that focuses a field and selects its text. Returns false if the field needs key events, as dates do. */
    private static final String SELECT_TEXT = """
            const field = find(arguments[0]);
            if (!/^(text|textarea|password|search|email|url|tel|number)$/.test(field.type)) {
              return false;
            }
            field.focus();
            need(document.activeElement === field && !field.readOnly, () => `${arguments[0]} takes no input`);
            field.select();
            window.isEntered = false;
            field.addEventListener('input', () => { window.isEntered = true; }, { once: true });
            return true;
            """;

    private final ChromeDriver driver;
    private final Page page;
    private final String css;

    Element(ChromeDriver driver, Page page, String css) {
        this.driver = driver;
        this.page = page;
        this.css = css;
    }

    public String getText() {
        return (String) page.until("return textOf(find(arguments[0]))", css);
    }

    public String getDomProperty(String name) {
        return (String) page.until("return find(arguments[0])[arguments[1]]?.toString()", css, name);
    }

    public String getDomAttribute(String name) {
        return (String) page.until("return find(arguments[0]).getAttribute(arguments[1])", css, name);
    }

    public boolean isEnabled() {
        return (Boolean) page.until("return !find(arguments[0]).matches(':disabled')", css);
    }

    public int width() {
        return ((Number) page.until("return find(arguments[0]).getBoundingClientRect().width", css)).intValue();
    }

    public int height() {
        return ((Number) page.until("return find(arguments[0]).getBoundingClientRect().height", css)).intValue();
    }

    public String getCssValue(String name) {
        return (String) page.until("return getComputedStyle(find(arguments[0]))[arguments[1]]", css, name);
    }

    public byte[] picture() {
        return webElement().getScreenshotAs(OutputType.BYTES);
    }

    /**
     * Focuses the element and types. A single Enter or Space counts as a deliberate press, which the page must accept.
     */
    public void sendKeys(CharSequence... keys) {
        Runnable send = () -> use(element -> element.sendKeys(keys));
        if (keys.length == 1 && List.of(Keys.ENTER, Keys.SPACE).contains(keys[0])) {
            new Presses(page).key(send);
        } else {
            send.run();
        }
    }

    /** Replaces the text of a field. Plain text is inserted in one step, because each key press costs a frame. */
    void fill(String text) {
        String plain = text.split("[\\n\\t\\p{Co}]", 2)[0]; // Selenium's keys are in Unicode's private use area
        if (plain.isEmpty() || !Boolean.TRUE.equals(page.until(SELECT_TEXT, css))) {
            type(text);
            return;
        }
        page.insert(plain);
        if (!Boolean.TRUE.equals(page.run("return window.isEntered ?? true"))) {
            type(text); // the page replaced the field or moved the focus meanwhile
        } else if (plain.length() < text.length()) {
            use(field -> field.sendKeys(text.substring(plain.length())));
        }
    }

    private void type(String text) {
        use(field -> {
            if (!getDomProperty("value").isEmpty()) {
                field.clear();
            }
            field.sendKeys(text);
        });
    }

    /** Runs an action on the element, and retries if the page replaces the element meanwhile. */
    private void use(Consumer<WebElement> action) {
        long deadline = page.deadline();
        while (true) {
            try {
                action.accept(webElement());
                return;
            } catch (StaleElementReferenceException e) {
                if (System.nanoTime() > deadline) {
                    throw e;
                }
            }
        }
    }

    WebElement webElement() {
        while (true) {
            if (driver.executeScript("return testWaits.shown(arguments[0])", css) instanceof WebElement element) {
                return element;
            }
            page.until("find(arguments[0])", css);
        }
    }
}
