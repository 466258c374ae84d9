package dlsms.feature.loans;

import dlsms.browser.Browser;
import dlsms.core.model.value.Role;
import dlsms.http.WebNode;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;

/**
 * Page object for the staff's loan pages in the branch of {@link AllocationFixture}, in any language. Each step
 * replaces the browser's session, so students who share the browser must sign in again.
 */
public final class StaffLoansPage {

    private final WebNode node;
    private final Browser browser;
    private final int usualStaff;

    /** The account for which the page was loaded. */
    private int signedIn;

    private Instant loaded = Instant.EPOCH;

    /** @param staff the account that performs each step unless the step names another */
    public StaffLoansPage(WebNode node, Browser browser, int staff) {
        this.node = node;
        this.browser = browser;
        this.usualStaff = staff;
    }

    /** Opens a staff page such as "loans/places" with a new session, because tests advance the clock past expiry. */
    public void visit(int staff, String address) {
        node.setSessionCookie(browser, staff, Role.STAFF);
        String staysOnPage = "return location.pathname === '/staff' && location.hash !== arguments[0]"
                + " && document.querySelector('.menu') !== null";
        boolean isOld = loaded.plus(Duration.ofHours(1)).isBefore(node.testNode.clock.now());
        if (isOld || staff != signedIn || !Boolean.TRUE.equals(browser.ask(staysOnPage, "#" + address))) {
            leave(); // Stays on the node's origin, so localStorage is accessible.
            browser.ask(
                    "localStorage.setItem('dlsms.signed-in', 'yes');"
                            + "localStorage.setItem('dlsms.branch', arguments[0])",
                    AllocationFixture.BRANCH);
            signedIn = staff;
            loaded = node.testNode.clock.now();
        }
        browser.open(node.uri("/staff#" + address));
        browser.find(".menu");
    }

    /** Leaves the staff pages, which would report an expired session when a test advances the clock by a day. */
    public void leave() {
        browser.open(node.uri("/icon.svg"));
    }

    /** @param labels the locker labels, which may include ranges such as "L1-L3" */
    public void addLockers(String area, String labels) {
        visit(usualStaff, "loans/places");
        browser.press("#add-places:enabled");
        browser.fill("dialog [name=area]", area);
        browser.fill("dialog [name=labels]", labels);
        confirm();
        browser.await(".area-card h2", area);
    }

    /** Announces an allocation with the terms of {@link #fillAnnouncement}, and returns its number. */
    public int announce(String title) {
        fillAnnouncement(title);
        browser.press("#review");
        return confirmAnnouncement();
    }

    /**
     * Fills in the form for all free places and all accounts. Applications are open for up to a day, and the public
     * number is published a day later, as {@link AllocationFixture#draw} expects. The substitute number is published on
     * day
     * 6. Loans last from day 30 to day 150.
     */
    public void fillAnnouncement(String title) {
        visit(usualStaff, "loans/announce");
        ZoneId zone = zone();
        Instant now = node.testNode.clock.now();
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
        var days = node.send(node.byStaff(AllocationFixture.AT_BRANCH + "/openDays?day_count=1"));
        return ZoneId.of(WebNode.json(days).get("time_zone").getAsString());
    }

    /** Confirms the summary, and returns the allocation's number. */
    public int confirmAnnouncement() {
        confirm();
        browser.find("[data-stage=OPEN]");
        return Integer.parseInt(
                browser.ask("return location.hash.split('/')[2]").toString());
    }

    /** Enters the public number for the draw, and waits until the page shows the entry or the result. */
    public void enterNumber(int staff, int allocation, String number) {
        visit(staff, "loans/allocations/" + allocation);
        browser.fill(".number-entry [name=number]", number);
        browser.press(".number-entry button.main");
        browser.awaitThat("return !document.querySelector('.number-entry [name=number]')?.value");
        browser.find(".entries code, [data-stage=DRAWN]");
    }

    /** Hands over the key for a student's loan. */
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

    /** Records that a student has returned their place and its key at the desk. */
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

    /** Submits the open dialog, and waits until it closes. */
    public void confirm() {
        browser.press("dialog footer button.main");
        browser.awaitNo("dialog");
    }
}
