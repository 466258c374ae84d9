package dlsms.pages;

import static dlsms.http.WebNode.ALICE;
import static dlsms.http.WebNode.BOB;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.Browser;
import dlsms.browser.PageFixture;
import dlsms.feature.loans.AllocationFixture;
import dlsms.tier.NeedsBrowser;
import dlsms.tier.Tier;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks that what the student pages say is accurate, and disappears when it is no longer true. */
@NeedsBrowser
@PageFixture
class StudentNoticesTest {

    /** A group room outside the branch that the page shows first. */
    private static final int ROOM = 1;

    private StudentFixture alice;
    private Browser browser;
    private AllocationFixture library;
    private Instant midnight;

    @BeforeEach
    void start() throws Exception {
        midnight = Instant.now().truncatedTo(ChronoUnit.DAYS).plus(Duration.ofDays(1));
        alice.travelTo(at(1));
        library = new AllocationFixture(alice.node);
        alice.changeSeat(ROOM, "{\"label\":\"G4\",\"people\":6,\"group_room\":true}");
    }

    private Instant at(int hour) {
        return midnight.plus(Duration.ofHours(hour));
    }

    private String stay(int seat, int hour) {
        return "'seat_id':%d,'start_time':'%s','end_time':'%s'".formatted(seat, at(hour), at(hour + 2));
    }

    private String reserve(int user, int seat, int hour) {
        String body = "{'user':'%d',%s}".formatted(user, stay(seat, hour));
        return "/v1/reservations/" + library.staff("/v1/reservations", body).get("id");
    }

    @Test
    void cancellationSaysWhenTheLibraryIsClosed() {
        library.staff(reserve(ALICE, 40, 24 + 14) + ":cancel", "{'reason':'Painting'}");
        reserve(ALICE, ROOM, 48 + 14);
        String closedDay = "{\"special_days\":[{\"date\":\"%s\"}],\"cancel_reservations\":true,\"reason\":\"Storm\"}";
        alice.staff("/v1/openingHours:set", closedDay.formatted(LocalDate.ofInstant(at(48), ZoneOffset.UTC)));

        alice.signIn("/#mine");

        browser.await(".told", "The library is closed at that time.");
        assertThat(browser.texts(".news li"))
                .hasSize(2)
                .allMatch(text -> text.contains("Storm") == text.contains("is closed"));
        alice.check("library-closed");
    }

    @Test
    void noticesAreShortAndLeaveTheCurrentSeatOnTheScreen() {
        reserve(ALICE, 40, 1);
        for (int day = 1; day <= 5; day++) {
            library.staff(
                    reserve(ALICE, 41, 24 * day) + ":cancel", "{'reason':'%s'}".formatted("Wet paint. ".repeat(15)));
        }
        browser.resize(320, 568);

        alice.signIn("/#mine");

        browser.awaitThat("return document.querySelectorAll('.told li').length >= 5");
        browser.awaitThat("const box = (css) => document.querySelector(css).getBoundingClientRect();"
                + " return box('.mine').bottom <= box('nav').top && box('.told summary').height < 50");
        browser.press(".told summary");
        browser.awaitThat("return document.querySelector('.told summary').offsetHeight > 50");
        alice.check("many-notices");
    }

    @Test
    void seatedStudentIsToldWhenTheLibraryEndsTheStay() {
        library.staff(reserve(ALICE, 40, 1) + ":checkIn", "{}");
        alice.signIn("/");
        browser.await(".dock .mine", "Check out");

        String closedDay = "{\"special_days\":[{\"date\":\"%s\"}],\"cancel_reservations\":true,\"reason\":\"Storm\"}";
        alice.staff("/v1/openingHours:set", closedDay.formatted(LocalDate.ofInstant(at(1), ZoneOffset.UTC)));

        browser.await(".badge", "1");
        browser.press(".to-mine");
        browser.await(".told", "Storm");
        alice.check("stay-ended");
    }

    @Test
    void extendingIsTheMainActionOnlyWhileTheSeatIsFreeAfterwards() {
        Instant end = at(1).plus(Duration.ofMinutes(18));
        String stay = "{'seat_id':40,'start_time':'%s','end_time':'%s'}".formatted(at(1), end);
        library.by(
                ALICE,
                "/v1/reservations/"
                        + library.by(ALICE, "/v1/reservations", stay).get("id") + ":checkIn",
                "{}");
        alice.signIn("/");
        browser.await(".dock .next", "Stay longer");
        alice.check("ends-soon");
        browser.awaitThat("const box = (css) => document.querySelector(css).getBoundingClientRect();"
                + " return box('.dock .options').top < box('.dock .next').bottom");

        alice.othersTake(40, end, Duration.ofHours(1));

        browser.await(".dock .next", "Check out");
    }

    @Test
    void newsFollowsWhatHappensToARoomInAnotherBranch() {
        alice.signIn("/");
        browser.find(".seat");
        String room = reserve(ALICE, ROOM, 24 + 14);
        browser.await(".badge", "1");
        browser.press(".to-mine");
        browser.await(".told", "room G4");
        browser.awaitNo(".badge");
        browser.await(".mine", "Starts tomorrow");
        browser.await(".mine h2", "Room G4");

        library.staff(room + ":cancel", "{'reason':'Painting'}");
        browser.await(".news", "Painting");
        assertThat(browser.texts(".news li")).singleElement().asString().contains("cancelled", "Painting");
        alice.open("/#mine/" + room.substring(room.lastIndexOf('/') + 1));
        browser.await("main", "Room G4: cancelled by the library");
        browser.pressText("Show all my reservations");

        reserve(BOB, ROOM, 1);
        library.by(ALICE, "/v1/waitlist", "{'seat_id':%d}".formatted(ROOM));
        library.by(ALICE, "/v1/reservations", "{%s}".formatted(stay(40, 24 + 14)));
        browser.ask("dispatchEvent(new Event('online'))");
        browser.await(".entry", "Waiting for room G4");
        browser.awaitNo(".news");
        assertThat(browser.text()).doesNotContainIgnoringCase("seat G4");
    }

    @Test
    @Tier.Release
    void seriesOfInvitationsStaysOneCardAndEachDateCanBeDeclined() {
        String series = "{'user':'%d','guests':['S2021001'],'reservations':[{%s},{%s},{%s}]}";
        library.staff(
                "/v1/reservations:batchCreate",
                series.formatted(BOB, stay(ROOM, 10), stay(ROOM, 178), stay(ROOM, 346)));
        alice.signIn("/#mine");
        browser.await(".badge", "1");
        browser.press(".invitation .main");
        browser.awaitNo(".badge");
        assertThat(browser.texts(".invitation")).singleElement().asString().contains("2 more dates");
        browser.press(".dates summary");
        browser.press(".dates li:last-child a");
        browser.awaitNo(".dates");
        browser.press(".decline");
        browser.find(".invitation .main");
        browser.back();
        browser.press(".dates summary");
        browser.await(".dates li:last-child", "declined");
        alice.check("invitation-series");
    }

    @Test
    @Tier.Release
    void midnightDeadlineIsShownAsTheLastMinuteOfTheDayBefore() {
        String terms = library.announcement(library.lockers("1-3"), "")
                .replaceFirst("(?<='apply_until_time':')[^']+", at(24).toString());
        String draw = "/draw/" + library.staff("/v1/allocations", terms).get("id");
        alice.signIn("/#mine");
        browser.await(".loan-entry", ":59");
        browser.press(".loan-entry a");
        browser.await(".headline", ":59");
        alice.open(draw);
        browser.await("#terms", ":59");
        browser.await("#history", ":59");
    }

    @Test
    @Tier.Release
    void connectionErrorDisappearsWhenTheServerRespondsAgain() {
        String cut = "{ window.isCut = true; const send = fetch;"
                + " window.fetch = (...all) => (isCut ? Promise.reject(new TypeError()) : send(...all)); }";
        alice.signIn("/");
        browser.find(".any");
        browser.ask("location.hash = 'scan'");
        browser.fill("[name=seat]", "G4");
        browser.ask(cut);
        browser.press("form button");
        reconnect();
        browser.tell("Page.addScriptToEvaluateOnNewDocument", Map.of("source", cut));
        alice.open("/draw");
        reconnect();
    }

    private void reconnect() {
        browser.find("[role=alert]");
        browser.ask("window.isCut = false");
        browser.awaitNo("[role=alert]");
    }
}
