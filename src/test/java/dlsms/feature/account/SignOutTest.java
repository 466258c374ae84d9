package dlsms.feature.account;

import static dlsms.feature.account.SignInClient.state;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.EndedSessions;
import dlsms.core.model.RevokedSessions;
import dlsms.http.JsonCalls;
import dlsms.http.SingleNodeTestBase;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a session ends on the server, alone and for good. */
class SignOutTest extends SingleNodeTestBase {

    private static final String STAYING = ",'stay_signed_in':true";
    private static final String DESK = "{'staff_of':{'role':'DESK','all_branches':true}}";

    private SignInClient signIns;

    @BeforeEach
    void addStudent() {
        signIns = new SignInClient(node);
        signIns.add("S9", "{}");
    }

    private static void signOut(JsonCalls session) {
        session.ok("DELETE /v1/sessions/current", "");
    }

    private void change(String id, String change) {
        signIns.staff().ok("PATCH /v1/users/student:" + id, change);
    }

    @Test
    void signingOutEndsEveryTokenOfTheSessionAndNoOther() {
        JsonCalls other = signIns.session("S9", "");
        JsonCalls staying = signIns.session("S9", STAYING);
        String renewal = "{'renew_token':'%s'}".formatted(staying.token());
        JsonCalls renewed = signIns.of(signIns.anybody().ok("POST /v1/sessions", renewal));

        signOut(renewed);
        for (int more = 0; more < 2 * EndedSessions.SESSIONS_MAX; more++) {
            signOut(signIns.session("S9", ""));
        }
        assertThat(state(other)).isEqualTo("OK");
        node.testNode.clock.advance(Duration.ofDays(29));
        signOut(signIns.session("S9", ""));

        assertThat(state(staying)).isEqualTo("TOKEN_EXPIRED");
        assertThat(signIns.anybody().outcome("POST /v1/sessions", renewal)).isEqualTo("TOKEN_EXPIRED");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", STAYING})
    void signingOutOfABrowserEndsCopiesOfItsCookie(String more) {
        JsonCalls copy = signIns.session("S9", more);

        var response = node.send(node.request("/v1/sessions/current")
                .header("Cookie", "dlsms_session=" + copy.token())
                .header("Sec-Fetch-Site", "same-origin")
                .DELETE());

        assertThat(response.headers().firstValue("Set-Cookie").orElseThrow()).startsWith("dlsms_session=; Max-Age=0");
        assertThat(state(copy)).isEqualTo("TOKEN_EXPIRED");
    }

    @Test
    void sessionsBeyondTheLimitStayEnded() {
        Instant first = node.testNode.clock.now();
        RevokedSessions revoked = RevokedSessions.NONE;
        for (int number = 0; number <= RevokedSessions.SESSIONS_MAX; number++) {
            revoked = revoked.with(
                    new RevokedSessions.Session(first.plusSeconds(number), first.plusSeconds(number == 0 ? 9_999 : 10)),
                    first);
        }

        revoked = revoked.merge(RevokedSessions.NONE, first.plusSeconds(20));

        assertThat(revoked.sessions()).isEmpty();
        assertThat(revoked.contains(first, false, false)).isTrue();
        assertThat(revoked.contains(first.plusMillis(1), false, false)).isFalse();
    }

    @Test
    void keyOutlastsASignOutButNotARevocationInItsFirstSecond() {
        node.testNode.clock.stopAt(node.testNode.clock.now().plusSeconds(1));
        for (int round = 0; round < 2; round++) {
            JsonCalls key = signIns.of(signIns.staff().ok("POST /v1/apiKeys", "{'name':'app'}"));
            signOut(key);
            assertThat(state(key)).isEqualTo("OK");

            signIns.staff().ok("POST /v1/users/student:api:app:signOut", "{}");

            assertThat(state(key)).isEqualTo("TOKEN_EXPIRED");
        }
    }

    @Test
    void sessionThatAPromotionEndedStaysEndedAfterTheDemotion() {
        JsonCalls staying = signIns.session("S9", STAYING);
        node.testNode.clock.advance(Duration.ofDays(2));
        JsonCalls recent = signIns.session("S9", STAYING);
        change("S9", DESK);
        assertThat(state(staying)).isEqualTo("TOKEN_EXPIRED");

        change("S9", "{'staff_of':{}}");

        assertThat(state(staying)).isEqualTo("TOKEN_EXPIRED");
        assertThat(state(recent)).isEqualTo("OK");
    }

    @Test
    void cookieEndsWithTheBrowserUnlessTheSessionStaysSignedIn() {
        assertThat(cookies(",'cookie':true")).singleElement().asString().doesNotContain("Max-Age", "Expires");
        assertThat(cookies(",'cookie':true" + STAYING))
                .allSatisfy(cookie -> assertThat(cookie).contains("Max-Age"));
    }

    private List<String> cookies(String more) {
        return signIns.anybody()
                .send("POST /v1/sessions", SignInClient.withPassword("S9", more))
                .headers()
                .allValues("Set-Cookie");
    }
}
