package dlsms.feature.loans;

import static dlsms.http.WebNode.ALICE;
import static dlsms.http.WebNode.BOB;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.Browser;
import dlsms.http.WebNode;
import dlsms.tier.NeedsBrowser;
import dlsms.tier.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Runs an allocation in a browser, from the announcement to the key handover, in each language. Four students apply for
 * two lockers: Alice wins, Diana wins and declines, Bob moves up, and Charlie loses.
 */
@NeedsBrowser
class AllocationInBrowserTest {

    private static final int CHARLIE = 3;
    private static final int DIANA = 4;

    enum Language {
        EN("en-GB", "You have been offered Locker %s.", "One person is ahead", "No one is ahead", "You have key %s."),
        DE("de-DE", "Schließfach %s wird Ihnen angeboten.", "wartet eine Person", "wartet niemand", "Schlüssel %s."),
        ZH("zh-CN", "您已分到储物柜 %s", "您前面有 1 人候补", "您前面没有人候补", "您已领取钥匙 %s");

        private final String locale;
        private final String offered;
        private final String oneAhead;
        private final String noneAhead;
        private final String hasKey;

        Language(String locale, String offered, String oneAhead, String noneAhead, String hasKey) {
            this.locale = locale;
            this.offered = offered;
            this.oneAhead = oneAhead;
            this.noneAhead = noneAhead;
            this.hasKey = hasKey;
        }
    }

    private static Browser browser;

    private Language language;
    private AllocationFixture library;
    private StaffLoansPage staff;
    private StudentLoansPage student;
    private int allocation;

    @BeforeAll
    static void start() {
        browser = new Browser(1280, 900);
    }

    @AfterAll
    static void stop() {
        browser.close();
    }

    @Test
    void applicantsSeeWhetherTheyWonMovedUpOrLost(@TempDir Path folder) throws Exception {
        allocationWorksInEachLanguage(Language.EN, folder);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "EN")
    @Tier.Release
    void allocationWorksInEachLanguage(Language spoken, @TempDir Path folder) throws Exception {
        try (var node = WebNode.withSampleData(folder)) {
            language = spoken;
            library = new AllocationFixture(node);
            staff = new StaffLoansPage(node, browser, library.desk(1));
            student = new StudentLoansPage(node, browser);
            browser.open(node.uri("/icon.svg"));
            browser.ask("localStorage.clear(); localStorage.setItem('dlsms.language', arguments[0])", spoken.locale);
            staffAnnounce();
            studentsApply();
            String sha256 = theListIsFrozen();
            String number = staffEnterTheNumber();
            theLoserChecksTheDraw(sha256, number);
            theWinnersAnswer();
            nextApplicantMovesUp();
            staffHandOverTheKeys();
        }
    }

    private void staffAnnounce() {
        staff.addLockers("Basement", "L1-L2");
        allocation = staff.announce("Summer term");
        picture("1-announced");
    }

    private void studentsApply() {
        student.signsIn(ALICE);
        student.applies("L1", "L2");
        for (int each : List.of(BOB, CHARLIE)) {
            onPhoneOf(each);
            student.applies("L1", "L2");
        }
        picture("2-applied");
        library.by(DIANA, "/v1/allocations/" + allocation + ":apply", "{'any_other':true}");
    }

    private String theListIsFrozen() {
        library.later(Duration.ofDays(1));
        onPhoneOf(CHARLIE);
        student.awaits("LISTED");
        picture("3-frozen");
        return student.fact("sha256");
    }

    private String staffEnterTheNumber() {
        library.later(Duration.ofDays(1));
        String number = library.numberFor(ALICE, DIANA, BOB, CHARLIE);
        staff.enterNumber(library.desk(1), allocation, number);
        staff.enterNumber(library.desk(2), allocation, number);
        library.later(Duration.ZERO);
        picture("4-drawn");
        return number;
    }

    private void theLoserChecksTheDraw(String sha256, String number) {
        onPhoneOf(CHARLIE);
        browser.await("[data-status=WAITING] .standing", language.oneAhead);
        assertThat(student.fact("rank")).containsPattern("4\\D+4");
        picture("5-waiting");
        String ticket = student.fact("ticket");
        browser.press(".allocation .proof");
        var draw = new PublicDrawPage(browser);
        assertThat(draw.fateOf(ticket)).doesNotContain("L1", "L2");
        assertThat(draw.sha256()).isEqualTo(sha256).hasSize(64);
        assertThat(draw.number()).isEqualTo(number);
        assertThat(draw.tickets()).hasSize(4).endsWith(ticket);
        assertThat(draw.differences()).isEmpty();
        picture("6-checked");
    }

    private void theWinnersAnswer() {
        onPhoneOf(ALICE);
        accept("L1");
        onPhoneOf(DIANA);
        browser.await(".headline", language.offered.formatted("L2"));
        student.confirms(".allocation");
        student.awaits("LEFT");
    }

    private void nextApplicantMovesUp() {
        onPhoneOf(BOB);
        browser.find(".allocation .keep");
        picture("7-moved-up");
        accept("L2");
        browser.press(".loan .keep");
        browser.awaitNo(".loan .keep");
        onPhoneOf(CHARLIE);
        browser.await("[data-status=WAITING] .standing", language.noneAhead);
        assertThat(browser.texts(".loan")).isEmpty();
    }

    private void accept(String locker) {
        browser.await(".headline", language.offered.formatted(locker));
        browser.press(".allocation .accept");
        browser.await(".loan h3", locker);
    }

    private void staffHandOverTheKeys() {
        staff.handOverKey("S2021001", "K1");
        staff.handOverKey("S2021002", "K2");
        picture("8-handed-over");
        onPhoneOf(BOB);
        browser.await(".loan .key", language.hasKey.formatted("K2"));
        student.check(language.locale + "-9-key");
        assertThat(library.loan(ALICE).get("key").getAsString()).isEqualTo("K1");
    }

    /** Switches to the student's session and a phone-sized window. The next page load restores the width. */
    private void onPhoneOf(int owner) {
        student.comes(owner);
        browser.resize(390, 780);
    }

    private void picture(String name) {
        student.picture(language.locale + "-" + name);
    }
}
