package dlsms.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.Browser;
import dlsms.browser.PageFixture;
import dlsms.tier.NeedsBrowser;
import dlsms.tier.Tier;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

@NeedsBrowser
@PageFixture
@Tier.Release
class LongLabelsTest {

    private static final List<String> LABELS = List.of(
            "Graduate Study Room 102",
            "Group Study Room 101",
            "Window Desk 7",
            "Jane Austen Room",
            "A1",
            "Margaret and William Henderson Collaborative Learning and Presentation Room 2.14");

    private static StudentFixture alice;
    private static Browser browser;

    @BeforeAll
    static void start() throws Exception {
        var table = new StringBuilder("branch,area,label,Capacity,x,y\n");
        for (String row : List.of("Plan,%s,1,%d,1000", "Rows,%s,1,,", "Rooms,%s,6,,")) {
            for (int at = 0; at < LABELS.size(); at++) {
                table.append("Engineering Library,")
                        .append(row.formatted(LABELS.get(at), 1_000 + 500 * at))
                        .append('\n');
            }
        }
        String file = Base64.getEncoder().encodeToString(table.toString().getBytes(StandardCharsets.UTF_8));
        assertThat(alice.staff("/v1/seats:import", "{\"file\":\"" + file + "\"}"))
                .doesNotContain("longer than");
    }

    @Test
    void plansAbbreviateLabelsAndOtherViewsShowThemInFull() {
        alice.signIn("/");
        alice.showArea("Plan");
        assertThat(browser.texts(".seat")).containsExactlyInAnyOrder("102", "101", "7", "Jan…", "A1", "2.14");
        browser.press("[data-seat='51'] .seat");
        browser.await(".sheet h2", LABELS.getFirst());
        alice.check("long-plan");
        browser.press("select.area option[value='Rows']");
        browser.await(".long-names", LABELS.getLast());
        alice.check("long-rows");
        alice.showArea("Rooms");
        assertThat(browser.texts(".group-room b")).contains(LABELS.getFirst(), "Room A1");
        browser.press("[data-seat='63'] button");
        alice.check("long-rooms");
        alice.showArea("Plan");
        browser.press("[data-seat='56'] .seat");
        browser.press(".sheet button.main");
        browser.await(".mine", LABELS.getLast());
        browser.pressText("List");
        alice.check("long-list");
        alice.open("/s/51");
        browser.find("h1.long");
        alice.check("long-desk");
        checkStaffViews();
    }

    private static void checkStaffViews() {
        browser.tell("Network.clearBrowserCookies", Map.of());
        Librarian.signIn(alice.node, browser);
        browser.find(".block");
        browser.resize(1_200, 800);
        browser.ask("document.querySelector('.block').scrollIntoView({block: 'center'})");
        alice.check("long-today");
        alice.open("/staff#seats/Plan");
        browser.await(".item.seat text", "102");
        browser.resize(1_200, 800);
        alice.check("long-editor");
        alice.open("/hall/codes.html?area=Plan&branch=" + StudentFixture.BRANCH);
        browser.fill("input[name=address]", "https://seats.example.org/\n");
        browser.find(".codes .very-long");
        browser.resize(718, 800); // the printable width of A4
        browser.tell("Emulation.setEmulatedMedia", Map.of("media", "print"));
        browser.picture(Path.of("target/pictures/student/long-codes.png"));
        assertThat(browser.ask("return [...document.querySelectorAll('.codes li')]"
                        + ".some((slip) => slip.scrollHeight > slip.clientHeight)"))
                .isEqualTo(false);
        browser.tell("Emulation.setEmulatedMedia", Map.of("media", ""));
        alice.open("/hall?area=Plan&branch=" + StudentFixture.BRANCH);
        browser.press("button.main");
        browser.find(".floor .seat");
        browser.resize(1_200, 800);
        assertThat(browser.texts("[data-seat='51'] text")).containsExactly("102");
        alice.check("long-hall");
    }
}
