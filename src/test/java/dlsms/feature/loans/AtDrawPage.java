package dlsms.feature.loans;

import dlsms.browser.Browser;
import java.net.URI;
import java.util.List;

/** Uses the public page of an allocation in a browser, in any language. */
public final class AtDrawPage {

    private final Browser browser;

    /** Uses the page that the browser shows or is about to show, such as after a press on a link. */
    public AtDrawPage(Browser browser) {
        this.browser = browser;
        browser.find(".stage");
    }

    /** Loads the page anew, also if the browser shows it already. @param page is such as {@code /draw/1#CODE} */
    public static AtDrawPage open(Browser browser, URI page) {
        browser.open(page.resolve("/icon.svg"));
        browser.open(page);
        return new AtDrawPage(browser);
    }

    /** Returns the allocation's stage as the API names it. */
    public String stage() {
        return browser.find(".stage").getDomAttribute("data-stage");
    }

    /** Returns the SHA-256 of the frozen list. */
    public String sha256() {
        return browser.find(".sha256").getText();
    }

    /** Returns the number that has decided. */
    public String number() {
        return browser.find(".number").getText();
    }

    /** Returns the codes of the tickets on the list's present page. */
    public List<String> tickets() {
        return browser.texts("#tickets .rows .code");
    }

    /** Waits until the page shows the ticket that its address names, and returns what became of that ticket. */
    public String fateOf(String code) {
        browser.await("#ticket h2", code);
        return browser.find("#ticket .fate").getText();
    }

    /** Searches a ticket, opens it, and returns what became of it. */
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
     * Lets the browser compute everything again, and returns the steps that differ: list, terms, places, tickets,
     * number, order or rounds. The list is empty if all agrees.
     */
    public List<String> differences() {
        browser.press("#check .main");
        browser.find("#check .findings");
        var steps = (List<?>) browser.ask(
                "return [...document.querySelectorAll('.findings > .differs')].map(each => each.dataset.step)");
        return steps.stream().map(String::valueOf).toList();
    }

    /** Pastes the SHA-256 from a mail, and returns whether the page says that it is the same. */
    public boolean agreesWithSha256(String pasted) {
        return agrees("#compare-hash", pasted);
    }

    /** Pastes the number from its source, and returns whether the page says that it is the same. */
    public boolean agreesWithNumber(String pasted) {
        return agrees("#compare-number", pasted);
    }

    private boolean agrees(String comparison, String pasted) {
        browser.set(comparison + " input", pasted);
        return "agrees".equals(browser.find(comparison + " p").getDomAttribute("class"));
    }
}
