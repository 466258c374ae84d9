package dlsms.feature.account;

import static dlsms.feature.account.SignInClient.state;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dlsms.core.model.MessageDefaults;
import dlsms.core.model.MessagePreferences;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.User;
import dlsms.core.model.value.Assignment;
import dlsms.core.model.value.ExternalIdentity;
import dlsms.core.model.value.MessageChannel;
import dlsms.core.model.value.StaffRole;
import dlsms.core.model.value.UserId;
import dlsms.http.JsonCalls;
import dlsms.http.LogCapture;
import dlsms.http.SingleNodeTestBase;
import dlsms.http.WebNode;
import dlsms.service.Call;
import dlsms.service.grpc.GrpcTestNode;
import dlsms.service.grpc.RefusedCall;
import dlsms.tier.Tier;
import dlsms.wire.library.CreateReservationRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a credential never gains rights, and that issuing one is recorded. */
@Tier.All
class CredentialsTest extends SingleNodeTestBase {

    private static final String ADMINISTRATOR = "{'staff_of':{'role':'ADMINISTRATOR'}}";
    private static final String OFFICE_KEY = "{'name':'office','staff_of':{'role':'ADMINISTRATOR'}}";

    private SignInClient signIns;
    private JsonCalls staff;
    private JsonCalls administrator;

    @BeforeEach
    void addAdministrator() {
        signIns = new SignInClient(node);
        staff = signIns.staff();
        signIns.add("admin", ADMINISTRATOR);
        administrator = signIns.session("admin", "");
    }

    private void promote(String id) {
        staff.ok("PATCH /v1/users/student:" + id, "{'role':'STAFF'}");
    }

    private String redeem(String id, String code) {
        return signIns.anybody().outcome("POST /v1/sessions:redeem", SignInClient.redemption(id, code));
    }

    private String importedCode(JsonCalls importer, String id) {
        return importer.ok("POST /v1/users:import", SignInClient.imported("student_id,name\n" + id + ",New\n"))
                .getAsJsonArray("new_accounts")
                .get(0)
                .getAsJsonObject()
                .get("code")
                .getAsString();
    }

    @Test
    void promotionEndsTheCodesOfAdministratorsOnly() {
        String ofAdministrator = importedCode(administrator, "L1");
        String ofStaff = importedCode(staff, "L2");
        String forDesk = importedCode(administrator, "L3");
        promote("L1");
        promote("L2");
        staff.ok("PATCH /v1/users/student:L3", "{'staff_of':{'role':'DESK','all_branches':true}}");

        assertThat(redeem("L1", ofAdministrator)).isEqualTo("CREDENTIALS_WRONG");
        assertThat(redeem("L2", ofStaff)).isEqualTo("OK");
        assertThat(redeem("L3", forDesk)).isEqualTo("OK");
    }

    @Test
    void promotionEndsAPasswordThatCameFromAnAdministratorEvenIfItWasChangedSince() {
        redeem("L1", importedCode(administrator, "L1"));
        signIns.session("L1", "")
                .ok(
                        "POST /v1/users/me:setPassword",
                        "{'old_password':'%1$s','password':'%1$s'}".formatted(SignInClient.PASSWORD));
        JsonCalls session = signIns.session("L1", "");

        promote("L1");

        assertThat(state(session)).isEqualTo("TOKEN_EXPIRED");
        assertThat(signIns.outcome("L1", "")).isEqualTo("CREDENTIALS_WRONG");
        assertThat(redeem("L1", SignInClient.code(staff, "L1"))).isEqualTo("OK");
    }

    @Test
    void promotionKeepsAPasswordThatOnlyItsOwnerKnows() {
        signIns.add("L1", "{}");
        JsonCalls session = signIns.session("L1", "");
        SignInClient.code(administrator, "L1");

        promote("L1");

        assertThat(session.outcome("GET /v1/node", "")).isEqualTo("OK");
    }

    @Test
    void promotionUnlinksAnAccountThatAnAdministratorRenamed() {
        String ofIntruder = signIns.byUniversity("intruder", "S9", Optional.empty());
        JsonCalls session = signIns.of(signIns.anybody().ok("POST /v1/sessions", ofIntruder));
        administrator.ok("PATCH /v1/users/student:S9", "{'student_id':'L1'}");

        promote("L1");

        assertThat(state(session)).isEqualTo("TOKEN_EXPIRED");
        assertThat(signIns.of(signIns.anybody().ok("POST /v1/sessions", ofIntruder))
                        .outcome("GET /v1/node", ""))
                .isEqualTo("NOT_ALLOWED");
    }

    @ParameterizedTest
    @ValueSource(strings = {"STAFF", "OPERATOR"})
    void promotionTellsTheOwnerAndTheCallerThatItRemovedThePasswordAndTheApp(String role) {
        redeem("L1", importedCode(administrator, "L1"));
        JsonObject setup =
                signIns.anybody().ok("POST /v1/sessions:beginSecondFactor", SignInClient.withPassword("L1", ""));
        signIns.session(
                "L1",
                ",'second_factor_code':'%s','second_factor_setup_id':'%s'"
                        .formatted(
                                signIns.nextAppCode(setup.get("secret").getAsString()),
                                setup.get("setup_id").getAsString()));
        staff.ok("PATCH /v1/users/student:L1", "{'email':'l1@uni.example'}");

        try (var log = new LogCapture()) {
            assertThat(removedBy("L1", "{'role':'" + role + "'}")).containsExactly("PASSWORD", "SECOND_FACTOR");
            log.await("event=credentials-removed user=", "PASSWORD, SECOND_FACTOR");
        }
        assertThat(node.testNode.ownerMails).containsOnly(Map.entry("l1@uni.example", "promoted-without-password"));

        node.testNode.ownerMails.clear();
        assertThat(removedBy("L1", "{'role':'" + role + "'}")).isEmpty();
        assertThat(node.testNode.ownerMails).isEmpty();
    }

    @Test
    void promotionReportsARemovedLinkCodeOrKeyAndNothingThatItKept() {
        signIns.anybody().ok("POST /v1/sessions", signIns.byUniversity("person", "S9", Optional.empty()));
        administrator.ok("PATCH /v1/users/student:S9", "{'student_id':'L1','email':'l1@uni.example'}");
        importedCode(administrator, "L2");
        administrator.ok("POST /v1/apiKeys", "{'name':'app'}");
        signIns.add("L3", "{'email':'l3@uni.example'}");

        assertThat(removedBy("L1", "{'role':'STAFF'}")).containsExactly("UNIVERSITY_LINK");
        assertThat(removedBy("L2", "{'role':'STAFF'}")).containsExactly("SIGN_IN_CODE");
        assertThat(removedBy("api:app", "{'role':'STAFF'}")).containsExactly("KEYS");
        assertThat(removedBy("L3", "{'role':'STAFF'}")).isEmpty();
        assertThat(node.testNode.ownerMails).containsOnly(Map.entry("l1@uni.example", "promoted-without-link"));
    }

    private List<String> removedBy(String id, String change) {
        return staff.ok("PATCH /v1/users/student:" + id, change).getAsJsonArray("removed_credentials").asList().stream()
                .map(JsonElement::getAsString)
                .toList();
    }

    @Test
    void linkingWithACodeTellsTheOwnerThatThePasswordIsGone() {
        signIns.add("L1", "{'email':'l1@uni.example'}");
        signIns.add("L2", "{'email':'l2@uni.example'}");

        Map.of("L1", SignInClient.code(staff, "L1"), "L2", SignInClient.PASSWORD)
                .forEach((id, proof) -> signIns.anybody()
                        .ok(
                                "POST /v1/sessions",
                                signIns.byUniversity(id, id, Optional.empty())
                                        .replace("}", ",'password':'" + proof + "'}")));

        assertThat(node.testNode.ownerMails).containsOnly(Map.entry("l1@uni.example", "linked-without-password"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"STAFF", "OPERATOR"})
    void promotedDeskAssistantIsListedAndCountedWithTheNewRoleOnly(String role) {
        signIns.add("L1", "{'staff_of':{'role':'DESK','branches':['Main Library']}}");
        assertThat(staff.get("/v1/users/student:L1").get("effective_role").getAsString())
                .isEqualTo("DESK");
        int branchStaffCount = branchStaffCount();

        JsonObject promoted = staff.ok("PATCH /v1/users/student:L1", "{'role':'" + role + "'}");

        assertThat(promoted.get("effective_role").getAsString()).isEqualTo(role);
        assertThat(promoted.get("staff_role").getAsString()).isEqualTo("DESK");
        assertThat(staff.get("/v1/users?role=" + role).toString()).contains("\"L1\"");
        assertThat(staff.get("/v1/users?role=DESK").toString()).doesNotContain("\"L1\"");
        assertThat(branchStaffCount()).isEqualTo(branchStaffCount - 1);
    }

    private int branchStaffCount() {
        return staff.get("/v1/privacyRecord").getAsJsonArray("readers").asList().stream()
                .map(JsonElement::getAsJsonObject)
                .filter(reader -> reader.get("id").getAsString().equals("branch_staff"))
                .mapToInt(reader -> reader.get("accounts").getAsInt())
                .sum();
    }

    @Test
    void onlyTheIdentityThatConfirmsANewIdStaysLinked() {
        String ofIntruder = signIns.byUniversity("intruder", "S9", Optional.empty());
        JsonCalls intruder = signIns.of(signIns.anybody().ok("POST /v1/sessions", ofIntruder));
        administrator.ok("PATCH /v1/users/student:S9", "{'student_id':'L1'}");
        String ofOwner = signIns.byUniversity(new ExternalIdentity("other", "owner"), "L1", Optional.empty());
        signIns.anybody().ok("POST /v1/sessions", ofOwner);
        assertThat(state(intruder)).isEqualTo("TOKEN_EXPIRED");

        promote("L1");

        assertThat(signIns.of(signIns.anybody().ok("POST /v1/sessions", ofOwner))
                        .outcome("GET /v1/node", ""))
                .isEqualTo("OK");
        assertThat(signIns.of(signIns.anybody().ok("POST /v1/sessions", ofIntruder))
                        .outcome("GET /v1/node", ""))
                .isEqualTo("NOT_ALLOWED");
    }

    @Test
    void programsAndPeopleDoNotTurnIntoEachOther() {
        administrator.ok("POST /v1/apiKeys", "{'name':'app'}");

        assertThat(administrator.outcome("PATCH /v1/users/student:api:app", "{'student_id':'L1'}"))
                .isEqualTo("ACCOUNT_KIND_FIXED");
        assertThat(staff.outcome("PATCH /v1/users/1", "{'student_id':'api:other'}"))
                .isEqualTo("ACCOUNT_KIND_FIXED");
        assertThat(staff.outcome("POST /v1/users", SignInClient.withPassword("api:other", ",'name':'Other'")))
                .isEqualTo("ACCOUNT_KIND_FIXED");
        assertThat(administrator.outcome("POST /v1/users/student:api:app:createCode", "{}"))
                .isEqualTo("ACCOUNT_KIND_FIXED");
    }

    @Test
    void keyOfAnAdministratorEndsWhenItsProgramBecomesStaff() {
        JsonCalls earlier = signIns.of(administrator.ok("POST /v1/apiKeys", "{'name':'app'}"));

        JsonCalls later = signIns.of(staff.ok("POST /v1/apiKeys", "{'name':'app','role':'STAFF'}"));

        assertThat(state(earlier)).isEqualTo("TOKEN_EXPIRED");
        assertThat(later.outcome("GET /v1/node", "")).isEqualTo("OK");
    }

    @Test
    void keysDoNotRestoreTheRightsOfTheirIssuer() {
        JsonCalls first = signIns.of(administrator.ok("POST /v1/apiKeys", OFFICE_KEY));
        JsonCalls second = signIns.of(first.ok("POST /v1/apiKeys", OFFICE_KEY.replace("office", "second")));

        staff.ok("PATCH /v1/users/student:admin", "{'blocked':true}");
        assertThat(List.of(first, second))
                .allSatisfy(key -> assertThat(key.outcome("PATCH /v1/users/1", ADMINISTRATOR))
                        .isEqualTo("NOT_ALLOWED"));

        staff.ok("PATCH /v1/users/student:admin", "{'staff_of':{}}");
        assertThat(second.outcome("PATCH /v1/users/student:admin", "{'blocked':false}"))
                .isEqualTo("NOT_ALLOWED");
        staff.ok("PATCH /v1/users/student:admin", "{'blocked':false}");
        staff.ok("POST /v1/users/student:api:second:adoptKeys", "{}");
        assertThat(second.outcome("PATCH /v1/users/student:admin", ADMINISTRATOR))
                .isEqualTo("OWN_ACCOUNT");
    }

    @Test
    void retryGivesAnAdministratorNoKeyOfAPromotedProgram() {
        Supplier<JsonObject> create = () -> JsonParser.parseString(node.send(WebNode.post(
                                administrator.request("/v1/apiKeys").header("Idempotency-Key", "same"),
                                "{\"name\":\"app\"}"))
                        .body())
                .getAsJsonObject();
        create.get();
        promote("api:app");

        assertThat(signIns.of(create.get()).outcome("GET /v1/node", "")).isIn("NOT_ALLOWED", "TOKEN_EXPIRED");
    }

    @Test
    void staffSeeTheKeysThatAPersonHasIssuedUntilTheyAreRevoked() {
        signIns.of(administrator.ok("POST /v1/apiKeys", OFFICE_KEY))
                .ok("POST /v1/deviceKeys", "{'name':'gate','kind':'GATE','branch':'Main Library'}");
        staff.ok("POST /v1/apiKeys", "{'name':'other'}");
        assertThat(programsOf("admin")).containsExactly("api:office", "api:gate");

        staff.ok("POST /v1/users/student:api:office:signOut", "{}");

        assertThat(programsOf("admin")).containsExactly("api:gate");
    }

    private List<String> programsOf(String id) {
        return staff.get("/v1/users?key_issuer=student:" + id).getAsJsonArray("users").asList().stream()
                .map(user -> user.getAsJsonObject().get("student_id").getAsString())
                .toList();
    }

    @Test
    void staffFromTheUniversityCannotDetachTheirAccount() {
        var role = new Assignment(StaffRole.ADMINISTRATOR, List.of(), true);
        JsonCalls own = signIns.of(
                signIns.anybody().ok("POST /v1/sessions", signIns.byUniversity("u", "U1", Optional.of(role))));
        JsonCalls key = signIns.of(own.ok("POST /v1/apiKeys", OFFICE_KEY));

        assertThat(own.outcome("POST /v1/users/me:createCode", "{}")).isEqualTo("OWN_ACCOUNT");
        assertThat(key.outcome("POST /v1/users/student:U1:createCode", "{}")).isEqualTo("OWN_ACCOUNT");
        assertThat(key.outcome("POST /v1/users/student:U1:setPassword", "{'password':'my own password'}"))
                .isEqualTo("OWN_ACCOUNT");
        for (String change : List.of("{'unlink':true}", "{'student_id':'old'}")) {
            assertThat(List.of(own, key))
                    .allSatisfy(caller -> assertThat(caller.outcome("PATCH /v1/users/student:U1", change))
                            .isEqualTo("OWN_ACCOUNT"));
        }
        own.ok("PATCH /v1/users/me", "{'student_id':'U1','name':'Una'}");
        staff.ok("PATCH /v1/users/student:U1", "{'staff_of':{}}");
        staff.ok("POST /v1/users/student:api:office:adoptKeys", "{}");
        assertThat(key.outcome("POST /v1/users/student:U1:createCode", "{}")).isEqualTo("OWN_ACCOUNT");
        assertThat(redeem("U1", SignInClient.code(staff, "U1"))).isEqualTo("OK");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void roleFromTheUniversityEndsAnEarlierCode(boolean isBlocked) {
        signIns.anybody().ok("POST /v1/sessions", signIns.byUniversity("u", "U1", Optional.empty()));
        String code = SignInClient.code(staff, "U1");
        staff.ok("PATCH /v1/users/student:U1", "{'blocked':" + isBlocked + "}");
        var role = new Assignment(StaffRole.ADMINISTRATOR, List.of(), true);

        signIns.anybody().ok("POST /v1/sessions", signIns.byUniversity("u", "U1", Optional.of(role)));

        assertThat(redeem("U1", code)).isEqualTo("CREDENTIALS_WRONG");
    }

    @Test
    void emailedCodeStaysEndedWhenAChangeIsReverted() {
        signIns.add("S9", "{'email':'s9@uni.example'}");
        Map.of("{'email':'other@uni.example'}", "{'email':'s9@uni.example'}", ADMINISTRATOR, "{'staff_of':{}}")
                .forEach((change, back) -> {
                    signIns.anybody().ok("POST /v1/users:requestPasswordReset", "{'student_id':'S9'}");
                    String code = node.testNode.ownerMails.get("s9@uni.example");
                    staff.ok("PATCH /v1/users/student:S9", change);
                    staff.ok("PATCH /v1/users/student:S9", back);

                    assertThat(redeem("S9", code)).as(change).isEqualTo("CREDENTIALS_WRONG");
                });
    }

    @Test
    void importDoesNotTakeTheCardOfAnAccountThatTheImporterMayNotChange() {
        signIns.add("L1", "{'role':'STAFF','card':'777'}");

        administrator.outcome("POST /v1/users:import", SignInClient.imported("student_id,name,card\nS9,New,777\n"));

        assertThat(staff.get("/v1/users/student:L1").get("card").getAsString()).isEqualTo("777");
    }

    @Test
    void trialReservationNamesNobodyWhomTheDeskKnowsOnlyByNumber() {
        JsonCalls desk = JsonCalls.account(node, "desk", "{'staff_of':{'role':'DESK','all_branches':true}}");
        Instant start = node.testNode.clock.now().plus(Duration.ofHours(1));
        String trial = "{'seat_id':1,'validate_only':true,'start_time':'%s','end_time':'%s','user':'%%s'}"
                .formatted(start, start.plusSeconds(3_600));

        assertThat(desk.ok("POST /v1/reservations", trial.formatted("1")).toString())
                .doesNotContain("S2021001", "Alice");
        assertThat(desk.ok("POST /v1/reservations", trial.formatted("student:S2021001"))
                        .toString())
                .contains("Alice");
        try (var log = new LogCapture()) {
            desk.get("/v1/users?query=S2021001");
            log.await("event=person-looked-up", "user=1 by=" + desk.id());
            desk.outcome("POST /v1/waitlist", "{'branch':'Main Library','user':'2'}");
            log.await("event=person-looked-up", "user=2 by=" + desk.id());
            desk.outcome("GET /v1/users/student:nobody", "");
            log.await("event=person-looked-up", "user=0 by=" + desk.id());
            try (var grpc = GrpcTestNode.forNode(node.testNode)) {
                var original = grpc.anonymous().withToken(desk.token()).reservations();
                RefusedCall.of(() -> original.createReservation(
                        CreateReservationRequest.newBuilder().setUserId(3).build()));
            }
            log.await("event=person-looked-up", "user=3 by=" + desk.id());
        }
    }

    @Test
    void auditLogHasEachKeyEachBackupAndTheTextOfTheTerms() {
        administrator.ok("POST /v1/apiKeys", "{'name':'app'}");
        administrator.ok("POST /v1/apiKeys", "{'name':'app'}");
        administrator.ok("POST /v1/terms:set", "{'text':'Be quiet.'}");
        administrator.ok("PATCH /v1/library", "{'privacy_url':'https://privacy.example.org/'}");
        node.open(staff.request("/v1/node/backup"));

        Awaitility.await()
                .untilAsserted(() -> assertThat(staff.get("/v1/auditEntries?page_size=5")
                                .getAsJsonArray("entries")
                                .asList())
                        .extracting(
                                entry -> entry.getAsJsonObject().get("event").getAsString() + " "
                                        + entry.getAsJsonObject().get("text").getAsString())
                        .satisfiesExactly(
                                entry -> assertThat(entry).contains("download of a backup"),
                                entry -> assertThat(entry)
                                        .contains("privacy_url: nothing → https://privacy.example.org/"),
                                entry -> assertThat(entry).contains("terms_version: 1", "terms_text: Be quiet."),
                                entry -> assertThat(entry).startsWith("AccessKeyIssued"),
                                entry -> assertThat(entry).startsWith("AccessKeyIssued")));
    }

    @Test
    void nodeLogsSignInsAndRefusedCalls() {
        try (var log = new LogCapture()) {
            signIns.session("admin", "").outcome("GET /v1/node", "");

            log.await("event=signed-in", "user=" + administrator.id() + " with=password");
            log.await("event=call-refused", "reason=NOT_ALLOWED user=" + administrator.id());
            redeem("S2021002", "wrong");
            log.await("event=login-refused", "user=2 ");
            node.send(WebNode.post(node.request("/v1/apiKeys").header("Cookie", "dlsms_session=x"), "{}"));
            log.await("event=call-refused", "reason=OTHER_SITE");
        }
    }

    @Test
    void ownerIsEmailedAboutANewPasswordAndANewAddress() {
        signIns.add("S9", "{'email':'old@uni.example'}");
        redeem("S9", SignInClient.code(staff, "S9"));
        assertThat(node.testNode.ownerMails.remove("old@uni.example")).isEqualTo("password-changed");

        administrator.ok("PATCH /v1/users/student:S9", "{'email':'new@uni.example'}");

        assertThat(node.testNode.ownerMails).containsOnly(Map.entry("old@uni.example", "address-changed"));
    }

    @Test
    void firstPasswordIsAnnouncedOnceThePagesHaveReportedTheirLanguage() {
        administrator.ok(
                "POST /v1/users:import", SignInClient.imported("student_id,name,email\nS8,New,new@uni.example\n"));
        redeem("S8", SignInClient.code(staff, "S8"));
        staff.ok("PATCH /v1/users/student:S8/messageSettings", "{'page_language':'de'}");
        Awaitility.await().atMost(Duration.ofSeconds(30)).until(() -> !node.testNode.ownerMails.isEmpty());
        assertThat(node.testNode.ownerMails).containsOnly(Map.entry("new@uni.example", "password-set"));

        redeem("S8", SignInClient.code(staff, "S8"));
        assertThat(node.testNode.ownerMails).containsOnly(Map.entry("new@uni.example", "password-changed"));
    }

    @Test
    void firstPasswordIsAnnouncedWithoutAVisitUnlessItsCodeCameByEmail() {
        administrator.ok(
                "POST /v1/users:import",
                SignInClient.imported("student_id,name,email\nS7,Ann,ann@uni.example\nS8,Bob,bob@uni.example\n"));
        signIns.anybody().ok("POST /v1/users:requestPasswordReset", "{'student_id':'S7'}");
        Awaitility.await().atMost(Duration.ofSeconds(30)).until(() -> !node.testNode.ownerMails.isEmpty());
        assertThat(redeem("S7", node.testNode.ownerMails.remove("ann@uni.example")))
                .isEqualTo("OK");
        redeem("S8", SignInClient.code(staff, "S8"));

        node.testNode.clock.advance(PasswordMails.LANGUAGE_WAIT_MAX);

        Awaitility.await()
                .atMost(Duration.ofSeconds(30))
                .until(() -> node.testNode.ownerMails.containsKey("bob@uni.example"));
        assertThat(node.testNode.ownerMails).containsOnly(Map.entry("bob@uni.example", "password-set"));
    }

    @Test
    void waitingEmailAboutAFirstPasswordIsSentOnceWhenTheNodeStops() {
        administrator.ok(
                "POST /v1/users:import", SignInClient.imported("student_id,name,email\nS8,New,new@uni.example\n"));
        redeem("S8", SignInClient.code(staff, "S8"));
        assertThat(node.testNode.ownerMails).isEmpty();

        node.access.accounts().sendPendingMails();
        assertThat(node.testNode.ownerMails.remove("new@uni.example")).isEqualTo("password-set");
        node.access.accounts().sendPendingMails();
        assertThat(node.testNode.ownerMails).isEmpty();
    }

    @Test
    void emailAboutAPasswordFromStaffCannotBeTurnedOff() {
        administrator.ok("PATCH /v1/users/1", "{'messages':'account:none'}");
        User alice = node.testNode.gateway.read(
                Call.bySystem("", Duration.ofMinutes(1)),
                state -> state.user(new UserId(1)).orElseThrow());

        assertThat(MessagePreferences.channelsFor(alice, PersonalNotice.Kind.BLOCKED, MessageDefaults.BUILT_IN))
                .isEmpty();
        assertThat(MessagePreferences.channelsFor(alice, PersonalNotice.Kind.PASSWORD_SET, MessageDefaults.BUILT_IN))
                .contains(MessageChannel.MAIL);
    }

    @Test
    void importedStudentGetsAFirstPasswordByEmailAddress() {
        staff.ok("POST /v1/users:import", SignInClient.imported("student_id,name,email\nS9,New,s9@uni.example\n"));

        signIns.anybody().ok("POST /v1/users:requestPasswordReset", "{'student_id':'S9@uni.example'}");

        assertThat(redeem("s9@uni.example", node.testNode.ownerMails.get("s9@uni.example")))
                .isEqualTo("OK");
        assertThat(signIns.outcome("S9", "")).isEqualTo("OK");
    }

    @Test
    void personalDataIsNotStoredByBrowsers() {
        assertThat(administrator.send("GET /v1/users/me", "").headers().firstValue("Cache-Control"))
                .contains("no-store");
        assertThat(administrator.send("GET /v1/branches", "").headers().firstValue("Cache-Control"))
                .contains("private, no-cache");
    }
}
