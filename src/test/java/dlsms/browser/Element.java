package dlsms.browser;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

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

    /** A script that focuses an element. In a text field that didn't have the focus, the caret moves to the end. */
    private static final String FOCUS = """
            const element = find(arguments[0]);
            if (document.activeElement !== element) {
              element.focus();
              need(document.activeElement === element, () => `${arguments[0]} takes no focus`);
              if (typeof element.selectionStart === 'number') {
                element.selectionStart = element.value.length;
              }
            }
            """;

    private static final String CLEAR = """
            const field = find(arguments[0]);
            if (field.value) {
              field.value = '';
              field.dispatchEvent(new Event('change', { bubbles: true }));
            }
            """;

    private final ChromiumTab tab;
    private final Page page;
    private final String css;

    Element(ChromiumTab tab, Page page, String css) {
        this.tab = tab;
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

    public int height() {
        return ((Number) page.until("return find(arguments[0]).getBoundingClientRect().height", css)).intValue();
    }

    public String getCssValue(String name) {
        return (String) page.until("return getComputedStyle(find(arguments[0]))[arguments[1]]", css, name);
    }

    public byte[] picture() {
        Object clip = page.until("""
                find(arguments[0]).scrollIntoView({ block: 'center', behavior: 'instant' });
                const { x, y, width, height } = find(arguments[0]).getBoundingClientRect();
                return { x: x + scrollX, y: y + scrollY, width, height, scale: 1 };
                """, css);
        return tab.capture("Page.captureScreenshot", Map.of("clip", clip));
    }

    /**
     * Focuses the element and types. A single Enter or Space counts as a deliberate press, which the page must accept.
     */
    public void sendKeys(String... keys) {
        String text = String.join("", keys);
        if (text.equals(Keys.ENTER) || text.equals(Keys.SPACE)) {
            new Presses(page).key(() -> type(text));
        } else {
            type(text);
        }
    }

    /** Chooses a file in a file field. */
    public void upload(Path file) {
        page.until("window.testField = find(arguments[0]); need(!testField.disabled, () => 'it is disabled')", css);
        var field = (Map<?, ?>)
                tab.call("Runtime.evaluate", Map.of("expression", "testField")).get("result");
        var files = List.of(file.toAbsolutePath().toString());
        tab.call("DOM.setFileInputFiles", Map.of("objectId", field.get("objectId"), "files", files));
    }

    /** Replaces the text of a field. Plain text is inserted in one step, because each key press costs a frame. */
    void fill(String text) {
        String plain = text.split("[\\n\\t\\p{Co}]", 2)[0]; // up to the first of the special keys
        if (plain.isEmpty() || !Boolean.TRUE.equals(page.until(SELECT_TEXT, css))) {
            replaceByTyping(text);
            return;
        }
        page.insert(plain);
        if (!Boolean.TRUE.equals(page.run("return window.isEntered ?? true"))) {
            replaceByTyping(text); // the page replaced the field or moved the focus meanwhile
        } else if (plain.length() < text.length()) {
            type(text.substring(plain.length()));
        }
    }

    private void replaceByTyping(String text) {
        page.until(CLEAR, css);
        type(text);
    }

    private void type(String text) {
        page.until(FOCUS, css);
        Keys.type(tab, text);
    }
}
