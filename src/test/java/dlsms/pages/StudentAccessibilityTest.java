package dlsms.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.Browser;
import dlsms.browser.PageFixture;
import dlsms.tier.NeedsBrowser;
import dlsms.tier.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Tests the student pages on a first visit, with a small plan, large text, landscape mode and a screen reader. */
@NeedsBrowser
@PageFixture
class StudentAccessibilityTest {

    private static final String HALL = "Reading hall";

    /** The roles that screen readers skip, or whose text they read as part of the enclosing control. */
    private static final Set<String> SILENT =
            Set.of("generic", "none", "InlineTextBox", "paragraph", "LabelText", "RootWebArea", "listitem");

    private static final Set<String> WHOLE = Set.of("button", "link", "heading", "combobox", "textbox", "image");

    private StudentFixture alice;
    private Browser browser;

    @Test
    void visitorSeesTheWelcomePageAndASmallPlanFillsTheWidth() {
        for (int seat = 0; seat < 6; seat++) {
            alice.newSeat(
                    HALL,
                    "A" + (seat + 1),
                    1_000 + seat % 3 * 1_000,
                    1_000 + seat / 3 * 1_800,
                    seat == 0 ? "accessible" : seat < 3 ? "window" : "power");
        }
        alice.othersTake(56, Duration.ofHours(1));
        alice.open("/");
        browser.await(".welcome li", "5 of 6 free");
        browser.await(".free-now", "seats are free now");
        alice.check("welcome");
        alice.open("/s/53");
        browser.await("h1", "Sign in to sit at A3");
        alice.check("welcome-desk");
        alice.signIn("/");
        alice.showArea(HALL);
        browser.await(".legend", "5 free");
        browser.awaitThat("return document.querySelector('.room').getBoundingClientRect().width > 0.85 * innerWidth");
        assertThat(browser.ask("const box = (css) => document.querySelector(css).getBoundingClientRect();"
                        + "return box('.zoom').top >= box('.hall').bottom"))
                .as("the zoom buttons cover no seat")
                .isEqualTo(true);
        browser.pressText("Step-free");
        browser.await(".legend", "1 free");
        assertThat(browser.texts(".seat.other")).containsExactly("A2", "A3", "A4", "A5", "A6");
        alice.check("six-seats");
        browser.press(".any .main");
        browser.await(".mine", "Seat A1");
    }

    @Test
    @Tier.Release
    void nothingIsClippedWithLargeTextOrInLandscape() {
        alice.furnish(HALL);
        browser.tell("Page.setFontSizes", Map.of("fontSizes", Map.of("standard", 32)));
        alice.open("/");
        browser.find(".welcome");
        assertThat(browser.find("label").getCssValue("font-size")).isEqualTo("32px");
        check("large-welcome");
        alice.signIn("S2021001", "password123");
        alice.showArea(HALL);
        reserveAndCancel("large");
        browser.press(".to-me");
        browser.find(".me");
        check("large-me");

        browser.tell("Page.setFontSizes", Map.of("fontSizes", Map.of("standard", 16)));
        browser.resize(780, 360);
        browser.press(".to-seats");
        browser.awaitThat("return innerWidth === 780");
        reserveAndCancel("sideways");
    }

    private void reserveAndCancel(String name) {
        browser.find(".room.plan");
        check(name + "-plan");
        browser.press(".when");
        browser.find(".lists");
        check(name + "-when");
        browser.press(".when");
        browser.press("li[data-seat='53'] button");
        browser.find(".sheet .day");
        browser.ask("document.querySelector('.sheet').scrollIntoView()");
        check(name + "-seat");
        browser.press(".sheet .main");
        browser.press(".mine .options");
        browser.find(".choices");
        check(name + "-mine");
        browser.press(".choices li:nth-last-child(3) button"); // "Cancel", above the two reports
        browser.find(".undo");
        check(name + "-undo");
    }

    private void check(String picture) {
        alice.check(picture);
        String cutOff = "return [...document.querySelectorAll('.page, main, .sheet, .card, nav a, button')]"
                + ".filter(each => each.scrollWidth > each.clientWidth + 1).map(each => each.outerHTML)";
        assertThat((List<?>) browser.ask(cutOff))
                .as("what is cut off: " + picture)
                .isEmpty();
    }

    @Test
    @Tier.Release
    void screenReaderAnnouncesSignInReservationAndCancellation() throws Exception {
        List<String> all = new ArrayList<>();
        alice.open("/");
        browser.find(".welcome");
        assertThat(hear(all)).containsSubsequence("heading: Find a seat", "textbox: Student ID", "button: Sign in");
        alice.signIn("S2021001", "password123");
        browser.find(".sheet .main");
        assertThat(hear(all))
                .containsSubsequence(
                        "combobox: Area",
                        "list: Seats",
                        "button: Seat 38, free",
                        "region: Reserve any free seat",
                        "navigation: Pages");
        browser.press(".sheet .main");
        browser.await(".mine", "Check in by");
        assertThat(hear(all))
                .containsSubsequence("region: My seat 38", "button: Check in")
                .anyMatch(line -> line.startsWith("Seat 38 is yours until"));
        String id = alice.reservations().getFirst().get("id").getAsString();
        alice.staff("/v1/reservations/" + id + ":cancel", "{\"reason\":\"The lamp is broken\"}");
        browser.awaitThat("return /cancelled your reservation for seat 38.*The lamp is broken/"
                + ".test(document.querySelector('[aria-live=assertive]').textContent)");
        hear(all);
        Files.createDirectories(Path.of("target/pictures"));
        Files.write(Path.of("target/pictures/student-heard.txt"), all);
    }

    /** Returns the accessibility tree in reading order, and adds it to the transcript. */
    private List<String> hear(List<String> transcript) {
        List<?> nodes =
                (List<?>) browser.tell("Accessibility.getFullAXTree", Map.of()).get("nodes");
        Map<Object, Map<?, ?>> byId = nodes.stream()
                .map(each -> (Map<?, ?>) each)
                .collect(Collectors.toMap(each -> each.get("nodeId"), each -> each, (one, other) -> one));
        List<String> lines = new ArrayList<>();
        read((Map<?, ?>) nodes.getFirst(), byId, lines);
        transcript.addAll(lines);
        transcript.add("");
        return lines;
    }

    private static void read(Map<?, ?> node, Map<Object, Map<?, ?>> byId, List<String> lines) {
        String role = value(node, "role");
        String name = value(node, "name");
        if (Boolean.FALSE.equals(node.get("ignored"))
                && !SILENT.contains(role)
                && !(role.equals("StaticText") && name.isEmpty())) {
            lines.add(role.equals("StaticText") ? name : role + ": " + name);
        }
        if (!WHOLE.contains(role) && node.get("childIds") instanceof List<?> children) {
            children.stream().filter(byId::containsKey).forEach(child -> read(byId.get(child), byId, lines));
        }
    }

    private static String value(Map<?, ?> node, String field) {
        return node.get(field) instanceof Map<?, ?> known && known.get("value") instanceof String text
                ? text.strip()
                : "";
    }
}
