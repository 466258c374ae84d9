package dlsms.feature.presence;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.Browser;
import dlsms.browser.PageFixture;
import dlsms.http.WebNode;
import dlsms.tier.NeedsBrowser;
import dlsms.tier.Tier;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Prints the QR codes for the desks and decodes them again. */
@NeedsBrowser
@PageFixture(width = 1280, height = 900)
class DeskQrCodesTest {

    private static final Path PICTURES = Path.of("target/pictures");

    private static final String SIGN_IN = """
            const headers = { 'Content-Type': 'application/json' };
            const answer = await fetch('/v1/sessions', { method: 'POST', headers,
              body: JSON.stringify({ student_id: 'S2021001', password: 'password123', cookie: true }) });
            return answer.status;
            """;

    private static final String CHANGE_ADDRESS_AND_PRINT = """
            window.print = () => { window.wereImagesLoaded = [...document.images].every(image => image.complete); };
            const input = document.querySelector('input[name=address]');
            input.value = 'https://seats.example.org/';
            input.dispatchEvent(new Event('change'));
            document.querySelector('button.main').click();
            """;

    private WebNode node;
    private Browser browser;

    private void checkLayout(String picture) {
        assertThat(browser.barriers()).isEmpty();
        browser.picture(PICTURES.resolve(picture + ".png"));
        assertThat(browser.isWiderThanWindow()).isFalse();
    }

    @Test
    void printedQrCodeLinksToItsSeat() throws Exception {
        browser.open(node.uri("/hall/codes.html?branch=Main%20Library&area=Silent%20Study%20Zone"));
        browser.await("[role=alert]", "sign in first");
        checkLayout("codes-signed-out");
        assertThat(browser.run(SIGN_IN)).isEqualTo(200L);
        browser.complaints(); // discards the console error for the refused request

        browser.open(node.uri("/hall/codes.html?branch=Main%20Library&area=Silent%20Study%20Zone"));
        var code = browser.find(".codes li[data-seat='3'] img");
        browser.await("[role=alert]", "Phones can’t open this address");
        browser.await(".codes li", "Test only");
        checkLayout("codes");
        String read = QrScanner.read(code.picture());
        assertThat(URI.create(read)).isEqualTo(node.uri("/s/3"));
        assertThat(node.send(node.request("/s/3")).statusCode()).isEqualTo(200);

        browser.fill("input[name=address]", "https://library.example.org/\n");
        browser.awaitNo("[role=alert], .trial");
        browser.run(CHANGE_ADDRESS_AND_PRINT);
        browser.awaitThat("return window.wereImagesLoaded");
        code = browser.find(".codes li[data-seat='4'] img");
        assertThat(QrScanner.read(code.picture())).isEqualTo("https://seats.example.org/s/4");
        browser.print(PICTURES.resolve("codes.pdf"));
        String pages = Files.readString(PICTURES.resolve("codes.pdf"), StandardCharsets.ISO_8859_1);
        assertThat(pages).contains("/Count 2"); // twelve codes on the first page, three on the second
        browser.resize(768, 1024);
        browser.goDark();
        checkLayout("codes-768-dark");
        browser.resize(360, 740);
        checkLayout("codes-360");
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    @Tier.Release
    void qrCodesAreGeneratedOnlyForSeatUrls() {
        for (String address : List.of("", "https://a.example/", "javascript:alert(1)/s/7", "https://a.example/s/7/x")) {
            String asked = "/code.svg?address=" + URLEncoder.encode(address, StandardCharsets.UTF_8);
            assertThat(node.send(node.request(asked)).statusCode()).as(address).isEqualTo(400);
        }
    }
}
