package dlsms.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.Browser;
import dlsms.browser.PageFixture;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import dlsms.tier.NeedsBrowser;
import dlsms.tier.Tier;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks that no staff page states a result while one of its reads is unanswered or has failed. */
@NeedsBrowser
@PageFixture(width = 1280, height = 820, librarian = true)
@Tier.Release
class StaffViewStatesTest {

    /** Holds back the reads that {@code reads.matches} accepts, and can let them time out as a node would. */
    private static final String READS = """
            {
              const send = window.fetch;
              const timeOut = () => new Response('{"reason": "OUTCOME_UNKNOWN"}', { status: 504 });
              window.reads = { matches: () => false, fails: false, held: [], open: 0, paths: new Set() };
              window.fetch = async (address, how) => {
                const path = String(address).split('?')[0];
                if (how?.method !== 'GET') {
                  return send(address, how);
                }
                reads.paths.add(path);
                if (reads.matches(path) && !reads.fails) {
                  await new Promise(resolve => reads.held.push(resolve));
                }
                if (reads.matches(path)) {
                  return timeOut();
                }
                reads.open++;
                const response = await send(address, how);
                const text = await response.text();
                setTimeout(() => reads.open--);
                return new Response(text, response);
              };
              // Retries need not wait.
              const later = window.setTimeout;
              window.setTimeout = (work, millis) => later(work, reads.fails && millis <= 600 ? 0 : millis);
            }
            """;

    private static final Pattern CLAIM = Pattern.compile(
            "(?im)\\b(none|no one|nobody|nothing|done|not set up|confirm that)\\b|^no |\\b0 (of|seats)\\b");

    private static final List<String> UNLISTED =
            List.of("#accounts", "#terms", "#texts", "#loans/places", "#loans/allocations");

    /** The pages that show only what the browser has stored, or what the stream of seats delivers. */
    private static final List<String> WITHOUT_READS = List.of("#import", "#seats");

    private WebNode node;
    private Browser browser;

    @Test
    void everyPageSaysThatItIsLoadingOrHasFailedAndClaimsNothing() {
        open(READS, "#import");
        for (String page : pages()) {
            visit(page, "() => true");
            browser.find("#content .loading");
            assertThat(content()).as(page).doesNotContainPattern(CLAIM);

            browser.run("reads.fails = true; reads.held.splice(0).forEach(release => release())");
            browser.await("#content .not-loaded", "right now");
            assertThat(content()).as(page).doesNotContainPattern(CLAIM).doesNotContain("Loading");

            browser.run("reads.matches = () => false; document.querySelector('.not-loaded button')?.click()");
            awaitLoaded();
        }
    }

    @Test
    void noSingleSlowReadMakesAPageClaimWhatItWouldNotClaimWithTheAnswer() {
        open(READS, "#import");
        for (String page : pages()) {
            visit(page, "() => false");
            awaitLoaded();
            List<String> truths = claims();
            for (Object path : (List<?>) browser.run("return [...reads.paths]")) {
                visit(page, "path => path === '%s'".formatted(path));
                browser.awaitThat("return reads.open === 0");
                assertThat(claims()).as("%s without %s", page, path).isSubsetOf(truths);
            }
        }
    }

    @Test
    void aFailedSearchDoesNotRepeatTheFailureOfItsPage() {
        open(READS, "#import");
        browser.run("reads.matches = () => true; reads.fails = true; location.hash = '#today'");
        browser.await("#content .not-loaded", "right now");
        browser.fill("#find", "Bob");
        browser.awaitThat("return reads.paths.has('/v1/users')");
        browser.run("await new Promise(resolve => setTimeout(resolve, 700))"); // the search's retries end
        assertThat(content()).containsOnlyOnce("right now");
    }

    @Test
    void aFailedSearchIsRepeatedByTheRefreshThatClearsItsMessage() {
        open(READS, "#today");
        awaitLoaded();
        browser.run("""
                const send = window.fetch;
                window.fetch = async (address, how) => {
                  if (!String(address).includes('query=Lena')) {
                    return send(address, how);
                  }
                  window.fetch = send;
                  return new Response('{}', { status: 500 });
                };""");
        browser.fill("#find", "Lena");
        browser.await("#found", "Lena Librarian");
        browser.awaitNo(".alert");
    }

    @Test
    void unsavedBrandingAndTermsSurviveAChangeOfTab() {
        open(READS, "#library");
        browser.fill("[name=contact]", "Ask at the desk");
        browser.press("#content a[href='#terms']");
        browser.fill("[name=text]", "Be quiet");
        browser.press("#content a[href='#library']");
        browser.awaitThat("return document.querySelector('[name=contact]')?.value === 'Ask at the desk'");
        browser.press("#content a[href='#terms']");
        browser.awaitThat("return document.querySelector('[name=text]')?.value === 'Be quiet'");
    }

    @Test
    void draftOfTheTermsKeepsOnlyTheFieldsThatWereEdited() {
        open(READS, "#terms");
        browser.fill("[name=url]", "https://library.example/terms");
        browser.press("#content a[href='#library']");
        browser.find("[name=contact]");
        JsonCalls.staff(node).ok("POST /v1/terms:set", "{'text':'By a colleague'}");

        browser.press("#content a[href='#terms']");

        browser.awaitThat("return document.querySelector('[name=text]')?.value === 'By a colleague'");
        assertThat(browser.ask("return document.querySelector('[name=url]').value"))
                .isEqualTo("https://library.example/terms");
    }

    @Test
    void searchClaimsNothingAboutTextThatWasTypedAfterEnter() {
        open(READS, "#today");
        awaitLoaded();
        browser.run("reads.matches = path => path === '/v1/users'");
        browser.fill("#find", "Le");
        browser.enter();
        browser.awaitThat("return reads.held.length > 0");
        browser.run("""
                const box = document.getElementById('find');
                box.value = 'Lena';
                box.dispatchEvent(new Event('input'));
                reads.matches = () => false;
                reads.held.splice(0).forEach(release => release());""");

        browser.await("#found", "Lena Librarian");
        assertThat(browser.text()).doesNotContain("No person or seat matches");
    }

    @Test
    void emptySearchBoxHasNoResultsAfterAVisitToAnotherPage() {
        open(READS, "#today");
        browser.fill("#find", "Nobody");
        browser.await(".finder", "No results.");

        visit("#today", "() => false");

        browser.find("#find");
        assertThat(browser.texts(".finder").getFirst()).doesNotContain("No results.");
    }

    @Test
    void seatWithMoreReservationsThanItListsIsNotOfferedAsFree() {
        JsonCalls staff = JsonCalls.staff(node);
        Instant now = node.testNode.clock.now();
        for (int hour = 1; hour <= 9; hour++) {
            Instant start = now.plus(Duration.ofHours(hour));
            staff.ok(
                    "POST /v1/reservations",
                    "{'user':'%d','seat_id':%d,'start_time':'%s','end_time':'%s'}"
                            .formatted(WebNode.BOB, StudentFixture.FIRST_SEAT, start, start.plusSeconds(1_800)));
        }
        open(READS, "#today");
        awaitLoaded();
        browser.press(".top button.main");

        browser.set(
                "dialog [name=date]",
                LocalDate.ofInstant(now, ZoneOffset.UTC).plusDays(3).toString());

        browser.fill("#seat-picker", "may be taken");
        browser.await("dialog [role=option]", "may be taken at this time");
    }

    @Test
    void pagesWaitForTheStreamOfSeats() {
        open("window.EventSource = class { close() {} };", "#import");
        for (String page : List.of("#today", "#seats", "#start")) {
            browser.run("location.hash = arguments[0]", page);
            browser.find(".menu [aria-current][href='" + page + "']");
            browser.awaitResponses();
            browser.find("#content .loading");
            // The lists of "Right now" come from reads. They can be drawn at any time, so take both texts at once.
            List<String> texts = browser.texts("#content, .right-now");
            assertThat(texts.getFirst().replace(String.join("", texts.subList(1, texts.size())), ""))
                    .as(page)
                    .doesNotContainPattern(CLAIM);
        }
    }

    private void open(String script, String page) {
        browser.tell("Page.addScriptToEvaluateOnNewDocument", Map.of("source", script));
        browser.open(node.uri("/staff?again" + page));
        browser.find("#content h1");
    }

    private List<String> pages() {
        var pages = new ArrayList<>(UNLISTED);
        ((List<?>) browser.run("return [...document.querySelectorAll('.menu a[href^=\"#\"]')].map(each => each.hash)"))
                .forEach(each -> pages.add(each.toString()));
        pages.removeAll(WITHOUT_READS);
        assertThat(pages).contains("#today", "#people", "#start");
        return pages;
    }

    /** Opens a page anew, and holds back the reads whose path a function accepts. */
    private void visit(String page, String matches) {
        browser.run("reads.matches = () => false; reads.held.splice(0).forEach(release => release());"
                + "location.hash = '#import'");
        browser.find(".transfer");
        browser.awaitThat("return reads.open === 0");
        browser.run("reads.matches = %s; reads.fails = false; reads.paths.clear(); location.hash = '%s'"
                .formatted(matches, page));
        browser.awaitNo(".transfer");
    }

    private void awaitLoaded() {
        browser.awaitThat("return reads.open === 0 && !document.querySelector('#content :is(.loading, .not-loaded)')");
    }

    private String content() {
        return browser.texts("#content").getFirst();
    }

    private List<String> claims() {
        return content().lines().filter(CLAIM.asPredicate()).toList();
    }
}
