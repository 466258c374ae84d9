package dlsms.feature.account;

import static dlsms.feature.account.SignInClient.state;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dlsms.http.JsonCalls;
import dlsms.http.SingleNodeTestBase;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks that somebody who registers another person's ID doesn't get that person's imported data. */
class SelfRegistrationTest extends SingleNodeTestBase {

    private static final String WITH_EMAIL = "student_id,name,email,card\nU1,Mira Holt,mira@uni.example,4041\n";
    private static final String WITHOUT_EMAIL = "student_id,name,card\nU1,Mira Holt,4041\n";

    private SignInClient signIns;
    private JsonCalls registrant;

    @BeforeEach
    void register() {
        signIns = new SignInClient(node);
        registrant = signIns.of(
                signIns.anybody().ok("POST /v1/users:register", SignInClient.withPassword("U1", ",'name':'x'")));
    }

    private JsonObject importPeople(String table) {
        return signIns.staff().ok("POST /v1/users:import", SignInClient.imported(table));
    }

    private void confirmEmail(String email) {
        registrant.ok("POST /v1/users/me:sendEmailCode", "{'email':'%s'}".formatted(email));
        registrant.ok(
                "POST /v1/users/me:confirmEmail",
                "{'email':'%s','code':'%s','password':'%s'}"
                        .formatted(email, node.testNode.emailCodes.get(email), SignInClient.PASSWORD));
    }

    private static int endedPasswords(JsonObject report) {
        return report.get("ended_password_count").getAsInt();
    }

    @Test
    void firstImportReplacesThePasswordWithACode() {
        JsonObject preview = signIns.staff()
                .ok("POST /v1/users:import", SignInClient.imported(WITH_EMAIL).replace("}", ",'validate_only':true}"));
        assertThat(endedPasswords(preview)).isOne();
        assertThat(state(registrant)).isEqualTo("OK");

        JsonObject account =
                importPeople(WITH_EMAIL).getAsJsonArray("new_accounts").get(0).getAsJsonObject();

        assertThat(state(registrant)).isEqualTo("TOKEN_EXPIRED");
        assertThat(signIns.outcome("U1", "")).isEqualTo("CREDENTIALS_WRONG");
        String redemption = SignInClient.redemption("U1", account.get("code").getAsString());
        JsonCalls owner = signIns.of(signIns.anybody().ok("POST /v1/sessions:redeem", redemption));
        assertThat(importPeople(WITH_EMAIL).get("changed").getAsInt()).isZero();
        assertThat(owner.get("/v1/users/me").get("name").getAsString()).isEqualTo("Mira Holt");
    }

    @Test
    void registrantWhoConfirmedTheImportedAddressKeepsTheAccount() {
        confirmEmail("mira@uni.example");

        assertThat(endedPasswords(importPeople(WITH_EMAIL))).isZero();
        assertThat(endedPasswords(importPeople(WITH_EMAIL.replace("mira@", "holt@"))))
                .isZero();
        assertThat(state(registrant)).isEqualTo("OK");
    }

    @Test
    void addressThatStaffEnteredIsNotConfirmed() {
        confirmEmail("stranger@mail.example");
        signIns.staff().ok("PATCH /v1/users/student:U1", "{'email':'mira@uni.example'}");

        assertThat(endedPasswords(importPeople(WITH_EMAIL))).isOne();
    }

    @Test
    void strangerKeepsTheAccountNeitherByANewPasswordNorByEmail() {
        confirmEmail("stranger@mail.example");
        signIns.anybody().ok("POST /v1/users:requestPasswordReset", "{'student_id':'U1'}");
        String code = node.testNode.ownerMails.get("stranger@mail.example");
        signIns.anybody().ok("POST /v1/sessions:redeem", SignInClient.redemption("U1", code));

        assertThat(endedPasswords(importPeople(WITHOUT_EMAIL))).isOne();
        assertThat(signIns.staff().get("/v1/users/student:U1").get("email").getAsString())
                .isEmpty();
    }

    @Test
    void codeFromStaffShowsWhoTheOwnerIs() {
        signIns.anybody()
                .ok(
                        "POST /v1/sessions:redeem",
                        SignInClient.redemption("U1", SignInClient.code(signIns.staff(), "U1")));

        assertThat(endedPasswords(importPeople(WITHOUT_EMAIL))).isZero();
        assertThat(signIns.outcome("U1", "")).isEqualTo("OK");
    }
}
