package dlsms.feature.account;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.User;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.value.ExternalIdentity;
import dlsms.core.model.value.Role;
import dlsms.http.JsonCalls;
import dlsms.http.SingleNodeTestBase;
import dlsms.http.WebNode;
import dlsms.integration.auth.PasswordSignInScope;
import dlsms.integration.auth.ResetCodes;
import dlsms.service.Call;
import dlsms.tier.Tier;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tier.All
class PasswordResetTest extends SingleNodeTestBase {

    private static final String ID = "S2021001";
    private static final String EMAIL = "alice@uni.example";

    private JsonCalls staff;

    @BeforeEach
    void giveAliceAnAddress() {
        staff = JsonCalls.staff(node);
        setEmail(ID, EMAIL);
    }

    private void setEmail(String id, String email) {
        staff.ok("PATCH /v1/users/student:" + id, "{'email':'" + email + "'}");
    }

    private String anonymous(String path, String body) {
        return new JsonCalls(node, "none").outcome("POST /v1/" + path, body);
    }

    private String request(String id) {
        return anonymous("users:requestPasswordReset", "{'student_id':'" + id + "'}");
    }

    private String newCode() {
        assertThat(request(ID)).isEqualTo("OK");
        return Objects.requireNonNull(node.testNode.ownerMails.remove(EMAIL));
    }

    private String redeem(String id, String code) {
        return anonymous(
                "sessions:redeem", "{'student_id':'%s','code':'%s','password':'new password'}".formatted(id, code));
    }

    private String signIn(String password) {
        return anonymous("sessions", "{'student_id':'%s','password':'%s'}".formatted(ID, password));
    }

    @Test
    void codeWorksOnceAndOnlyItsUseEndsSessionsAndTheOldPassword() {
        var session = new JsonCalls(node, node.token(WebNode.ALICE, Role.STUDENT));
        String code = newCode();
        node.testNode.clock.advance(ResetCodes.LIFETIME.minusMinutes(1));
        assertThat(signIn("password123")).isEqualTo("OK");
        session.get("/v1/users/me");

        setEmail("S2021002", EMAIL);
        assertThat(redeem("S2021002", code)).isEqualTo("CREDENTIALS_WRONG");
        assertThat(redeem(ID, code.toLowerCase(Locale.ROOT))).isEqualTo("OK");
        assertThat(redeem(ID, code)).isEqualTo("CREDENTIALS_WRONG");
        assertThat(signIn("password123")).isEqualTo("CREDENTIALS_WRONG");
        assertThat(session.outcome("GET /v1/users/me", "")).isEqualTo("TOKEN_EXPIRED");
    }

    @Test
    void codeEndsWithTimeASignOutOrANewAddress() {
        for (Runnable end : List.<Runnable>of(
                () -> node.testNode.clock.advance(Duration.ofMinutes(35)),
                () -> staff.ok("POST /v1/users/1:signOut", "{}"),
                () -> setEmail(ID, "other@uni.example"))) {
            String code = newCode();
            end.run();
            assertThat(redeem(ID, code)).isEqualTo("CREDENTIALS_WRONG");
        }
    }

    @Test
    void resetEndsTheLockout() {
        assertThat(Stream.generate(() -> signIn("guess")).limit(20).anyMatch("BUSY"::equals))
                .isTrue();
        assertThat(redeem(ID, newCode())).isEqualTo("OK");
        assertThat(signIn("new password")).isEqualTo("OK");
    }

    @Test
    void responsesAndLimitsDoNotRevealAccounts() {
        for (String id : List.of(ID, "S2021002", "nobody")) {
            assertThat(Stream.generate(() -> request(id)).limit(4)).containsExactly("OK", "OK", "OK", "BUSY");
        }
        assertThat(node.testNode.ownerMails).containsOnlyKeys(EMAIL);
        assertThat(request("x".repeat(65))).isEqualTo("BAD_TEXT");
        assertThat(IntStream.range(0, 30).mapToObj(each -> request("id" + each)))
                .contains("BUSY");
    }

    @Test
    void universityAccountsProgramsAndBouncedAddressesGetNoCode() {
        JsonCalls.student(node, "linked");
        for (String id : List.of("linked", "university")) {
            var link = new LibraryCommand.LinkPerson(
                    new ExternalIdentity("https://id.example", id), id, id, UserChange.NONE, "hash");
            node.testNode.gateway.change(Call.bySystem("", Duration.ofMinutes(1)), link, User.class);
        }
        JsonCalls.student(node, "api:app");
        node.bounce(WebNode.ALICE, EMAIL);
        for (String id : List.of("linked", "university", "api:app", ID)) {
            setEmail(id, EMAIL);
            assertThat(request(id)).isEqualTo("OK");
        }
        assertThat(node.testNode.ownerMails).isEmpty();
    }

    @Test
    void studentsGetNoCodeIfTheyMayNotUsePasswords(@TempDir Path folder) throws IOException {
        for (PasswordSignInScope use : List.of(PasswordSignInScope.STAFF, PasswordSignInScope.NOBODY)) {
            node.close();
            node = WebNode.of(
                    folder.resolve(use.name()), 0, SignInConfigs.trial(Optional.empty(), Optional.empty(), use));
            giveAliceAnAddress();
            assertThat(request(ID)).isNotEqualTo("OK");
            assertThat(node.testNode.ownerMails).isEmpty();
        }
    }

    @Test
    void onlyRolesThatMaySetAPasswordMayChangeTheAddress() {
        List<JsonCalls> accounts = List.of(
                JsonCalls.student(node, "student"),
                JsonCalls.account(node, "desk", "{'staff_of':{'all_branches':true,'role':'DESK'}}"),
                JsonCalls.account(node, "manager", "{'staff_of':{'all_branches':true,'role':'MANAGER'}}"),
                JsonCalls.account(node, "administrator", "{'staff_of':{'role':'ADMINISTRATOR'}}"),
                JsonCalls.account(node, "operator", "{'role':'OPERATOR'}"),
                JsonCalls.account(node, "full", "{'role':'STAFF'}"));
        for (JsonCalls target : accounts) {
            String path = "/v1/users/" + target.id();
            for (JsonCalls actor : accounts) {
                assertThat(actor.outcome("PATCH " + path, "{'email':'new@uni.example'}"))
                        .isEqualTo(actor.outcome("POST " + path + ":createCode", "{}"));
            }
        }
    }

    @Test
    void oldAddressIsWarnedWhenTheUserReplacesIt() {
        assertThat(confirm("new@uni.example", "")).isEqualTo("OK");
        assertThat(node.testNode.ownerMails).containsExactly(Map.entry(EMAIL, "address-changed"));
    }

    @Test
    void addressThatTheUserSetsGetsCodesOnlyIfTheyKnewThePassword() {
        String other = "new@uni.example";
        assertThat(confirm(other, "guess")).isEqualTo("CREDENTIALS_WRONG");
        assertThat(confirm(other, "")).isEqualTo("OK");
        assertThat(confirm(other, "")).isEqualTo("OK");
        assertThat(request(ID)).isEqualTo("OK");
        assertThat(node.testNode.ownerMails).doesNotContainKey(other);

        assertThat(confirm(other, "password123")).isEqualTo("OK");
        assertThat(request(ID)).isEqualTo("OK");
        assertThat(redeem(ID, node.testNode.ownerMails.get(other))).isEqualTo("OK");
    }

    @Test
    void addressThatStaffRestoreGetsCodesAgain() {
        assertThat(confirm("new@uni.example", "")).isEqualTo("OK");
        setEmail(ID, EMAIL);
        assertThat(redeem(ID, newCode())).isEqualTo("OK");
    }

    @Test
    void promotionEndsResetsByEmail() {
        String code = newCode();
        staff.ok("PATCH /v1/users/1", "{'staff_of':{'all_branches':true,'role':'DESK'}}");
        assertThat(redeem(ID, code)).isEqualTo("CREDENTIALS_WRONG");
        assertThat(request(ID)).isEqualTo("OK");
        assertThat(node.testNode.ownerMails).isEmpty();
    }

    private String confirm(String email, String password) {
        var alice = new JsonCalls(node, node.token(WebNode.ALICE, Role.STUDENT));
        alice.ok("POST /v1/users/me:sendEmailCode", "{'email':'" + email + "'}");
        return alice.outcome(
                "POST /v1/users/me:confirmEmail",
                "{'email':'%s','code':'%s','password':'%s'}"
                        .formatted(email, node.testNode.emailCodes.get(email), password));
    }
}
