package dlsms.feature.settings;

import static dlsms.http.WebNode.ALICE;
import static dlsms.http.WebNode.json;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.Browser;
import dlsms.http.SingleNodeTestBase;
import dlsms.tier.NeedsBrowser;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the library's name, logo and links, which are public and which only staff may change. */
class LibraryOverHttpTest extends SingleNodeTestBase {

    private static final String LOGO = "data:image/svg+xml;base64,"
            + "PHN2ZyB4bWxucz0iaHR0cDovL3d3dy53My5vcmcvMjAwMC9zdmciIHdpZHRoPSI0IiBoZWlnaHQ9IjQiLz4=";

    private HttpResponse<String> change(HttpRequest.Builder request, String body) {
        return node.send(request.header("Content-Type", "application/json")
                .method("PATCH", HttpRequest.BodyPublishers.ofString(body)));
    }

    private HttpResponse<String> change(String body) {
        return change(node.byStaff("/v1/library"), body);
    }

    @Test
    void brandingIsPublicAndOnlyStaffCanChangeIt() {
        change("{\"colour\":\"#1d4f91\"}");
        var named = change("{\"name\":\"University Library\",\"imprint_url\":\"https://a.example/\"}");
        assertThat(named.statusCode()).isEqualTo(200);
        change("{\"colour\":\"\"}");
        var library = json(node.send(node.request("/v1/library")));
        assertThat(library.get("name").getAsString()).isEqualTo("University Library");
        assertThat(library.get("imprint_url").getAsString()).isEqualTo("https://a.example/");
        assertThat(library.get("colour").getAsString()).isEmpty();
        assertThat(change(node.by(ALICE, "/v1/library"), "{\"name\":\"Alice\"}").statusCode())
                .isEqualTo(403);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"colour\":\"red\"}",
                "{\"colour\":\"#ffd100\"}",
                "{\"logo\":\"https://elsewhere.example/logo.png\"}",
                "{\"logo\":\"data:text/html;base64,AAAA\"}",
                "{\"logo\":\"data:image/png;base64,AAAA\"}",
                "{\"privacy_url\":\"javascript:alert(1)\"}",
                "{\"privacy_url\":\"http://a.example/\"}",
                "{\"privacy_url\":\"https://a.example/ \"}"
            })
    @SharedNode
    void invalidColoursLogosAndLinksAreRefused(String body) {
        assertThat(json(change(body)).get("reason").getAsString()).isEqualTo("BAD_VALUE");
    }

    @Test
    @NeedsBrowser
    void pagesShowTheLibrarysNameAndLinks() {
        change("{\"name\":\"University Library\",\"colour\":\"#1d4f91\",\"logo\":\"" + LOGO
                + "\",\"privacy_url\":\"https://a.example/privacy\"}");
        try (var browser = new Browser(390, 844)) {
            for (String page : new String[] {"/", "/staff"}) {
                browser.open(node.uri(page));
                browser.await(".brand", "University Library");
                browser.find(".library-links a[href='https://a.example/privacy']");
                assertThat(browser.barriers()).isEmpty();
                assertThat(browser.complaints()).isEmpty();
            }
        }
    }
}
