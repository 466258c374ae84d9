package dlsms.feature.loans;

import static dlsms.feature.loans.AllocationFixture.NUMBER;
import static dlsms.feature.loans.AllocationFixture.objects;
import static dlsms.http.LaneLibrary.resultOf;
import static dlsms.http.WebNode.ALICE;
import static dlsms.http.WebNode.BOB;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dlsms.core.lot.DrawProgram;
import dlsms.http.LaneLibrary;
import dlsms.http.SingleNodeTestBase;
import dlsms.http.WebNode;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests allocations over HTTP, from the announcement to the last offer, and their public record. */
class AllocationsOverHttpTest extends SingleNodeTestBase {

    private static final int CHARLIE = 3;

    private AllocationFixture term;
    private List<Integer> lockers;
    private String allocation;

    @BeforeEach
    void announce() {
        term = new AllocationFixture(node);
        lockers = term.lockers("L01-L02");
        allocation = term.announce(lockers);
    }

    private void allApply() {
        Stream.of(ALICE, BOB, CHARLIE)
                .forEach(student -> assertThat(resultOf(term.apply(student, allocation, lockers)))
                        .isEqualTo("APPLIED"));
    }

    private String has(int student) {
        JsonObject application = term.application(student);
        return resultOf(application)
                + (application.has("place")
                        ? " "
                                + application
                                        .getAsJsonObject("place")
                                        .get("label")
                                        .getAsString()
                        : "");
    }

    @Test
    void placesAreOfferedInRankOrderAndThePythonVerifierAgrees(@TempDir Path folder) throws Exception {
        allApply();
        term.draw(allocation, term.numberFor(ALICE, BOB, CHARLIE));
        assertThat(Stream.of(ALICE, BOB, CHARLIE).map(this::has))
                .containsExactly("OFFERED L01", "OFFERED L02", "WAITING");
        assertThat(term.application(CHARLIE).get("rank").getAsInt()).isEqualTo(3);
        term.by(BOB, allocation + ":accept", "{}");
        term.later(Duration.ofHours(72));
        assertThat(Stream.of(ALICE, BOB, CHARLIE).map(this::has))
                .containsExactly("LEFT", "ACCEPTED L01", "OFFERED L02");
        term.staff("/v1/loans/" + term.loan(BOB).get("id") + ":handOver", "{'key':'K1'}");
        term.staff(
                "/v1/loanPlaces/" + lockers.getFirst() + ":setOutOfOrder", "{'out_of_order':true,'reason':'Flooded'}");
        assertThat(Stream.of(BOB, CHARLIE).map(this::has)).containsExactly("WAITING", "OFFERED L02");
        term.by(CHARLIE, allocation + ":withdraw", "{}");
        assertThat(has(BOB)).isEqualTo("OFFERED L02");

        String draw = term.anybodyReads(allocation + "/draw").toString();
        assertThat(draw).contains("Flooded", "LAPSED").doesNotContain("Alice", "Bob", "S2021", "Desk", "user_id");
        assertThat(DrawProgram.run(folder, draw)).contains("3 tickets", "agree");
        assertThat(DrawProgram.run(folder, draw.replace("Lockers for", "Lockers of")))
                .contains("another SHA-256");
        assertThat(DrawProgram.run(
                        folder,
                        draw.replaceFirst(
                                "\"number\":\"[0-9a-f]{64}", "\"number\":\"" + term.numberFor(CHARLIE, BOB, ALICE))))
                .contains("order differs");
        assertThat(DrawProgram.run(folder, draw.replace("\"place_id\":2,", "\"place_id\":1,")))
                .contains("places differ");
    }

    @Test
    void applicantsAndEnteredNumbersAreHiddenFromStaffBeforeTheDraw() {
        allApply();
        String ticket = term.application(ALICE).get("ticket").getAsString();
        assertThat(term.anybodyReads(allocation + "/draw").toString()).doesNotContain(ticket);
        term.later(Duration.ofDays(2));
        assertThat(term.anybodyReads(allocation + "/draw").get("list").getAsString())
                .contains("ticket " + ticket + " 1 1 2\n");
        assertThat(resultOf(term.staffReads(allocation + "/applications"))).isEqualTo("NOT_DRAWN_YET");
        assertThat(objects(term.staffReads("/v1/users/1/applications"), "applications"))
                .isEmpty();
        assertThat(term.staffReads("/v1/auditEntries").toString())
                .contains("ApplicationListed")
                .doesNotContain(ticket);
        assertThat(resultOf(
                        term.byDesk(1, allocation + ":removeTicket", "{'ticket':'%s','reason':'x'}".formatted(ticket))))
                .isEqualTo("NOT_DRAWN_YET");

        term.byDesk(1, allocation + ":enterNumber", "{'number':'%s'}".formatted(NUMBER));
        JsonObject differs = term.byDesk(2, allocation + ":enterNumber", "{'number':'%s'}".formatted("ab".repeat(32)));
        assertThat(differs.toString())
                .contains("Dana Desk", "Eli Desk", "\"drawn\":false")
                .doesNotContain(NUMBER);
        assertThat(term.anybodyReads(allocation).toString())
                .contains("AWAITS_NUMBER", "\"mismatch_count\":1")
                .doesNotContain(NUMBER);
        term.byDesk(2, allocation + ":enterNumber", "{'number':' %s\\n'}".formatted(NUMBER.toUpperCase(Locale.ROOT)));
        assertThat(term.anybodyReads(allocation).get("number").getAsString()).isEqualTo(NUMBER);

        JsonObject first = term.staffReads(allocation + "/applications?page_size=2");
        JsonObject rest = term.staffReads(allocation + "/applications?page_token="
                + first.get("next_page_token").getAsString());
        assertThat(objects(first, "applications")).hasSize(2);
        assertThat(objects(rest, "applications"))
                .singleElement()
                .extracting(LaneLibrary::resultOf)
                .isEqualTo("WAITING");
        assertThat(objects(term.staffReads(allocation + "/applications?query=alice"), "applications"))
                .hasSize(1);
    }

    @Test
    void repeatedRequestGetsTheSameTicket() {
        var request = WebNode.post(
                node.by(ALICE, allocation + ":apply").header("Idempotency-Key", "once"), "{\"any_other\":true}");
        assertThat(node.send(request).body())
                .contains("APPLIED")
                .isEqualTo(node.send(request).body());
        assertThat(resultOf(term.by(ALICE, allocation + ":withdraw", "{}"))).isEqualTo("WITHDRAWN");
    }

    @Test
    void invalidAllocationTermsAreRefusedWithTheCause() {
        String fine = term.announcement(lockers, "");
        Map<String, String> wrong = Map.of(
                fine.replace("https://beacon", "javascript://beacon"),
                "number.url",
                fine.replace("'count':6", "'count':2"),
                "substitute.count",
                fine.replaceFirst(
                        "(1000','time':')[^']*",
                        "$1" + node.testNode.clock.now().plusSeconds(90_000)),
                "24 hours after apply_until_time",
                fine.replaceFirst("'last_day':'[0-9]{4}", "'last_day':'2999"),
                "at most 731 days",
                fine.replace("for the summer", "\\nticket 0"),
                "control characters",
                term.announcement(lockers, ",'weights':[{'group':'PhD','weight':11}]"),
                "weight is 1 to 10",
                term.announcement(lockers, ",'weights':[{'group':'PhD','weight':2},{'group':'phd','weight':3}]"),
                "twice",
                term.announcement(List.of(), ""),
                "at least one place",
                fine,
                "PLACE_PROMISED");
        wrong.forEach((body, cause) ->
                assertThat(term.byDesk(1, "/v1/allocations", body).toString()).contains(cause));
        assertThat(term.apply(ALICE, allocation, List.of(1, 1)).toString()).contains("twice");
        assertThat(term.apply(ALICE, allocation, List.of()).toString()).contains("needs a wish");
        assertThat(term.apply(
                                ALICE,
                                allocation,
                                IntStream.rangeClosed(1, 21).boxed().toList())
                        .toString())
                .contains("wishesMax");
    }

    @Test
    void staffLendAPlaceAndFindItsOverdueKey() {
        int carrel = term.lockers("L01-L03").getLast();
        LocalDate today = LocalDate.ofInstant(node.testNode.clock.now(), ZoneOffset.UTC);
        String lend = "{'place_id':%d,'user':'student:S2021001','first_day':'%s','last_day':'%s','extension_days':5}";
        String loan = "/v1/loans/"
                + term.staff("/v1/loans", lend.formatted(carrel, today.minusDays(1), today.plusDays(10)))
                        .get("id");
        String withBoth =
                lend.formatted(carrel, today, today).replace("}", ",'reason':'Ill','cancel_reservations':true}");
        assertThat(term.byDesk(1, "/v1/loans", withBoth).toString()).contains("would read it");
        assertThat(loans("filter=WITHOUT_KEY&query=l03")).hasSize(1);
        assertThat(term.byDesk(1, loan + ":handOver", "{'key':'4711','is_code':true}")
                        .toString())
                .contains("never stored");
        term.staff(loan + ":handOver", "{'key':'K 3'}");
        assertThat(resultOf(term.by(BOB, loan + ":extend", "{}"))).isEqualTo("NOT_ALLOWED");
        assertThat(term.by(ALICE, loan + ":extend", "{}").get("last_day").getAsString())
                .isEqualTo(today.plusDays(15).toString());
        assertThat(loans("filter=OVERDUE")).isEmpty();
        term.later(Duration.ofDays(18));
        assertThat(loans("filter=OVERDUE&query=k%203").getFirst().getAsJsonArray("remind_times"))
                .hasSize(1);
        term.staff(loan + ":takeBack", "{}");
        assertThat(loans("")).isEmpty();
        assertThat(term.loan(ALICE).toString()).contains("OVER", "RETURNED");
        assertThat(resultOf(WebNode.json(node.send(node.by(BOB, "/v1/users/1/loans")))))
                .isEqualTo("NOT_ALLOWED");
    }

    private List<JsonObject> loans(String query) {
        return objects(term.staffReads(AllocationFixture.AT_BRANCH + "/loans?" + query), "loans");
    }
}
