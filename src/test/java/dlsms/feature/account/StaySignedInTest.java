package dlsms.feature.account;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dlsms.http.JsonCalls;
import dlsms.http.SingleNodeTestBase;
import dlsms.http.WebNode;
import dlsms.integration.auth.TokenStatus;
import dlsms.integration.auth.Tokens;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests sessions that stay signed in, with cookies and with tokens. */
class StaySignedInTest extends SingleNodeTestBase {

    private static final String SIGN_IN = "POST /v1/sessions";
    private static final String ALICE = "{'student_id':'S2021001','password':'password123'%s}";
    private static final String STAY = ",'stay_signed_in':true";
    private static final String DESK = "{'staff_of':{'role':'DESK','all_branches':true}}";

    @Test
    void useRenewsTheCookieUpToTheLimit() {
        String token = cookieOf(anybody().send(SIGN_IN, ALICE.formatted(STAY + ",'cookie':true")));
        for (int days : new int[] {3, 29, 29, 28}) {
            assertThat(cookies(visit("/v1/branches", token))).isEmpty();
            pass(days);
            HttpResponse<String> response = visit("/v1/branches", token);
            assertThat(response.statusCode()).isEqualTo(200);
            assertThat(cookies(response)).hasSize(2).allMatch(each -> each.contains("Max-Age=2592000"));
            token = cookieOf(response);
        }
        pass(1);
        assertEnded(token);
    }

    @Test
    void unusedSessionEnds() {
        String token = signIn(STAY);
        pass(30);
        assertEnded(token);
    }

    @Test
    void ordinarySessionIsNeverRenewed() {
        String token = signIn("");
        assertThat(anybody().send(SIGN_IN, renewal(token)).statusCode()).isEqualTo(400);
        pass(1);
        assertEnded(token);
    }

    @Test
    void appRenewsItsToken() {
        String first = signIn(STAY);
        pass(20);
        JsonObject next = anybody().ok(SIGN_IN, renewal(first));
        assertThat(next.get("stay_signed_in").getAsBoolean()).isTrue();
        pass(20);
        assertThat(new JsonCalls(node, next.get("token").getAsString()).id()).isEqualTo(WebNode.ALICE);
        assertEnded(first);
        assertThat(anybody().outcome(SIGN_IN, renewal("nonsense"))).isEqualTo("TOKEN_INVALID");
    }

    @Test
    void newAccountCanStaySignedInUnlessItIsAScreen() {
        String body = "{'student_id':'%s','name':'New','password':'password123'" + STAY + "}";
        assertThat(anybody().ok("POST /v1/users:register", body.formatted("s9")).keySet())
                .contains("stay_signed_in");
        assertThat(anybody()
                        .ok("POST /v1/users:register", body.formatted("screen-0123456789"))
                        .keySet())
                .doesNotContain("stay_signed_in");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "POST /v1/users/1:signOut | {}",
                "POST /v1/users/1:setPassword | {'password':'another password'}",
                "POST /v1/users/1:erase | {}",
                "POST /v1/users:end | {'user_ids':[1]}",
                "PATCH /v1/users/1 | " + DESK
            })
    void revocationAlsoEndsTokensThatALaggingNodeRenewsAfterwards(String call, String body) {
        String token = signIn(STAY);
        pass(2);
        JsonCalls.staff(node).ok(call, body);
        assertEnded(token);

        pass(1);
        var lagging = new Tokens(node.testNode.secrets(), node.testNode.clock::now);
        assertEnded(lagging.renew((TokenStatus.Valid) lagging.verify(token)).orElseThrow());
    }

    @Test
    void blockAppliesAtOnce() {
        var alice = new JsonCalls(node, signIn(STAY));
        pass(2);
        JsonCalls.staff(node).ok("PATCH /v1/users/1", "{'blocked':true}");
        var start = node.testNode.clock.now();
        String body = "{'seat_id':1,'start_time':'%s','end_time':'%s'}".formatted(start, start.plusSeconds(3_600));
        assertThat(alice.outcome("POST /v1/reservations", body)).isEqualTo("BLOCKED");
    }

    @Test
    void staffGetAnOrdinarySession() {
        JsonCalls.staff(node).ok("PATCH /v1/users/1", DESK);
        assertThat(anybody().ok(SIGN_IN, ALICE.formatted(STAY)).keySet()).doesNotContain("stay_signed_in");
    }

    @Test
    void publicResponsesAndSigningOutRenewNothing() {
        String token = signIn(STAY);
        pass(2);
        assertThat(cookies(visit("/v1/library", token))).isEmpty();
        var signOut = node.request("/v1/sessions/current")
                .header("Cookie", "dlsms_stays=yes; dlsms_session=" + token)
                .header("Sec-Fetch-Site", "same-origin");
        assertThat(cookies(node.send(signOut.DELETE()))).hasSize(2).allMatch(each -> each.contains("Max-Age=0"));
    }

    @ParameterizedTest
    @CsvSource({"7, 6", "0, 0"})
    void lowerLimitShortensExistingSessions(int limitDays, int validDays) {
        String token = signIn(STAY);
        var restarted = new Tokens(node.testNode.secrets(), node.testNode.clock::now, Duration.ofDays(limitDays));
        pass(validDays);
        assertThat(restarted.verify(token)).isInstanceOf(TokenStatus.Valid.class);
        pass(1);
        assertThat(restarted.verify(token)).isEqualTo(new TokenStatus.Expired());
    }

    @Test
    void renewalMovesTheSessionToTheNewSecret() {
        byte[] fresh = new byte[Tokens.SECRET_BYTES_MIN];
        var both = new Tokens(() -> List.of(fresh, node.testNode.secrets().get().getFirst()), node.testNode.clock::now);
        String renewed =
                both.renew((TokenStatus.Valid) both.verify(signIn(STAY))).orElseThrow();
        assertThat(new Tokens(() -> List.of(fresh), node.testNode.clock::now).verify(renewed))
                .isInstanceOf(TokenStatus.Valid.class);
    }

    private JsonCalls anybody() {
        return new JsonCalls(node, "none");
    }

    private String signIn(String more) {
        return anybody().ok(SIGN_IN, ALICE.formatted(more)).get("token").getAsString();
    }

    private static String renewal(String token) {
        return "{'renew_token':'" + token + "'}";
    }

    private void pass(int days) {
        node.testNode.clock.advance(Duration.ofDays(days));
    }

    private HttpResponse<String> visit(String path, String token) {
        return node.send(node.request(path).header("Cookie", "dlsms_session=" + token));
    }

    private static List<String> cookies(HttpResponse<String> response) {
        return response.headers().allValues("Set-Cookie");
    }

    private static String cookieOf(HttpResponse<String> response) {
        String cookie = cookies(response).stream()
                .filter(each -> each.startsWith("dlsms_session="))
                .findFirst()
                .orElseThrow();
        assertThat(cookie).containsIgnoringCase("HttpOnly");
        return cookie.split("[=;]")[1];
    }

    private void assertEnded(String token) {
        HttpResponse<String> response = visit("/v1/branches", token);
        assertThat(response.statusCode()).isEqualTo(401);
        assertThat(cookies(response)).isEmpty();
        assertThat(anybody().outcome(SIGN_IN, renewal(token))).isEqualTo("TOKEN_EXPIRED");
    }
}
