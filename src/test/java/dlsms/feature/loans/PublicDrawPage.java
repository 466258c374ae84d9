package dlsms.feature.loans;

import dlsms.browser.Browser;
import java.net.URI;
import java.util.List;

/** Page object for the public page of an allocation, in any language. */
public final class PublicDrawPage {

    private final Browser browser;

    /** Attaches to the page that the browser is showing or loading, for example after a click on a link. */
    public PublicDrawPage(Browser browser) {
        this.browser = browser;
        browser.find(".stage");
    }

    /**
     * Loads the page, or reloads it if it is already open.
     *
     * @param page a URI such as {@code /draw/1#CODE}
     */
    public static PublicDrawPage open(Browser browser, URI page) {
        browser.open(page.resolve("/icon.svg"));
        browser.open(page);
        return new PublicDrawPage(browser);
    }

    /** Returns the allocation's stage as the API names it. */
    public String stage() {
        return browser.find(".stage").getDomAttribute("data-stage");
    }

    /** Returns the SHA-256 of the frozen list. */
    public String sha256() {
        return browser.find(".sha256").getText();
    }

    /** Returns the public number that decided the draw. */
    public String number() {
        return browser.find(".number").getText();
    }

    /** Returns the ticket codes on the current page of the list. */
    public List<String> tickets() {
        return browser.texts("#tickets .rows .code");
    }

    /** Waits until the page shows the ticket named in its URL, and returns that ticket's result. */
    public String fateOf(String code) {
        browser.await("#ticket h2", code);
        return browser.find("#ticket .fate").getText();
    }

    /** Searches for a ticket, opens it, and returns its result. */
    public String find(String code) {
        browser.fill("#tickets input", code);
        browser.press("#tickets [data-code='" + code + "'] a");
        return fateOf(code);
    }

    /** Returns a text for each change that staff have made. */
    public List<String> changes() {
        return browser.texts("#changes .rows > li");
    }

    /**
     * Runs the page's verification, and returns the steps that found a difference: list, terms, places, tickets,
     * number, order or rounds. The result is empty if everything matches.
     */
    public List<String> differences() {
        browser.press("#check .main");
        browser.find("#check .findings");
        var steps = (List<?>) browser.ask(
                "return [...document.querySelectorAll('.findings > .differs')].map(each => each.dataset.step)");
        return steps.stream().map(String::valueOf).toList();
    }

    /** Pastes a SHA-256 hash, and returns whether the page reports a match. */
    public boolean agreesWithSha256(String pasted) {
        return agrees("#compare-hash", pasted);
    }

    /** Pastes a public number, and returns whether the page reports a match. */
    public boolean agreesWithNumber(String pasted) {
        return agrees("#compare-number", pasted);
    }

    private boolean agrees(String comparison, String pasted) {
        browser.set(comparison + " input", pasted);
        return "agrees".equals(browser.find(comparison + " p").getDomAttribute("class"));
    }
}
