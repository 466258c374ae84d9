package dlsms.http;

import static dlsms.http.WebNode.json;
import static dlsms.http.WebNode.post;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SessionCookieTest {

    private static WebNode node;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        node = WebNode.withSampleData(folder);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static HttpResponse<String> signIn() {
        return node.send(post(
                node.request("/v1/sessions"),
                "{\"student_id\":\"S2021001\",\"password\":\"password123\",\"cookie\":true}"));
    }

    private static String cookie() {
        return signIn().headers().firstValue("Set-Cookie").orElseThrow().split(";")[0];
    }

    @Test
    void sessionTokenIsHiddenFromScripts() {
        HttpResponse<String> response = signIn();
        assertThat(json(response).get("token").getAsString()).isEmpty();
        assertThat(response.headers().firstValue("Set-Cookie").orElseThrow())
                .containsIgnoringCase("HttpOnly")
                .contains("SameSite=Strict", "Path=/");
    }

    @Test
    void sessionCookieAuthenticatesRequests() {
        HttpResponse<String> me = node.send(node.request("/v1/sessions/current").header("Cookie", cookie()));
        assertThat(json(me).getAsJsonObject("user").get("student_id").getAsString())
                .isEqualTo("S2021001");
    }

    @Test
    void crossSiteWritesWithTheCookieAreRefused() {
        String cookie = cookie();
        String wait = "{\"branch\":\"Main Library\"}";
        var own = node.request("/v1/waitlist").header("Cookie", cookie).header("Sec-Fetch-Site", "same-origin");
        var other = node.request("/v1/waitlist").header("Cookie", cookie).header("Sec-Fetch-Site", "cross-site");
        var old = node.request("/v1/waitlist").header("Cookie", cookie).header("Origin", "http://elsewhere.example");
        var silent = node.request("/v1/waitlist").header("Cookie", cookie);

        assertThat(node.send(post(own, wait)).statusCode()).isEqualTo(200);
        assertThat(json(node.send(post(other, wait))).get("reason").getAsString())
                .isEqualTo("OTHER_SITE");
        assertThat(node.send(post(old, wait)).statusCode()).isEqualTo(403);
        assertThat(node.send(post(silent, wait)).statusCode()).isEqualTo(403);
    }

    @Test
    void corsAllowsOnlyConfiguredOrigins() {
        var friend = node.send(node.request("/v1/openapi.json").header("Origin", WebNode.ALLOWED_ORIGIN));
        var stranger = node.send(node.request("/v1/openapi.json").header("Origin", "https://elsewhere.example"));

        var asks = node.request("/v1/reservations")
                .header("Origin", WebNode.ALLOWED_ORIGIN)
                .header("Access-Control-Request-Method", "POST")
                .method("OPTIONS", HttpRequest.BodyPublishers.noBody());
        assertThat(node.send(asks).headers().firstValue("Access-Control-Allow-Headers"))
                .hasValueSatisfying(allowed -> assertThat(allowed).contains("Authorization"));
        assertThat(friend.headers().firstValue("Access-Control-Allow-Origin")).hasValue(WebNode.ALLOWED_ORIGIN);
        assertThat(friend.headers().firstValue("Access-Control-Allow-Credentials"))
                .isEmpty();
        assertThat(stranger.headers().firstValue("Access-Control-Allow-Origin")).isEmpty();
    }

    @Test
    void signOutDeletesTheCookie() {
        var out = node.request("/v1/sessions/current")
                .header("Cookie", cookie())
                .header("Sec-Fetch-Site", "same-origin")
                .DELETE();
        assertThat(node.send(out).headers().firstValue("Set-Cookie").orElseThrow())
                .startsWith("dlsms_session=;")
                .contains("Max-Age=0");
    }
}
