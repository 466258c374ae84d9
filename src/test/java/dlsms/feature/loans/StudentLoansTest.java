package dlsms.feature.loans;

import static dlsms.feature.loans.StudentLoansPage.place;
import static dlsms.http.WebNode.ALICE;
import static dlsms.http.WebNode.BOB;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.Browser;
import dlsms.browser.DoubleTaps;
import dlsms.browser.Keys;
import dlsms.browser.PageFixture;
import dlsms.pages.StudentFixture;
import dlsms.tier.NeedsBrowser;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Alice chooses among 900 lockers on a narrow phone, then extends and returns her loans. */
@NeedsBrowser
@PageFixture(width = 320)
class StudentLoansTest {

    private static final String LOAN =
            "{'place_id':%d,'user':'1','first_day':'%s','last_day':'%s','extension_days':%d}";

    private StudentFixture phone;
    private Browser browser;
    private StudentLoansPage alice;
    private AllocationFixture library;
    private List<Integer> lockers;
    private String allocation;

    @Test
    void studentAppliesForALockerAndManagesHerLoans() throws Exception {
        alice = new StudentLoansPage(phone.node, browser);
        library = new AllocationFixture(phone.node);
        aLibraryWithoutLoansShowsNothing();
        aHintLeadsToTheAllocation();
        sheChoosesAmongMany();
        sheOrdersHerWishesByKeyboard();
        sheWithdrawsAndTakesAnyPlace();
        sheExtendsAndGivesBack();
        theNumberIsLate();
        herLoanOutlastsTheAllocation();
    }

    private void aLibraryWithoutLoansShowsNothing() {
        phone.signIn("/#mine");
        String loaded = "performance.getEntriesByType('resource').some(each => each.name.endsWith('%s'))";
        browser.awaitThat("return " + loaded.formatted("/v1/users/me/loans"));
        assertThat(browser.text()).doesNotContain("Lockers");
        assertThat(browser.ask("return " + loaded.formatted("loans.js"))).isEqualTo(false);
    }

    private void aHintLeadsToTheAllocation() {
        library.lockers("1-800");
        library.staff(
                AllocationFixture.AT_BRANCH + "/loanPlaces", "{'kind':'LOCKER','area':'Attic','labels':'A1-A100'}");
        lockers = library.lockers("801-802");
        String terms = ",'note':'Keys are at the <b>desk</b>.','weights':[{'group':'doctoral','weight':3}]";
        var announced = library.staff("/v1/allocations", library.announcement(lockers.subList(0, 900), terms));
        allocation = "/v1/allocations/" + announced.get("id");
        library.staff(allocation + ":takeOut", "{'place_id':%d,'reason':'No door'}".formatted(lockers.get(2)));
        phone.open("/");
        browser.press(".to-mine");
        browser.await(".loan-entry", "Lockers for the summer: apply by");
        alice.check("hint");
        browser.awaitNo(".badge");
        browser.press(".loan-entry a");
        browser.await(".note", "Keys are at the <b>desk</b>.");
        browser.press(".allocation summary");
        assertThat(alice.fact("places")).isEqualTo("899");
        assertThat(alice.fact("weights")).startsWith("doctoral: 3");
        alice.check("open");
    }

    private void sheChoosesAmongMany() {
        browser.press(".apply");
        browser.press(place("A7"));
        browser.press("[name=area] option[value=Basement]");
        assertThat(browser.find(place("3")).isEnabled()).isFalse();
        browser.ask("[...document.querySelectorAll('[data-place]')].slice(10, 35).forEach(each => each.click())");
        browser.await(".next-step", "You have selected the maximum of 20 places.");
        alice.check("choose");
        browser.ask("document.querySelectorAll('[data-number]').forEach(each => each.click())");
        browser.press(".page-after");
        browser.press(place("51"));
        browser.fill("[name=place]", "locker 777");
        browser.await(".found", "Places found: 1");
        browser.press(place("777"));
        browser.back();
        browser.press(".apply");
        browser.await(".next-step", "3 of 20 selected");
        checkWithLargeText("choose");
        browser.press(".next-step .main");
    }

    private void sheOrdersHerWishesByKeyboard() {
        browser.find(".order");
        phone.tabTo("li:last-child .up");
        browser.enter();
        browser.awaitThat("return document.activeElement.matches('li:nth-child(2) .up')");
        browser.enter();
        browser.await(".order li:first-child", "Locker 777");
        alice.check("order");
        checkWithLargeText("order");
        DoubleTaps.tap(browser, ".send", 150);
        alice.awaits("APPLIED");
        assertThat(alice.fact("wishes")).containsSubsequence("Locker 777", "Locker A7", "Locker 51");
        assertThat(alice.fact("ticket"))
                .isEqualTo(library.application(ALICE).get("ticket").getAsString());
        browser.find(".email-prompt [name=email]");
        alice.check("applied-without-email");
        browser.press(".email-prompt .close");
        browser.await(".no-mail", "We can’t email you");
        alice.check("applied");
        browser.press(".change");
        browser.press(".order li:first-child .remove");
        browser.press(".send");
        browser.await(".done", "Preferences saved.");
        assertThat(alice.fact("wishes")).doesNotContain("777");
    }

    private void sheWithdrawsAndTakesAnyPlace() {
        alice.confirms(".allocation");
        browser.await(".done", "Application withdrawn.");
        browser.press(".apply");
        browser.press(".next-step .main");
        assertThat(browser.find(".send").isEnabled()).isFalse();
        browser.press("[name=any_other]");
        browser.press(".send:enabled");
        browser.await("[data-fact=wishes]", "Any place");
        library.apply(ALICE, allocation, lockers.subList(0, 2));
        library.apply(BOB, allocation, lockers.subList(0, 1));
    }

    private void sheExtendsAndGivesBack() {
        LocalDate today = LocalDate.ofInstant(phone.node.testNode.clock.now(), ZoneOffset.UTC);
        library.staff("/v1/loans", LOAN.formatted(lockers.get(900), today, today.plusDays(10), 30));
        browser.await(".loan .key", "collect it from the desk");
        browser.rest(); // the page ignores taps on a button that has just appeared where the last tap was
        DoubleTaps.tap(browser, ".extend", 150);
        browser.await(".loan", "This loan has already been extended.");
        assertThat(browser.texts(".notice, .question")).isEmpty();
        assertThat(library.loan(ALICE).get("last_day").getAsString())
                .isEqualTo(today.plusDays(40).toString());
        browser.press(".loan .final");
        browser.awaitThat("return document.activeElement.matches('.question .no')");
        alice.check("give-back");
        checkWithLargeText("give-back");
        browser.keys(Keys.TAB);
        browser.enter();
        browser.await("[data-past-loan]", "Ended early");
        var second = library.staff("/v1/loans", LOAN.formatted(lockers.get(901), today, today.plusDays(1), 0));
        library.staff("/v1/loans/" + second.get("id") + ":handOver", "{'key':'K7'}");
        browser.ask("document.dispatchEvent(new Event('visibilitychange'))");
        browser.await(".loan", "You have key K7.");
        assertThat(browser.texts(".loan button")).isEmpty();
    }

    private void theNumberIsLate() {
        library.later(Duration.ofDays(1));
        library.later(Duration.ofDays(2));
        alice.comes(ALICE);
        browser.await(".standing", "The public number was due on");
        browser.await(".loan .alert", "you still have key K7");
        library.later(Duration.ofDays(1));
        alice.comes(ALICE);
        browser.await(".standing", "so the fallback number from");
        alice.check("late");
        browser.press(".to-mine");
        browser.await(".loan-entry", "Locker 802: your key is overdue.");
    }

    private void herLoanOutlastsTheAllocation() {
        String number = "{'number':'3 11 19 27 35 43','substitute':true}";
        library.byDesk(1, allocation + ":enterNumber", number);
        library.byDesk(2, allocation + ":enterNumber", number);
        browser.await(".loan-entry", "You have been offered");
        browser.press(".loan-entry a");
        alice.awaits("OFFERED");
        assertThat(alice.fact("drawn-substitute")).contains("43");
        browser.goDark();
        alice.check("offer-dark");
        browser.press(".allocation .accept");
        alice.awaits("ACCEPTED");
        library.staff(allocation + ":cancel", "{'reason':'The basement is flooded'}");
        // No notice is sent to holders, so trigger a refresh.
        browser.ask("document.dispatchEvent(new Event('visibilitychange'))");
        browser.await(".standing", "The basement is flooded");
        browser.await(".standing", "Your loan is not affected.");
    }

    private void checkWithLargeText(String name) {
        browser.tell("Page.setFontSizes", Map.of("fontSizes", Map.of("standard", 32)));
        browser.awaitThat("return getComputedStyle(document.body).fontSize === '32px'");
        alice.check(name + "-large");
        browser.tell("Page.setFontSizes", Map.of("fontSizes", Map.of("standard", 16)));
    }
}
