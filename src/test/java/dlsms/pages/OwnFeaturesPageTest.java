package dlsms.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.Browser;
import dlsms.browser.PageFixture;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import dlsms.tier.NeedsBrowser;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Follows the library's own seat features from the staff page to a student's phone, a hall screen and the log. */
@NeedsBrowser
@PageFixture(width = 1366, height = 768, librarian = true)
class OwnFeaturesPageTest {

    private static final String MARKUP = "<img src=x> {{count}} $& \"=1+1";
    private static final String AREA = "section[aria-label=Atrium] ";

    private static WebNode node;
    private static Browser browser;

    @Test
    void featureGoesFromTheStaffPageToThePhone() {
        try (var phone = new Browser(390, 780)) {
            var alice = new StudentFixture(node, phone);
            alice.staff("/v1/openingHours:set", "{\"time_zone\":\"UTC\"}");
            alice.newSeat("Atrium", "A1", 2_000, 2_000, "power");
            alice.newSeat("Atrium", "A2", 4_000, 2_000, "power");
            int docked = alice.newSeat("Atrium", "A3", 6_000, 2_000, "power");
            browser.ask("localStorage.setItem('dlsms.branch', 'Engineering Library')");

            defineAndAssign();
            assertThat(JsonCalls.staff(node).get("/v1/seats/" + docked).get("features"))
                    .hasToString("[\"power\",\"own_dockingstation\",\"own_imgsrcxcount11\"]");
            reserveByFilter(alice);
            assertThat(alice.reservations().getFirst().get("seat_id").getAsInt())
                    .isEqualTo(docked);
            renameAndRemove();

            alice.browser.ask("localStorage.setItem('dlsms.language', 'de')");
            alice.open("/?" + UUID.randomUUID() + "#seats");
            alice.showArea("Atrium");
            phone.await(".filters", "USB-C-Dock");
            check(phone, "phone-german");
            assertThat(phone.complaints()).isEmpty();
        }

        browser.open(node.uri("/hall?branch=Engineering%20Library"));
        browser.press("button.main");
        browser.await(".area[aria-label=Atrium] .features", MARKUP);
        check(browser, "hall");
    }

    private static void defineAndAssign() {
        openStaff("seats");
        browser.pressText("Own features");
        add("Docking station", "Dockingstation");
        add(MARKUP, "");
        check(browser, "list");
        browser.press("dialog .close");

        browser.press(AREA + "[aria-expanded]");
        browser.pressText("Select all");
        editSelected("own_imgsrcxcount11");
        browser.press(AREA + ".chips li:last-child button");
        editSelected("own_dockingstation");
        browser.await(AREA + ".feature-counts", "Docking station: 1");
        browser.await(AREA + ".feature-counts", MARKUP + ": 3");
        browser.awaitNo("img[src=x]");
        check(browser, "seats");
    }

    private static void add(String name, String germanName) {
        browser.pressText("Add feature");
        browser.fill("dialog [name=name]", name);
        browser.fill("dialog [name=name_de]", germanName);
        browser.press("dialog button.main");
        browser.find("dialog .own-feature");
        assertThat(browser.texts("dialog .own-feature bdi")).contains(name);
    }

    private static void editSelected(String feature) {
        browser.ask("[...document.querySelectorAll('.actions button')].find(b => b.innerText === 'Edit').click()");
        browser.press("dialog [name=" + feature + "]");
        check(browser, "seat-form");
        browser.press("dialog button.main");
        browser.awaitNo("dialog");
    }

    private static void reserveByFilter(StudentFixture alice) {
        Browser phone = alice.browser;
        alice.signIn("/");
        phone.press("select.branch option[value='Engineering Library']");
        alice.showArea("Atrium");
        phone.await(".filters", MARKUP);
        phone.pressText("Docking station");
        phone.await(".filters [aria-pressed=true]", "Docking station");
        phone.awaitNo("img[src=x]");
        check(phone, "phone-filter");
        phone.press("header .view");
        phone.await("body", "Power · " + MARKUP + " · Docking station");
        check(phone, "phone-list");
        phone.press("header .view");
        phone.press(".any .main");
        phone.await("body", "Check in");
        check(phone, "phone-reserved");
    }

    private static void renameAndRemove() {
        browser.pressText("Own features");
        browser.press("dialog [aria-label='Edit: Docking station']");
        browser.press("dialog .danger");
        browser.await("dialog .alert", "Seats that still have this feature: 1.");
        check(browser, "in-use");
        browser.fill("dialog [name=name_de]", "USB-C-Dock");
        browser.press("dialog button.main");
        add("Lamp", "");
        browser.press("dialog [aria-label='Edit: Lamp']");
        browser.press("dialog .danger");
        browser.find("dialog .own-feature");
        assertThat(browser.texts("dialog .own-feature bdi")).containsExactly(MARKUP, "Docking station");

        openStaff("log");
        browser.await(".happened li", "Seat feature own_lamp: Lamp → removed");
        assertThat(browser.text())
                .contains("Lena Librarian changed the library’s own seat features")
                .contains("Dockingstation (Deutsch) → Docking station / USB-C-Dock (Deutsch)")
                .contains("Features: " + MARKUP + " → Docking station, " + MARKUP);
        check(browser, "log");
    }

    private static void openStaff(String page) {
        browser.open(node.uri("/staff?" + UUID.randomUUID() + "#" + page));
    }

    private static void check(Browser in, String picture) {
        in.picture(Librarian.PICTURES.resolve("own-features-" + picture + ".png"));
        assertThat(in.barriers()).as(picture).isEmpty();
        assertThat(in.isWiderThanWindow()).as(picture).isFalse();
    }
}
