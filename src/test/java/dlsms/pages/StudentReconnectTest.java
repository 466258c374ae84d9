package dlsms.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.Browser;
import dlsms.browser.BrowserProxy;
import dlsms.browser.PageFixture;
import dlsms.tier.NeedsBrowser;
import dlsms.tier.Tier;
import org.junit.jupiter.api.Test;

/** Checks that the student pages recover as soon as a lost connection returns. */
@NeedsBrowser
@PageFixture
class StudentReconnectTest {

    private StudentFixture alice;
    private Browser browser;

    @Test
    void buttonsAreEnabledAgainWhenTheNetworkReturns() throws Exception {
        try (var proxy = new BrowserProxy(alice.node.uri("/").getPort())) {
            alice.node.servePagesUnchanged();
            browser.open(proxy.uri("/"));
            alice.signIn("S2021001", "password123");
            browser.press(".sheet .main");
            browser.await(".mine", "Check in by");
            browser.press("[data-seat='40'] button");
            browser.find(".sheet .close");

            proxy.pull();
            // browsers fire this event for any network, even a useless one
            browser.ask("dispatchEvent(new Event('online'))");
            browser.find(".mine .next:disabled");
            browser.await(".mine", "Available when you are back online.");
            alice.check("buttons-wait");
            proxy.plug();
            browser.press(".sheet .close");
            browser.find(".mine .next:enabled");
            browser.press(".mine .next");
            browser.await(".mine", "Checked in");
            browser.awaitNo("[role=alert]");
        }
    }

    @Test
    @Tier.Release
    void staleSeatsAreMarkedAndRefreshOnReconnect() throws Exception {
        try (var proxy = new BrowserProxy(alice.node.uri("/").getPort())) {
            alice.node.servePagesUnchanged();
            browser.open(proxy.uri("/"));
            alice.signIn("S2021001", "password123");
            browser.await(".legend", "free");
            browser.awaitThat("return navigator.serviceWorker.controller !== null");

            proxy.pull();
            browser.await(".legend [role=status]", "No connection. Last updated");
            browser.find(".sheet .main:disabled");
            alice.check("seats-old");
            proxy.plug();
            browser.find(".sheet .main:enabled");
            browser.awaitNo(".old");
        }
    }

    @Test
    @Tier.Release
    void seatPageIsDisabledWhileOffline() throws Exception {
        try (var proxy = new BrowserProxy(alice.node.uri("/").getPort())) {
            alice.node.servePagesUnchanged();
            browser.open(proxy.uri("/s/40"));
            alice.signIn("S2021001", "password123");
            browser.find(".desk .main:enabled");
            proxy.pull();
            browser.ask("dispatchEvent(new Event('offline'))");
            browser.find(".desk .main:disabled");
            browser.await(".desk [role=status]", "No connection.");
            alice.check("desk-waits");
        }
    }

    @Test
    @Tier.Release
    void pageUsesItsCachedFilesIfTheServerIsTooBusyForThem() throws Exception {
        alice.node.servePagesUnchanged();
        alice.signIn("/");
        browser.find(".sheet .main");
        browser.awaitThat("return navigator.serviceWorker.controller !== null");
        browser.run("while (!await caches.match('/')) {" + " await new Promise(resolve => setTimeout(resolve, 50)); }");

        alice.node.refuseAsBusy("/(static/.*)?");
        alice.open("/");

        assertThat(browser.find(".sheet .main").isEnabled()).isTrue();
    }

    /** This happens, for example, when the server's disk hangs. */
    @Test
    @Tier.Release
    void pagesShowAnOfflineMessageIfTheServerHangs() throws Exception {
        try (var proxy = new BrowserProxy(alice.node.uri("/").getPort())) {
            alice.node.servePagesUnchanged();
            alice.changeArea("Computer Lab", "{\"name\":\"Robot Lab\"}");
            browser.open(proxy.uri("/"));
            alice.signIn("S2021001", "password123");
            browser.find(".sheet .main");
            browser.awaitThat("return navigator.serviceWorker.controller !== null");
            browser.run(
                    "while (!await caches.match('/')) {" + " await new Promise(resolve => setTimeout(resolve, 50)); }");

            proxy.deafen();
            browser.open(proxy.uri("/"));
            browser.await(".reads [role=status]", "No connection.");
            browser.press(".to-seats");
            browser.await(".reads [role=status]", "Free seats will appear once the connection is back");
            assertThat(browser.text()).doesNotContain("0 free");
            alice.check("seats-unknown");
            proxy.plug();
            browser.find(".sheet .main");
            browser.await(".legend", "free");
            browser.await("select.area", "Robot Lab"); // area details are reloaded too
        }
    }
}
