package dlsms.feature.settings;

import static dlsms.http.WebNode.json;
import static dlsms.http.WebNode.post;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dlsms.browser.Browser;
import dlsms.browser.Keys;
import dlsms.browser.PageFixture;
import dlsms.core.model.BookingRule;
import dlsms.http.WebNode;
import dlsms.pages.Librarian;
import dlsms.tier.NeedsBrowser;
import dlsms.tier.Tier;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Staff edit booking rules in a browser. Each test starts without any rules. */
@NeedsBrowser
@PageFixture(width = 1440, height = 900, librarian = true, modules = true)
class RulesPageTest {

    private static final String SILENT = "#Silent Study Zone";
    private static final String IN_SILENT = "area=Silent%20Study%20Zone";

    private static WebNode node;
    private static Browser browser;

    @BeforeAll
    static void start() throws Exception {
        browser.set(".menu select.branch", "Main Library");
        browser.find("[data-seat='1']");
    }

    @BeforeEach
    void removeAllRules() {
        JsonObject all = ask(node.byStaff("/v1/bookingRules"));
        all.getAsJsonArray("booking_rules").addAll(all.getAsJsonArray("weekday_rules"));
        for (var each : all.getAsJsonArray("booking_rules")) {
            each.getAsJsonObject()
                    .keySet()
                    .retainAll(List.of("branch", "area", "group", "first_day", "last_day", "weekdays"));
            set(each.toString());
        }
        browser.open(node.uri("/staff"));
        browser.open(node.uri("/staff#rules"));
        browser.find(".rule-editor");
    }

    @Test
    void fourPresetsAreShownFirst() {
        browser.pressText("Start from a preset");
        browser.find(".more-presets:not([open])");
        assertThat(browser.texts("dialog form > .rule-presets li")).hasSize(4);
    }

    @Test
    void minimumAboveAnInheritedMaximumIsSavedAfterAWarning() {
        set("{'minutes_max':60}");
        enter("minutes_min", "90");
        browser.await(".rule-conflict", "allow no reservation");
        enter("offer_minutes", "0");
        browser.await(".student-text", "don’t pass to the next person");
        browser.await(".rule-conflict", "Main Library");
        checkLayout("conflict");
        save();
        assertThat(rules("")).contains("\"minutes_min\":90", "\"offer_minutes\":0");
    }

    @Test
    void colleaguesValueIsReplacedOnlyAfterAWarningAndTheirOtherRulesStay() {
        browser.fill("[name=seats_at_a_time_max]", "3");
        set("{'branch':'Main Library','seats_at_a_time_max':2,'away_minutes':20}");
        browser.pressText("Save");
        browser.await(".alert", "Seats at the same time (Main Library): 2");
        checkLayout("colleague");
        assertThat(rules("")).contains("\"seats_at_a_time_max\":2");
        save();
        assertThat(rules("")).contains("\"seats_at_a_time_max\":3", "\"away_minutes\":20");
    }

    @Test
    void searchFindsTheRuleForPostgraduatesAndWarnsOfAGroupThatNobodyIsIn() {
        browser.fill("#rule-search", "postgraduate");
        browser.set("[name=groups_only]", "postgraduate");
        browser.await(".empty-group", "Nobody is in the group “postgraduate”");
        save();
        browser.await(".empty-group", "postgraduate");
        checkLayout("empty-group");
    }

    @Test
    void dailyDrawIsTurnedOnInOneStep() {
        browser.fill(".rule-tools [type=search]", "lots");
        browser.set("[name=daily_draw]", "true");
        browser.find("[data-rule=ahead_from].is-changed");
        save();
        assertThat(rules("")).contains("\"daily_draw\":true", "\"ahead_days_max\":1", "\"ahead_from\":\"18:00\"");
    }

    @Test
    void newcomerSetsFourHoursADayAndFifteenMinutesToCheckIn() {
        Instant start = node.testNode.clock.now().plusSeconds(600);
        ask(post(
                node.by(WebNode.ALICE, "/v1/reservations"),
                "{\"seat_id\":3,\"start_time\":\"%s\",\"end_time\":\"%s\"}"
                        .formatted(start, start.plusSeconds(36_000))));
        assertThat(shownRules())
                .containsExactly("Current and upcoming reservations", "Seats at the same time", "Check in within");
        checkLayout("empty");
        browser.pressText("+ Hours per day");
        browser.keys("240");
        browser.await(".is-error", "between 1 min and 25 h");
        browser.pressText("Save");
        browser.await(".alert", "Hours per day");
        browser.fill("[name=day_minutes_max]", "4");
        browser.fill("[name=check_in_late_minutes]", "15");
        browser.await(".student-text", "4 h");
        browser.await(".effect", "would have prevented 1 of 1 reservation.");
        save();
        assertThat(rules("")).contains("\"day_minutes_max\":240", "\"check_in_late_minutes\":15");

        browser.fill("#rule-search", "4 hours a day, check in within 15 minutes");
        assertThat(shownRules()).containsExactly("Hours per day", "Check in within");
        browser.keys(Keys.ENTER, Keys.END, ".5");
        browser.await("[data-rule=day_minutes_max]", "Was: 4 h");
        browser.await(".changed-scopes", "Hours per day: 4 h → 4 h 30 min");
        browser.await(".student-text", "4 h 30 min");
        browser.await(".effect", "would not have prevented any");
        browser.pressText("Undo");
        browser.await(".effect", "No unsaved changes");
    }

    @Test
    @Tier.Release
    void weekendHasItsOwnRulesAndInheritsTheOthers() {
        browser.pressText("Start from a preset");
        browser.press(".more-presets summary");
        browser.press("dialog [value=weekend-shifts]");
        checkLayout("weekend-preset");
        browser.pressText("Use this preset");
        save();
        browser.press(".add-scope");
        browser.press("dialog [name=SUNDAY]");
        browser.pressText("Continue");
        browser.await("[data-rule=slots]", "From Main Library · Sat and Sun");
        enter("minutes_max", "5");
        save();
        checkLayout("sunday");
        assertThat(rules("day=2030-01-04")).contains("08:00-13:00").doesNotContain("minutes_max");
        assertThat(rules("day=2030-01-05")).contains("09:00-14:00").doesNotContain("minutes_max");
        assertThat(rules("day=2030-01-06")).contains("09:00-14:00", "\"minutes_max\":300");
    }

    @Test
    void unsavedEditsSurviveChangesOfAreaBranchAndPage() {
        enter("approval_hours", "2");
        browser.set("[name=approval_hours-unit]", "day");
        turnTo(SILENT, "");
        browser.await("[data-rule=approval_hours]", "From Main Library");
        enter("minutes_max", "1,5");
        browser.set(".menu select.branch", "Science Library");
        browser.await(".rule-scopes [aria-pressed=true]", "Science Library");
        browser.press("nav a[href='#hours']");
        browser.find(".calendar");
        browser.press("nav a[href='#rules']");
        browser.await(".effect", "2 unsaved changes");
        browser.press(".changed-scopes > li:last-child button");
        assertThat(browser.find("[name=minutes_max]").getDomProperty("value")).isEqualTo("1,5");
        assertThat(browser.ask("return document.querySelector('select.branch').value"))
                .isEqualTo("Main Library");
        save();
        assertThat(rules(IN_SILENT)).contains("\"minutes_max\":90", "\"approval_hours\":48");
        assertThat(rules("")).doesNotContain("minutes_max");
    }

    @Test
    @Tier.Release
    void presetsApplyToTheLibrarysOwnPlaces() {
        set("{'minutes_min':15}");
        browser.pressText("Start from a preset");
        browser.press(".more-presets summary");
        assertThat(browser.texts(".rule-presets li"))
                .hasSameSizeAs(Path.of("docs/using/rules").toFile().list());
        checkLayout("presets");
        browser.press("dialog [value=two-hours-at-a-time]");
        browser.fill("dialog [name='1-group']", "phd");
        checkLayout("preset");
        browser.pressText("Use this preset");
        save();
        assertThat(rules("group=phd")).contains("\"minutes_max\":120", "\"ahead_days_max\":14");

        browser.pressText("Start from a preset");
        browser.press(".more-presets summary");
        browser.press("dialog [value=others-must-confirm]");
        browser.pressText("Use this preset");
        browser.await("dialog .alert", "Choose the area");
        browser.set("dialog [name='0-area']", "Group Study Zone");
        browser.pressText("Use this preset");
        browser.pressText("Main Library");
        browser.fill("[name=minutes_max]", "3");
        browser.awaitThat("return !document.querySelector('.effect [aria-live]').textContent.includes('…')");
        checkLayout("edited");
        save();
        assertThat(rules("area=Group%20Study%20Zone")).contains("\"confirmations_min\":2");
    }

    @Test
    void rulesForADateRangeAreCreatedMovedAndRemoved() {
        browser.press(".add-scope");
        browser.set("dialog [name=first_day]", "2031-01-18");
        browser.set("dialog [name=last_day]", "2031-01-02");
        browser.pressText("Continue");
        browser.await("dialog .alert", "last day");
        checkLayout("scope");
        browser.set("dialog [name=last_day]", "2031-02-06");
        browser.pressText("Continue");
        enter("minutes_max", "2");
        browser.fill("[name=explanation]", "Exam <b>weeks</b>");
        browser.await(".student-text", "Exam <b>weeks</b>");
        save();
        assertThat(rules("day=2031-02-06")).contains("\"minutes_max\":120", "Exam <b>weeks");
        assertThat(rules("day=2031-02-07")).doesNotContain("minutes_max");

        browser.set("[name=first_day]", "2031-01-25");
        save();
        assertThat(rules("day=2031-01-18")).doesNotContain("minutes_max");
        assertThat(rules("day=2031-01-25")).contains("minutes_max");

        browser.pressText("Remove all rules set here");
        save();
        assertThat(ask(node.byStaff("/v1/bookingRules")).toString()).doesNotContain("2031");
    }

    @Test
    @Tier.Release
    void listsAreValidatedInheritedAndTurnedOff() {
        turnTo("branch", "guest");
        enter("slots", "mornings");
        browser.pressText("Save");
        browser.await(".alert", "08:00-13:00");
        browser.fill("[name=slots]", "13:00-18:00; 8:00-13:00");
        enter("only_for_now", "false");
        set("{'branch':'Main Library','group':'guest','extra_minutes':30}");
        save();
        assertThat(rules("group=guest"))
                .contains("08:00-13:00, 13:00-18:00", "\"only_for_now\":false", "\"extra_minutes\":30");
        browser.await("[data-rule=extra_minutes]", "no effect until you set “Longest reservation”");

        turnTo(SILENT, "guest");
        browser.pressText("Turn off here");
        save();
        enter("minutes_min", "30");
        save();
        assertThat(rules("group=guest&" + IN_SILENT)).contains("\"slots\":\"\"", "\"minutes_min\":30");
    }

    @Test
    void pageInheritsValuesInTheSameOrderAsTheServer() {
        List<String> weakestFirst = List.of(
                "'branch':''",
                "'branch':'Main Library'",
                "'branch':'Main Library','first_day':'2031-01-01','last_day':'2031-01-20'",
                "'branch':'Main Library','first_day':'2031-01-05','last_day':'2031-01-30'",
                "'branch':'Main Library','first_day':'2031-01-05','last_day':'2031-01-25'",
                "'branch':'Main Library','area':'Silent Study Zone'",
                "'group':'guest'",
                "'branch':'Main Library','group':'guest'");
        browser.press(".add-scope");
        browser.set("dialog [name=first_day]", "2031-01-10");
        browser.set("dialog [name=last_day]", "2031-01-11");
        chooseScope(SILENT, "guest");
        int minutes = 30;
        for (String scope : weakestFirst) {
            minutes += 1;
            set("{%s,'minutes_max':%d}".formatted(scope, minutes));
            assertThat(rules("group=guest&day=2031-01-10&" + IN_SILENT)).contains("\"minutes_max\":" + minutes);
            browser.press(".rule-scopes [aria-pressed=true]");
            browser.await(".student-text", minutes + " min");
        }
    }

    @Test
    @Tier.Release
    void everyRuleHasALabelAndTheServersRangeAndFitsOnAPhone() {
        browser.pressText("Show all rules");
        assertThat(shownRules()).hasSize(BookingRule.values().length).noneMatch(label -> label.contains("rules."));
        Object ranges = browser.run("""
                const { catalogue } = await import('/modules/staff/common/rule-catalogue.js');
                return Object.entries(catalogue).filter(([, rule]) => rule.kind === 'number')
                  .map(([name, rule]) => `${name} ${rule.min} ${rule.max}`).sort();""");
        assertThat(ranges)
                .isEqualTo(Stream.of(BookingRule.values())
                        .filter(rule -> rule.kind() == BookingRule.Kind.NUMBER && rule != BookingRule.WEEK_START)
                        .map(rule -> rule.field() + " " + rule.min() + " " + rule.max())
                        .sorted()
                        .toList());
        browser.resize(390, 844);
        browser.goDark();
        try {
            browser.fill("[name=term_starts]", "13-");
            browser.fill("[name=minutes_max]", "4");
            checkLayout("phone");
            browser.tell("Page.setFontSizes", Map.of("fontSizes", Map.of("standard", 32)));
            browser.ask("document.dir = 'rtl'; document.querySelector('.rule-topic').scrollIntoView()");
            browser.picture(Librarian.PICTURES.resolve("staff-rules-large.png"));
            assertThat(browser.isWiderThanWindow()).isFalse();
            browser.press(".rule-jump");
            browser.pressText("Discard");
            browser.await(".effect", "No unsaved changes");
        } finally {
            browser.tell("Page.setFontSizes", Map.of("fontSizes", Map.of("standard", 16)));
            browser.tell("Emulation.setEmulatedMedia", Map.of("features", List.of()));
            browser.resize(1440, 900);
        }
    }

    @Test
    @Tier.Release
    void branchStaffEditOnlyTheirBranchAndDoNotGetAColleaguesEdits() {
        set("{'minutes_max':240}");
        ask(WebNode.patch(
                node.byStaff("/v1/users/" + WebNode.BOB), "{\"staff_of\":{\"branches\":[\"Main Library\"]}}"));
        enter("minutes_min", "20");
        switchUser("S2021002");
        try {
            browser.await("[data-rule=minutes_max]", "Set for all libraries");
            assertThat(browser.texts(".rule-scopes [aria-pressed]")).containsExactly("Main Library");
            browser.fill("[name=minutes_max]", "3");
            save();
            assertThat(rules("")).contains("\"minutes_max\":180").doesNotContain("minutes_min");
        } finally {
            switchUser("L1");
        }
        browser.press("nav a[href='#log']");
        browser.await("#content", "Longest reservation: 3 h");
    }

    private static void switchUser(String id) {
        browser.pressText("Sign out");
        browser.fill("[name=student_id]", id);
        browser.fill("[name=password]", "password123");
        browser.press("button.main");
        browser.find(".rule-editor");
        browser.awaitThat("return import('/modules/staff/common/desk.js').then(({ desk }) => !desk.isBusy)");
    }

    private static List<String> shownRules() {
        return browser.texts(".rule-topic label");
    }

    private static void turnTo(String place, String group) {
        browser.press(".add-scope");
        chooseScope(place, group);
    }

    private static void chooseScope(String place, String group) {
        browser.set("dialog [name=place]", place);
        browser.set("dialog [name=group]", group);
        browser.pressText("Continue");
        browser.awaitNo("dialog");
    }

    private static void enter(String rule, String value) {
        browser.fill("#rule-search", rule);
        browser.set("[name=" + rule + "]", value);
    }

    private static void save() {
        browser.pressText("Save");
        browser.await(".effect", "No unsaved changes");
        browser.awaitThat("return import('/modules/staff/common/desk.js').then(({ desk }) => !desk.isBusy)");
        assertThat(browser.texts(".alert")).isEmpty();
    }

    private static void set(String rules) {
        ask(post(node.byStaff("/v1/bookingRules:set"), rules.replace('\'', '"')));
    }

    private static String rules(String query) {
        return ask(node.byStaff("/v1/branches/Main%20Library/bookingRules?" + query))
                .toString();
    }

    private static JsonObject ask(HttpRequest.Builder request) {
        HttpResponse<String> answer = Librarian.ask(node, request);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        return json(answer);
    }

    private static void checkLayout(String picture) {
        browser.picture(Librarian.PICTURES.resolve("staff-rules-" + picture + ".png"));
        assertThat(browser.barriers()).isEmpty();
        assertThat(browser.isWiderThanWindow()).isFalse();
    }
}
