package dlsms.http;

import static dlsms.http.WebNode.json;
import static dlsms.http.WebNode.post;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that a request that is repeated with the same idempotency key runs once and is marked as replayed. */
class RepeatedRequestsTest extends SingleNodeTestBase {

    private static boolean isReplayed(HttpResponse<String> answer) {
        return answer.headers().firstValue("Idempotency-Replayed").isPresent();
    }

    private HttpResponse<String> label(String key, String label) {
        return node.send(node.byStaff("/v1/seats/3")
                .header("Content-Type", "application/json")
                .header("Idempotency-Key", key)
                .method("PATCH", HttpRequest.BodyPublishers.ofString("{\"label\":\"" + label + "\"}")));
    }

    @Test
    void repeatedUpdateReturnsTheCurrentRecordAndIsMarkedAsReplayed() {
        assertThat(isReplayed(label("first", "A"))).isFalse();
        assertThat(isReplayed(label("second", "B"))).isFalse();

        HttpResponse<String> again = label("first", "A");
        assertThat(json(again).get("label").getAsString()).isEqualTo("B");
        assertThat(isReplayed(again)).isTrue();

        HttpResponse<String> other = label("first", "C");
        assertThat(json(other).get("reason").getAsString()).isEqualTo("REQUEST_ID_REUSED");
        assertThat(isReplayed(other)).as("nobody was told this before").isFalse();
    }

    @Test
    void retryByStudentIdSucceedsAfterTheFirstAttemptRemovedThatId() {
        Supplier<HttpResponse<String>> rename = () -> node.send(node.byStaff("/v1/users/student:S2021009")
                .header("Content-Type", "application/json")
                .header("Idempotency-Key", "rename")
                .method("PATCH", HttpRequest.BodyPublishers.ofString("{\"student_id\":\"S9\"}")));
        Supplier<HttpResponse<String>> erase = () ->
                node.send(post(node.byStaff("/v1/users/student:S9:erase").header("Idempotency-Key", "erase"), ""));

        for (var request : List.of(rename, erase)) {
            HttpResponse<String> first = request.get();
            HttpResponse<String> retry = request.get();
            assertThat(List.of(first.statusCode(), retry.statusCode())).containsExactly(200, 200);
            assertThat(json(retry)).isEqualTo(json(first));
            assertThat(isReplayed(retry)).isTrue();
        }
        assertThat(twice(() -> node.byStaff("/v1/users/student:S9:erase"), ""))
                .as("with a new request id")
                .containsExactly(404, 404);
    }

    @Test
    void repeatedCodeRequestReturnsTheSameCodeAndExpiry() {
        Supplier<HttpResponse<String>> code =
                () -> node.send(post(node.byStaff("/v1/users/2:createCode").header("Idempotency-Key", "k"), ""));
        String first = code.get().body();
        node.testNode.clock.advance(Duration.ofHours(1));
        assertThat(code.get().body()).isEqualTo(first);
    }

    @Test
    void repeatedPasswordChangeSucceedsAgain() {
        String code = json(node.send(post(node.byStaff("/v1/users/student:S2021002:createCode"), "")))
                .get("code")
                .getAsString();
        String redeem = "{\"student_id\":\"S2021002\",\"code\":\"%s\",\"password\":\"%s\"}";
        assertThat(twice(() -> node.request("/v1/sessions:redeem"), redeem.formatted(code, "correct horse")))
                .containsExactly(200, 200);
        for (String password : List.of("correct horse", "another one")) {
            assertThat(twice(() -> node.request("/v1/sessions:redeem"), redeem.formatted(code, password)))
                    .as("a code is good once")
                    .containsExactly(401, 401);
        }

        String session = "{\"student_id\":\"S2021002\",\"password\":\"correct horse\"}";
        String token = json(node.send(post(node.request("/v1/sessions"), session)))
                .get("token")
                .getAsString();
        node.testNode.clock.advance(Duration.ofSeconds(2));
        Supplier<HttpRequest.Builder> mine =
                () -> node.request("/v1/users/me:setPassword").header("Authorization", "Bearer " + token);
        String change = "{\"old_password\":\"%s\",\"password\":\"battery staple\"}";
        assertThat(twice(mine, change.formatted("correct horse"))).containsExactly(200, 200);
        assertThat(node.send(node.request("/v1/users/me").header("Authorization", "Bearer " + token))
                        .statusCode())
                .as("the session is over all the same")
                .isEqualTo(401);
        assertThat(twice(() -> node.byStaff("/v1/users/2:setPassword"), "{\"password\":\"from the desk\"}"))
                .containsExactly(200, 200);
        assertThat(twice(mine, change.formatted("correct horse"))).containsExactly(401, 401);
    }

    /** Sends a request twice with the same idempotency key, and returns both status codes. */
    private List<Integer> twice(Supplier<HttpRequest.Builder> request, String body) {
        String key = UUID.randomUUID().toString();
        return Stream.generate(request)
                .limit(2)
                .map(each -> node.send(post(each.header("Idempotency-Key", key), body))
                        .statusCode())
                .toList();
    }
}
