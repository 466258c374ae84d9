package dlsms.sample;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dlsms.http.WebNode;
import dlsms.pages.StudentFixture;
import dlsms.tier.NeedsBrowser;
import dlsms.tier.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the sample library shows activity by day, and can be tried at night. */
@NeedsBrowser
@Tier.Release
class SampleLibraryTest {

    private static final String CITY = "/v1/branches/City%20Campus";
    private static final String TAKEN = "return document.querySelectorAll('.seat.taken').length >= 8";

    private static final Duration DAYS = Duration.ofDays(3);

    private WebNode node;

    @Test
    void sampleLibraryIsActiveKeepsTheOriginalDataAndRestartsWithoutDuplicates(@TempDir Path folder) throws Exception {
        try (var alice = new StudentFixture(folder, 1_200);
                var library = startAt(alice, LocalTime.NOON, 2)) {
            node = alice.node;
            Instant began = library.now();
            alice.signIn("/");
            alice.browser.awaitThat(TAKEN);
            assertThat(alice.browser.text()).contains("Great Reading Room");
            alice.browser.find(".on-picture .backdrop");
            alice.check("sample-library");
            alice.showArea("Group Rooms");
            alice.browser.await(".group-room:has(.closed)", "G3");
            peopleComeAndGetOffers(library, began);
            await().until(() -> !list(CITY + "/report", "unmet_demand").isEmpty());
            List<JsonObject> rounds = list(CITY + "/report", "rounds");
            assertThat(rounds).hasSize(2).allMatch(area -> area.get("rounds").getAsInt() == 2);
            assertThat(rounds).allMatch(area -> area.get("checked_in_seats").getAsInt() > 0);

            Instant earlier = began.minus(Duration.ofHours(6));
            List<JsonObject> history = reservations(CITY, began.minus(DAYS), earlier);
            assertThat(history)
                    .extracting(each -> each.get("status").getAsString())
                    .contains("COMPLETED", "NO_SHOW", "CANCELLED");
            assertThat(reservations(CITY, began.plus(Duration.ofHours(6)), began.plus(DAYS)))
                    .hasSizeGreaterThan(20);

            library.restartAfter(Duration.ofHours(6));
            assertThat(reservations(CITY, began.minus(DAYS), earlier)).isEqualTo(history);
            assertThat(list(CITY + "/report", "rounds")).isEqualTo(rounds);
            assertThat(reservations(CITY, began.minus(DAYS), began.plus(DAYS)))
                    .filteredOn(each -> !each.get("status").getAsString().equals("NO_SHOW"))
                    .extracting(each -> List.of(each.get("student_id"), each.get("seat_id"), each.get("start_time")))
                    .doesNotHaveDuplicates();
            assertThat(list(CITY + "/seats?area=Great%20Reading%20Room", "seats"))
                    .filteredOn(seat -> seat.get("state").getAsString().equals("OCCUPIED"))
                    .hasSizeGreaterThan(5);
            theOriginalIsUntouched(began);
            lockersAreLentAndAnnounced();
        }
    }

    @Test
    void atNightCityCampusIsClosedAndTheLawLibraryIsOpen(@TempDir Path folder) throws Exception {
        try (var alice = new StudentFixture(folder, 390);
                var _ = startAt(alice, LocalTime.of(3, 0), 1)) {
            alice.signIn("/");
            alice.browser.await(".legend", "Closed");
            alice.check("sample-at-night");

            alice.browser.press("select.branch option[value='Law Library']");
            alice.browser.press(".any .main");

            alice.browser.await(".mine", "Check in");
            node = alice.node;
            assertThat(list(CITY + "/report", "rounds")).isNotEmpty();
        }
    }

    private static SampleLibraryRunner startAt(StudentFixture alice, LocalTime time, int historyDays) {
        Duration ahead = SampleLibraryRunner.untilNext(alice.node, time);
        alice.advanceBrowserClock(ahead);
        return new SampleLibraryRunner(alice.node, historyDays, ahead);
    }

    private void lockersAreLentAndAnnounced() {
        assertThat(list(CITY + "/loans", "loans")).hasSize(11);
        assertThat(list(CITY + "/loans?filter=WITHOUT_KEY", "loans")).hasSize(2);
        assertThat(list("/v1/allocations", "allocations"))
                .singleElement()
                .asString()
                .contains("OPEN", "\"place_count\":24");
    }

    private void peopleComeAndGetOffers(SampleLibraryRunner library, Instant began) {
        boolean wasOffered = false;
        for (int step = 0; step < 8; step++) {
            library.liveFor(Duration.ofSeconds(10));
            wasOffered |= list(CITY + "/waitlist", "entries").stream().anyMatch(entry -> entry.has("offer_end_time"));
        }
        assertThat(wasOffered).isTrue();
        assertThat(reservations(CITY, began, library.now()))
                .filteredOn(each -> each.get("status").getAsString().equals("CHECKED_IN"))
                .anyMatch(each ->
                        Instant.parse(each.get("start_time").getAsString()).isAfter(began));
    }

    private void theOriginalIsUntouched(Instant began) {
        for (String branch : List.of("Main", "Science", "Engineering")) {
            String path = "/v1/branches/" + branch + "%20Library";
            assertThat(reservations(path, began.minus(DAYS), began.plus(DAYS))).isEmpty();
            assertThat(list(path + "/seats", "seats"))
                    .allMatch(seat -> seat.get("id").getAsInt() <= 50 && seat.has("position"));
        }
        for (int user = 1; user <= 10; user++) {
            assertThat(list("/v1/users/" + user + "/reservations", "reservations"))
                    .isEmpty();
        }
    }

    private List<JsonObject> reservations(String branch, Instant from, Instant until) {
        return list(branch + "/reservations?over=true&start_time=" + from + "&end_time=" + until, "reservations");
    }

    private List<JsonObject> list(String path, String field) {
        var answer = node.send(node.byStaff(path));
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        List<JsonObject> found = new ArrayList<>();
        JsonElement all = WebNode.json(answer).get(field);
        if (all != null) {
            all.getAsJsonArray().forEach(each -> found.add(each.getAsJsonObject()));
        }
        return found;
    }
}
