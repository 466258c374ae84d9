package dlsms.feature.account;

import static dlsms.feature.account.SignInClient.state;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dlsms.core.model.SecondFactor;
import dlsms.http.JsonCalls;
import dlsms.http.LogCapture;
import dlsms.http.WebNode;
import dlsms.integration.auth.Passwords;
import dlsms.integration.auth.StrictMode;
import dlsms.service.grpc.GrpcTestNode;
import dlsms.service.grpc.RefusedCall;
import dlsms.tier.Tier;
import dlsms.wire.library.AddStaffRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the limits of {@code --strict} and the second factor. {@link SecondFactorIT} uses a real authenticator. */
@Tier.All
class StrictInstallationTest {

    private WebNode node;
    private SignInClient signIns;
    private final Map<String, String> secrets = new TreeMap<>();

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        node = WebNode.of(folder, 0, SignInConfigs.STRICT);
        signIns = new SignInClient(node);
        signIns.add("L1", "{'role':'STAFF','email':'l1@uni.example'}");
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private JsonCalls setUpApp(String id) {
        JsonObject setup =
                signIns.anybody().ok("POST /v1/sessions:beginSecondFactor", SignInClient.withPassword(id, ""));
        secrets.put(id, setup.get("secret").getAsString());
        return signIns.session(
                id,
                nextCode(id) + ",'second_factor_setup_id':'"
                        + setup.get("setup_id").getAsString() + "'");
    }

    /** Returns the app's next code as a further field of a request. */
    private String nextCode(String id) {
        return field(signIns.nextAppCode(secrets.get(id)));
    }

    private static String field(String code) {
        return ",'second_factor_code':'" + code + "'";
    }

    @Test
    void staffSignInOnlyWithACodeThatWorksOnce() {
        assertThat(signIns.outcome("L1", "")).isEqualTo("SECOND_FACTOR_MISSING");
        assertThat(state(setUpApp("L1"))).isEqualTo("OK");
        assertThat(node.testNode.ownerMails).containsEntry("l1@uni.example", "second-factor-changed");

        assertThat(signIns.outcome("L1", "")).isEqualTo("SECOND_FACTOR_NEEDED");
        assertThat(signIns.anybody()
                        .outcome("POST /v1/sessions:beginSecondFactor", SignInClient.withPassword("L1", "")))
                .isEqualTo("SECOND_FACTOR_EXISTS");
        String code = nextCode("L1");
        assertThat(signIns.outcome("L1", code)).isEqualTo("OK");
        assertThat(signIns.outcome("L1", code)).isEqualTo("SECOND_FACTOR_WRONG");
    }

    @Test
    void wrongCodeIsLoggedWithItsAccountAndItsMessageMentionsTheClock() {
        int id = setUpApp("L1").id();
        String redemption = field("000") + ",'code':'" + SignInClient.code(signIns.staff(), "L1") + "'";

        try (var log = new LogCapture()) {
            assertThat(signIns.anybody()
                            .send("POST /v1/sessions", SignInClient.withPassword("L1", field("000")))
                            .body())
                    .contains("SECOND_FACTOR_WRONG", "clock");
            signIns.anybody().send("POST /v1/sessions:redeem", SignInClient.withPassword("L1", redemption));

            assertThat(log.countContaining("event=login-refused user=" + id + " reason=SECOND_FACTOR_WRONG from="))
                    .isEqualTo(2);
            assertThat(log.countContaining("user=0")).isZero();
        }
    }

    @Test
    void sessionFromBeforeTheAppCannotChangeThePassword() {
        signIns.add("S9", "{}");
        JsonCalls earlier = signIns.session("S9", "");
        setUpApp("S9");
        String change = "{'old_password':'%s','password':'walrus pencil rarely nine'}".formatted(SignInClient.PASSWORD);

        assertThat(earlier.outcome("POST /v1/users/me:setPassword", change)).isEqualTo("TOKEN_EXPIRED");
    }

    @Test
    void operatorLearnsNoNameByRemovingASecondFactor() {
        JsonCalls operator = signIns.of(signIns.staff().ok("POST /v1/apiKeys", "{'name':'app','role':'OPERATOR'}"));

        assertThat(operator.ok("POST /v1/users/1:removeSecondFactor", "{}").toString())
                .doesNotContain("Alice", "S2021001");
    }

    @Test
    void repeatedRequestDoesNotUseACodeAgain() {
        setUpApp("L1");
        String body = SignInClient.withPassword("L1", nextCode("L1")).replace('\'', '"');
        var request = WebNode.post(node.request("/v1/sessions").header("Idempotency-Key", "same"), body);

        assertThat(node.send(request).statusCode()).isEqualTo(200);
        assertThat(node.send(request).body()).contains("SECOND_FACTOR_WRONG");
    }

    @Test
    void guessesAreLimitedEvenIfTheyShareARequestId() {
        setUpApp("L1");
        for (int guess = 0; guess < SecondFactor.FAILURES_MAX; guess++) {
            String body =
                    SignInClient.withPassword("L1", field("wrong" + guess)).replace('\'', '"');
            node.send(WebNode.post(node.request("/v1/sessions").header("Idempotency-Key", "same"), body));
        }

        assertThat(signIns.outcome("L1", nextCode("L1"))).isEqualTo("SECOND_FACTOR_LOCKED");
        node.testNode.clock.advance(Duration.ofSeconds(30));
        assertThat(signIns.outcome("L1", field("wrong"))).isEqualTo("SECOND_FACTOR_WRONG");
        node.testNode.clock.advance(Duration.ofMinutes(1));
        assertThat(signIns.outcome("L1", nextCode("L1"))).isEqualTo("SECOND_FACTOR_LOCKED");
        assertThat(signIns.outcome("L1", nextCode("L1"))).isEqualTo("OK");
    }

    @Test
    void neitherACodeNorTheOriginalApiBypassesTheSecondFactor() {
        signIns.add("S9", "{}");
        JsonCalls earlier = signIns.session("S9", "");
        setUpApp("S9");
        assertThat(state(earlier)).isEqualTo("TOKEN_EXPIRED");
        String code = ",'code':'" + SignInClient.code(signIns.staff(), "S9") + "'";

        assertThat(signIns.anybody()
                        .send("POST /auth/login", SignInClient.withPassword("S9", ""))
                        .statusCode())
                .isEqualTo(403);
        assertThat(signIns.anybody().outcome("POST /v1/sessions:redeem", SignInClient.withPassword("S9", code)))
                .isEqualTo("SECOND_FACTOR_NEEDED");
        assertThat(signIns.anybody()
                        .outcome("POST /v1/sessions:redeem", SignInClient.withPassword("S9", code + nextCode("S9"))))
                .isEqualTo("OK");
    }

    @Test
    void onlyFullStaffOrTheOwnerWithACodeRemoveASecondFactor() {
        signIns.add("S9", "{}");
        signIns.add("admin", "{'staff_of':{'role':'ADMINISTRATOR'}}");
        JsonCalls owner = setUpApp("S9");
        String remove = "POST /v1/users/" + owner.id() + ":removeSecondFactor";

        assertThat(setUpApp("admin").outcome(remove, "{}")).isEqualTo("NOT_ALLOWED");
        assertThat(owner.outcome(remove, "{}")).isEqualTo("SECOND_FACTOR_NEEDED");
        owner.ok(remove, "{" + nextCode("S9").substring(1) + "}");
        owner = setUpApp("S9");
        setUpApp("L1").ok(remove, "{}");

        assertThat(state(owner)).isEqualTo("TOKEN_EXPIRED");
        assertThat(signIns.outcome("S9", "")).isEqualTo("OK");
    }

    @Test
    void sessionFromBeforeAPromotionStaysEnded() {
        signIns.add("S9", "{}");
        JsonCalls session = signIns.session("S9", "");
        JsonCalls unused = signIns.session("S9", "");

        signIns.staff().ok("PATCH /v1/users/student:S9", "{'role':'STAFF'}");

        assertThat(state(session)).isEqualTo("TOKEN_EXPIRED");
        signIns.staff().ok("PATCH /v1/users/student:S9", "{'role':'STUDENT'}");
        assertThat(state(unused)).isEqualTo("TOKEN_EXPIRED");
        assertThat(state(signIns.session("S9", ""))).isEqualTo("OK");
    }

    @Test
    void sessionOfAStudentSurvivesTheWithdrawalOfTheAccountsEnd() {
        signIns.add("S9", "{}");
        JsonCalls session = signIns.session("S9", "");
        int number =
                signIns.staff().ok("GET /v1/users/student:S9", "").get("id").getAsInt();
        signIns.staff().ok("POST /v1/users:end", "{'user_ids':[%d]}".formatted(number));

        signIns.staff().ok("POST /v1/users:keep", "{'user_ids':[%d]}".formatted(number));

        assertThat(state(session)).isEqualTo("OK");
    }

    @Test
    void signingOutWithAnExpiredTokenEndsItsRenewedCopy() {
        JsonCalls own = setUpApp("L1");
        node.testNode.clock.advance(Duration.ofMinutes(20));
        String copy =
                renewed("dlsms_session=" + own.token(), "/v1/sessions/current").orElseThrow();
        node.testNode.clock.advance(Duration.ofMinutes(12));

        own.ok("DELETE /v1/sessions/current", "");

        assertThat(status(copy)).isEqualTo(401);
    }

    @Test
    void repeatedSetUpNeedsTheNextCode() {
        JsonObject setup =
                signIns.anybody().ok("POST /v1/sessions:beginSecondFactor", SignInClient.withPassword("L1", ""));
        secrets.put("L1", setup.get("secret").getAsString());
        String setupId = ",'second_factor_setup_id':'" + setup.get("setup_id").getAsString() + "'";
        String body = SignInClient.withPassword("L1", nextCode("L1") + setupId).replace('\'', '"');
        var request = WebNode.post(node.request("/v1/sessions").header("Idempotency-Key", "same"), body);

        assertThat(node.send(request).statusCode()).isEqualTo(200);
        assertThat(node.send(request).body()).contains("SECOND_FACTOR_WRONG");
        assertThat(signIns.outcome("L1", nextCode("L1") + setupId)).isEqualTo("OK");
    }

    @Test
    void sessionOfStaffEndsWhenIdleAlthoughItsPagePolls() {
        String cookie = "dlsms_session=" + setUpApp("L1").token();
        node.testNode.clock.advance(Duration.ofMinutes(20));
        assertThat(renewed(cookie, "/v1/branches")).isEmpty();
        String next = renewed(cookie, "/v1/sessions/current").orElseThrow();

        node.testNode.clock.advance(Duration.ofMinutes(20));
        assertThat(status(cookie)).isEqualTo(401);
        assertThat(status(next)).isEqualTo(200);
        node.testNode.clock.advance(Duration.ofMinutes(11));
        assertThat(status(next)).isEqualTo(401);
    }

    private Optional<String> renewed(String cookie, String path) {
        return node.send(node.request(path).header("Cookie", cookie))
                .headers()
                .firstValue("Set-Cookie")
                .map(header -> header.split(";")[0]);
    }

    private int status(String cookie) {
        return node.send(node.request("/v1/branches").header("Cookie", cookie)).statusCode();
    }

    @Test
    void backupsCredentialsAndRolesNeedARecentSignInOfPeopleOnly() {
        JsonCalls session = setUpApp("L1");
        JsonCalls key = signIns.of(session.ok("POST /v1/apiKeys", "{'name':'app','role':'STAFF'}"));

        node.testNode.clock.advance(StrictMode.SIGN_IN_AGE_MAX.plusSeconds(1));

        Map.of(
                        "GET /v1/node/backup",
                        "",
                        "POST /v1/apiKeys",
                        "{'name':'app'}",
                        "POST /v1/deviceKeys",
                        "{'name':'gate','kind':'GATE','branch':'Main Library'}",
                        "POST /v1/users",
                        SignInClient.withPassword("L2", ",'name':'L2'"),
                        "POST /v1/users/1:createCode",
                        "{}",
                        "POST /v1/users/1:setPassword",
                        "{'password':'" + SignInClient.PASSWORD + "'}",
                        "POST /v1/users/1:removeSecondFactor",
                        "{}",
                        "POST /v1/users:import",
                        SignInClient.imported("student_id,name\nS9,New\n"),
                        "PATCH /v1/users/2",
                        "{'email':'other@uni.example'}",
                        "PATCH /v1/users/1",
                        "{'role':'OPERATOR'}")
                .forEach((call, body) ->
                        assertThat(session.outcome(call, body)).as(call).isEqualTo("SIGN_IN_AGAIN"));
        assertThat(session.outcome("PATCH /v1/users/1", "{'role':'STUDENT','name':'Alice'}"))
                .isEqualTo("OK");
        assertThat(key.outcome("PATCH /v1/users/1", "{'role':'OPERATOR'}")).isEqualTo("OK");
    }

    @Test
    void originalApiAddsStaffOnlyAfterARecentSignIn() {
        String token = setUpApp("L1").token();
        var request = AddStaffRequest.newBuilder()
                .setStudentId("L2")
                .setName("L2")
                .setPassword(SignInClient.PASSWORD)
                .build();
        node.testNode.clock.advance(StrictMode.SIGN_IN_AGE_MAX.plusSeconds(1));

        try (var grpc = GrpcTestNode.forNode(node.testNode, SignInConfigs.STRICT)) {
            assertThat(RefusedCall.of(() ->
                                    grpc.anonymous().withToken(token).operator().addStaff(request))
                            .reason())
                    .isEqualTo("SIGN_IN_AGAIN");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"12345678", "x7#Kq9!vB2z", "123456789012", "password1234", "qwertyuiopasdf", "librarian2027"})
    void weakPasswordIsRefused(String password) {
        String account = "{'student_id':'librarian','name':'L','password':'" + password + "'}";

        assertThat(signIns.staff().outcome("POST /v1/users", account)).isEqualTo("PASSWORD_TOO_WEAK");
    }

    @Test
    void strengthIsNotEstimatedWhileThePasswordQueueIsFull() {
        String weak = "'password':'password1234'";
        String code = SignInClient.code(signIns.staff(), "S2021001");
        Map<String, String> calls = Map.of(
                "POST /v1/sessions:redeem", "{'student_id':'S2021001','code':'" + code + "'," + weak + "}",
                "POST /v1/users", "{'student_id':'L2','name':'L2'," + weak + "}",
                "POST /v1/users/1:setPassword", "{" + weak + "}");
        var started = new CompletableFuture<Boolean>();
        var release = new CompletableFuture<Boolean>();
        node.passwords.matches(
                Passwords.Lane.FIRST, "", Optional.empty(), () -> started.complete(true) && release.join());
        started.join();
        var queued = new ArrayList<CompletableFuture<Passwords.Strength>>();
        for (Passwords.Lane lane : Passwords.Lane.values()) {
            for (int count = 0; count < Passwords.QUEUED_PER_THREAD_MAX; count++) {
                queued.add(node.passwords.checkStrength(lane, "", "", () -> false));
            }
        }

        try {
            calls.forEach((call, body) ->
                    assertThat(signIns.staff().send(call, body).body()).as(call).contains("passwordsWaitingMax"));
        } finally {
            release.complete(false);
        }

        assertThat(queued.stream().map(CompletableFuture::join)).containsOnly(Passwords.Strength.NOT_CHECKED);
        calls.forEach((call, body) ->
                assertThat(signIns.staff().outcome(call, body)).as(call).isEqualTo("PASSWORD_TOO_WEAK"));
    }

    @Test
    void codesOfAnImportNeedARecentSignIn() {
        JsonCalls session = setUpApp("L1");
        String table = SignInClient.imported("student_id,name\nS9,New\n").replace('\'', '"');
        node.send(WebNode.post(session.request("/v1/users:import").header("Idempotency-Key", "first"), table));
        assertThat(session.get("/v1/imports/first/codes").toString()).contains("S9");

        node.testNode.clock.advance(StrictMode.SIGN_IN_AGE_MAX.plusSeconds(1));

        assertThat(session.outcome("GET /v1/imports/first/codes", "")).isEqualTo("SIGN_IN_AGAIN");
        assertThat(signIns.session("L1", nextCode("L1"))
                        .get("/v1/imports/first/codes")
                        .toString())
                .contains("S9");
    }

    @Test
    void codesAreShortLived() {
        String forOne = SignInClient.code(signIns.staff(), "S2021001");
        String imported = signIns.staff()
                .ok("POST /v1/users:import", SignInClient.imported("student_id,name\nS9,New\n"))
                .getAsJsonArray("new_accounts")
                .get(0)
                .getAsJsonObject()
                .get("code")
                .getAsString();

        node.testNode.clock.advance(Duration.ofDays(StrictMode.CODE_LIFETIME_DAYS));
        assertThat(signIns.anybody().outcome("POST /v1/sessions:redeem", SignInClient.redemption("S2021001", forOne)))
                .isEqualTo("CREDENTIALS_WRONG");
        node.testNode.clock.advance(
                Duration.ofDays(StrictMode.IMPORT_CODE_LIFETIME_DAYS - StrictMode.CODE_LIFETIME_DAYS));
        assertThat(signIns.anybody().outcome("POST /v1/sessions:redeem", SignInClient.redemption("S9", imported)))
                .isEqualTo("CREDENTIALS_WRONG");
    }
}
