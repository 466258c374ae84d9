package dlsms.feature.loans;

import dlsms.browser.Browser;
import dlsms.core.seat.value.Role;
import dlsms.http.WebNode;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;

/**
 * Works at the staff's pages for long loans in the branch of {@link TermLibrary}, in whatever language the browser has.
 * The steps take the browser's session for themselves, so students who share the browser must sign in again.
 */
public final class StaffAtLoans {

    private final WebNode node;
    private final Browser browser;
    private final int usualStaff;

    /** The account for which the page was loaded. */
    private int signedIn;

    private Instant loaded = Instant.EPOCH;

    /** @param staff is the account that does each step for which no other one is named */
    public StaffAtLoans(WebNode node, Browser browser, int staff) {
        this.node = node;
        this.browser = browser;
        this.usualStaff = staff;
    }

    /** Opens an address such as "loans/places". The session is new, because tests move the clock past its end. */
    public void visit(int staff, String address) {
        node.giveSession(browser, staff, Role.STAFF);
        String staysOnPage = "return location.pathname === '/staff' && location.hash !== arguments[0]"
                + " && document.querySelector('.menu') !== null";
        boolean isOld = loaded.plus(Duration.ofHours(1)).isBefore(node.one.clock.now());
        if (isOld || staff != signedIn || !Boolean.TRUE.equals(browser.ask(staysOnPage, "#" + address))) {
            leave(); // The browser stays at the node, so the pages' storage is within reach.
            browser.ask(
                    "localStorage.setItem('dlsms.signed-in', 'yes');"
                            + "localStorage.setItem('dlsms.branch', arguments[0])",
                    TermLibrary.BRANCH);
            signedIn = staff;
            loaded = node.one.clock.now();
        }
        browser.open(node.uri("/staff#" + address));
        browser.find(".menu");
    }

    /** Leaves the pages. An open page would complain of its session when a test moves the clock by a day. */
    public void leave() {
        browser.open(node.uri("/icon.svg"));
    }

    /** @param labels may have ranges, such as "L1-L3" */
    public void addLockers(String area, String labels) {
        visit(usualStaff, "loans/places");
        browser.press("#add-places:enabled");
        browser.fill("dialog [name=area]", area);
        browser.fill("dialog [name=labels]", labels);
        confirm();
        browser.await(".area-card h2", area);
    }

    /** Announces an allocation as {@link #fillAnnouncement} describes it, and returns its number. */
    public int announce(String title) {
        fillAnnouncement(title);
        browser.press("#review");
        return confirmAnnouncement();
    }

    /**
     * Fills the form for all free places and all accounts. People apply for up to a day, and the number exists a day
     * later, as {@link TermLibrary#draw} expects. The substitute comes on day 6. Loans last from day 30 to day 150.
     */
    public void fillAnnouncement(String title) {
        visit(usualStaff, "loans/announce");
        ZoneId zone = zone();
        Instant now = node.one.clock.now();
        LocalDate today = LocalDate.ofInstant(now, zone);
        LocalDateTime deadline = LocalDateTime.ofInstant(now.plus(Duration.ofDays(1)), zone);
        browser.fill("[name=title]", title);
        browser.set("[name=first_day]", today.plusDays(30).toString());
        browser.set("[name=last_day]", today.plusDays(150).toString());
        browser.set("[name=extension_days]", "30");
        browser.set("[name=accounts]", "all");
        browser.set("[name=deadline]", deadline.truncatedTo(ChronoUnit.MINUTES).toString());
        browser.find("[data-group]");
        for (Object group :
                (List<?>) browser.ask("return testWaits.all('[data-group]:enabled').map(box => box.dataset.group)")) {
            browser.press("[data-group='" + group + "']");
        }
    }

    private ZoneId zone() {
        var days = node.send(node.byStaff(TermLibrary.AT_BRANCH + "/openDays?day_count=1"));
        return ZoneId.of(WebNode.json(days).get("time_zone").getAsString());
    }

    /** Confirms the summary, and returns the allocation's number. */
    public int confirmAnnouncement() {
        confirm();
        browser.find("[data-stage=OPEN]");
        return Integer.parseInt(
                browser.ask("return location.hash.split('/')[2]").toString());
    }

    /** Enters the number that counts now, and waits until the page shows the entry or the draw. */
    public void enterNumber(int staff, int allocation, String number) {
        visit(staff, "loans/allocations/" + allocation);
        browser.fill(".number-entry [name=number]", number);
        browser.press(".number-entry button.main");
        browser.awaitThat("return !document.querySelector('.number-entry [name=number]')?.value");
        browser.find(".entries code, [data-stage=DRAWN]");
    }

    /** Hands over the key of a student's loan that has none. */
    public void handOverKey(String studentId, String key) {
        browser.press(findLoan(studentId) + " [data-does=hand-over]");
        browser.fill("dialog [name=key]", key);
        confirm();
        browser.await(row(studentId) + " [data-key=OUT]", key);
    }

    public void endLoan(String studentId, String reason) {
        openLoan(studentId);
        browser.press("dialog [data-does=end]");
        browser.fill("dialog [name=reason]", reason);
        confirm();
    }

    /** Notes that a student gives their place back at the desk, with its key. */
    public void takePlaceBack(String studentId) {
        openLoan(studentId);
        browser.press("dialog [data-does=give-back]");
        confirm();
    }

    /** Opens the dialog of a student's current loan. */
    public void openLoan(String studentId) {
        browser.press(findLoan(studentId) + " button.name");
    }

    /** Searches the current loans, and returns the selector of the student's row. */
    private String findLoan(String studentId) {
        visit(usualStaff, "loans");
        browser.find("#lend");
        browser.fill(".search input", studentId);
        browser.find(".list-end[aria-busy=false]");
        return row(studentId);
    }

    /** Returns the selector of a student's row in a list of loans or applicants. */
    public static String row(String studentId) {
        return "tr[data-holder='" + studentId + "']";
    }

    /** Sends the form of the open dialog, and waits until the dialog is closed. */
    public void confirm() {
        browser.press("dialog footer button.main");
        browser.awaitNo("dialog");
    }
}
