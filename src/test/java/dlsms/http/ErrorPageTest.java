package dlsms.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ErrorPageTest {

    private static final String BROWSER = "text/html,application/xhtml+xml,*/*;q=0.8";

    private WebNode node;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        node = WebNode.withSampleData(folder);
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void browserGetsEachErrorAsAPageInItsLanguage() {
        assertPage("/nothing", 404, "Diese Seite gibt es nicht.");
        assertPage("/v1/seats:export", 401, "Zur Startseite");
        node.port().refuseNewCalls();
        assertPage("/staff", 503, "kann gerade nicht angezeigt werden");
    }

    @Test
    void inputInAnErrorStaysText() {
        var page = open(node.byStaff("/v1/seats:export?%3Cscript%3E=1").header("Accept", BROWSER));

        assertThat(page.body()).contains("&lt;script").doesNotContain("<script");
    }

    @Test
    void programsStillGetJson() {
        for (String accepted : List.of("*/*", "application/json, text/html", "text/html, image/gif, image/jpeg")) {
            assertThat(node.send(node.request("/nothing").header("Accept", accepted))
                            .body())
                    .isEqualTo("{\"error\":\"Not found\"}");
        }
    }

    // Doesn't use WebNode.send, which compares the response with the OpenAPI document for programs.
    private static HttpResponse<String> open(HttpRequest.Builder request) {
        try (var browser = HttpClient.newHttpClient()) {
            return browser.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                    .join();
        }
    }

    private void assertPage(String path, int status, String text) {
        var page = open(node.request(path).headers("Accept", BROWSER, "Accept-Language", "de"));

        assertThat(page.statusCode()).isEqualTo(status);
        assertThat(page.headers().firstValue("Content-Type")).hasValue("text/html; charset=utf-8");
        assertThat(page.body()).contains("<html lang=\"de\"", text);
    }
}
