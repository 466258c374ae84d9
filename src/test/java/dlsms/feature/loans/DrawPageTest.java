package dlsms.feature.loans;

import static dlsms.feature.loans.AllocationFixture.objects;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dlsms.browser.Browser;
import dlsms.core.lot.DrawProgram;
import dlsms.core.model.value.Role;
import dlsms.engine.hash.Sha256;
import dlsms.http.SingleNodeTestBase;
import dlsms.http.WebNode;
import dlsms.tier.NeedsBrowser;
import dlsms.tier.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows an allocation on its public page without signing in, and checks that the page detects forged records. */
@NeedsBrowser
@Tier.Release
class DrawPageTest extends SingleNodeTestBase {

    private static final int APPLICANTS = 24;
    private static final String LOTTO = "3-9-17-21-40-44";

    /** A script that applies the forgery whose index is in {@code sessionStorage.forge}, and captures downloads. */
    private static final String FORGER = """
            const read = Response.prototype.json;
            Response.prototype.json = async function () {
              const draw = await read.call(this);
              draw.tickets?.forEach((each) => { each.wishes = []; }); // Only the hashed list counts.
              if (draw.list) { [%s][sessionStorage.forge]?.(draw); }
              return draw;
            };
            URL.createObjectURL = (file) => { window.saved = file; return '#'; };
            HTMLAnchorElement.prototype.click = () => {};
            if (sessionStorage.plain) {
              Object.defineProperty(crypto, 'subtle', { value: undefined });
              Object.defineProperty(window, 'isSecureContext', { value: false });
            }""";

    private record Forgery(String script, String said, String... steps) {}

    private static final List<Forgery> FORGERIES = List.of(
            new Forgery("draw.list = draw.list.replace('summer', 'winter')", "Only in the list", "list", "terms"),
            new Forgery(
                    "draw.allocation.terms.weights = []; draw.allocation.places[0].label = 'X'",
                    "Only in the list: weight 3 PhD",
                    "terms",
                    "places",
                    "tickets"),
            new Forgery("draw.tickets.push({ ...draw.tickets[0], code: 'FAKE', place_id: 0 })", "FAKE", "tickets"),
            new Forgery("draw.allocation.substituted = false", "wasn’t valid", "number"),
            new Forgery("draw.allocation.freeze_time = draw.allocation.draw_time", "before the list was", "number"),
            new Forgery("draw.tickets.reverse()", "Rank 1: your browser calculated", "order"),
            new Forgery(
                    "draw.rounds = 0; draw.tickets.forEach((each) => { each.place_id = 0; each.offered = false; })",
                    "but this page shows none",
                    "rounds"),
            new Forgery("draw.changes.pop()", "but this page shows L", "rounds"));

    private final Map<String, Integer> owners = new HashMap<>();
    private AllocationFixture term;
    private Browser browser;
    private List<Integer> lockers;
    private String allocation;

    @Test
    void anonymousVisitorCanFollowAndVerifyAnAllocation(@TempDir Path folder) throws Exception {
        term = new AllocationFixture(node);
        lockers = term.lockers("L01-L08");
        String more = ",'note':'Keys <b>at</b> the desk. Grüße, 你好','weights':[{'group':'PhD','weight':3}]";
        allocation = "/v1/allocations/"
                + term.staff("/v1/allocations", term.announcement(lockers, more))
                        .get("id");
        try (var opened = new Browser(320, 900)) {
            browser = opened;
            List<String> scripts = FORGERIES.stream()
                    .map(each -> "(draw) => {" + each.script() + "}")
                    .toList();
            browser.tell(
                    "Page.addScriptToEvaluateOnNewDocument",
                    Map.of("source", FORGER.formatted(String.join(",", scripts))));
            beforeTheDraw();
            drawWithTheSubstitute();
            playRounds();
            checkTheRecord(folder);
            findForgeries();
            cancelAndArchive();
        }
    }

    private void beforeTheDraw() {
        var random = new Random(34);
        for (int each = 0; each < APPLICANTS; each++) {
            int student = term.account("T" + each, "Tina Term", Role.STUDENT);
            if (each % 3 == 0) {
                node.send(WebNode.patch(term.asDesk(1, "/v1/users/" + student), "{\"group\":\"PhD\"}"));
            }
            var wishes = new ArrayList<>(lockers);
            Collections.shuffle(wishes, random);
            String body = "{'wishes':%s,'any_other':%s}".formatted(wishes.subList(0, 5), each % 4 != 0);
            owners.put(
                    term.by(student, allocation + ":apply", body).get("ticket").getAsString(), student);
        }
        browser.open(node.uri("/draw/9"));
        browser.await(".alert", "no allocation with this number");
        browser.press(".back");
        browser.await(".allocations", "Applications are open");
        browser.press(".allocations a");
        assertThat(new PublicDrawPage(browser).stage()).isEqualTo("OPEN");
        assertThat(browser.text()).contains("Keys <b>at</b> the desk", "PhD: 3", "Round 1000 (beacon.example.org)");

        term.later(Duration.ofDays(1));
        term.later(Duration.ofDays(1));
        term.byDesk(1, allocation + ":enterNumber", "{'number':'%s'}".formatted(AllocationFixture.NUMBER));
        term.byDesk(2, allocation + ":enterNumber", "{'number':'%s'}".formatted("ab".repeat(32)));
        PublicDrawPage page = open("");
        assertThat(page.tickets()).hasSize(20).isSorted();
        assertThat(page.differences()).isEmpty();
        assertThat(browser.text())
                .contains("The number is due", "that didn’t match: 1", "can be checked after the draw", "Weight 3")
                .contains("Staff have made no changes");
    }

    private void drawWithTheSubstitute() {
        term.later(Duration.ofDays(2));
        term.byDesk(1, allocation + ":enterNumber", "{'number':'%s','substitute':true}".formatted(LOTTO));
        term.byDesk(2, allocation + ":enterNumber", "{'number':'%s','substitute':true}".formatted(LOTTO));
        term.later(Duration.ZERO);
    }

    /**
     * Runs several rounds in which holders keep places, move up, lose a broken place or are removed. The last change
     * puts a place back.
     */
    private void playRounds() {
        List<JsonObject> offers = holders();
        term.by(owner(offers.get(0)), allocation + ":withdraw", "{}");
        for (int rank = 3; rank < offers.size(); rank++) {
            term.by(owner(offers.get(rank)), allocation + ":accept", "{'keep':%s}".formatted(rank % 2 == 1));
        }
        term.later(Duration.ofHours(72));
        String broken = "/v1/loanPlaces/" + offers.get(3).get("place_id") + ":setOutOfOrder";
        term.staff(broken, "{'out_of_order':true,'reason':'Flooded'}");
        holders().forEach(holder -> term.by(owner(holder), allocation + ":accept", "{}"));
        term.staff(
                allocation + ":removeTicket",
                "{'ticket':%s,'reason':'Applied twice'}".formatted(offers.get(5).get("code")));
        term.staff(broken, "{'out_of_order':false,'reason':'Dry again'}");
        term.later(Duration.ZERO);
    }

    private void checkTheRecord(Path folder) throws Exception {
        JsonObject draw = term.anybodyReads(allocation + "/draw");
        assertThat(draw.get("rounds").getAsInt()).isGreaterThanOrEqualTo(4);
        List<String> order =
                objects(draw, "tickets").stream().map(DrawPageTest::code).toList();
        PublicDrawPage page = open("#" + order.getLast());
        assertThat(page.fateOf(order.getLast())).isEqualTo("On the waitlist");
        assertThat(page.tickets()).isEqualTo(order.subList(20, APPLICANTS));
        browser.pressText("Tickets");
        assertThat(browser.ask("return document.activeElement.id")).isEqualTo("tickets");
        browser.press("#tickets .previous");
        assertThat(page.tickets()).isEqualTo(order.subList(0, 20));
        assertThat(page.find(order.getFirst())).startsWith("Declined");
        browser.fill("#tickets input", order.get(9).replace("-", "").toLowerCase(Locale.ROOT));
        assertThat(page.tickets()).containsExactly(order.get(9));
        browser.fill("#tickets input", "l0" + holders().getFirst().get("place_id"));
        assertThat(page.tickets()).contains(code(holders().getFirst()));
        assertThat(String.join("\n", page.changes()))
                .containsSubsequence("out of order", "Flooded", "Removed by staff", "twice", "reinstated", "Dry again");

        assertThat(page.differences()).isEmpty();
        assertThat(page.number()).isEqualTo(LOTTO);
        assertThat(page.agreesWithNumber("3 9 17 21 40 45")).isFalse();
        assertThat(page.agreesWithNumber("44, 09, 3, 17, 21, 40")).isTrue();
        assertThat(page.agreesWithSha256(AllocationFixture.NUMBER)).isFalse();
        assertThat(page.agreesWithSha256(Sha256.hex(saved(".save-list")))).isTrue();
        assertThat(DrawProgram.run(folder, saved(".save-record"))).contains(page.sha256(), "24 tickets agree");
        browser.await("a[href='/help/using/check-draw.py']", "check-draw.py");
        assertThat(browser.text()).contains("only the fallback number counts").doesNotContain("Tina", "Desk", "{");
        checkLayout("drawn");
    }

    private void findForgeries() {
        for (Forgery forgery : FORGERIES) {
            browser.ask("sessionStorage.forge = " + FORGERIES.indexOf(forgery));
            assertThat(open("").differences()).as(forgery.script()).containsExactly(forgery.steps());
            assertThat(browser.find("#check").getText()).contains("Something doesn’t match", forgery.said());
        }
        browser.ask("sessionStorage.plain = true");
        open("");
        browser.await("#check", "Open it over HTTPS, or check the downloaded files");
        browser.awaitNo("#check button.main");
        browser.ask("sessionStorage.clear()");
    }

    private void cancelAndArchive() {
        term.staff(allocation + ":cancel", "{'reason':'Building works'}");
        browser.ask("localStorage.setItem('dlsms.language', 'de')");
        browser.tell("Page.setFontSizes", Map.of("fontSizes", Map.of("standard", 32)));
        PublicDrawPage page = open("");
        assertThat(page.changes().getLast()).contains("abgesagt", "Grund: Building works");
        assertThat(page.differences()).isEmpty();
        checkLayout("cancelled-large");

        term.later(Duration.ofDays(600));
        browser.ask("localStorage.setItem('dlsms.language', 'zh')");
        assertThat(open("").stage()).isEqualTo("ARCHIVED");
        assertThat(browser.text()).contains("签号已删除", LOTTO).doesNotContain("自行核验");
    }

    private PublicDrawPage open(String ticket) {
        return PublicDrawPage.open(browser, node.uri("/draw/1" + ticket));
    }

    private List<JsonObject> holders() {
        return objects(term.anybodyReads(allocation + "/draw"), "tickets").stream()
                .filter(ticket -> ticket.get("place_id").getAsInt() != 0)
                .toList();
    }

    private int owner(JsonObject ticket) {
        return owners.get(code(ticket));
    }

    private static String code(JsonObject ticket) {
        return ticket.get("code").getAsString();
    }

    private String saved(String button) {
        browser.press(button);
        return (String) browser.run("return window.saved.text()");
    }

    private void checkLayout(String name) {
        assertThat(browser.barriers()).as(name).isEmpty();
        assertThat(browser.isWiderThanWindow()).as(name).isFalse();
        browser.picture(Path.of("target/pictures/draw-" + name + ".png"));
    }
}
