package dlsms.feature.account;

import static dlsms.feature.account.SignInClient.PASSWORD;
import static dlsms.feature.account.SignInClient.state;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks who gets into a node that has no options. The sample users have the weak password "password123". */
class StaffSignInTest {

    private static final String ALICE = "S2021001";
    private static final String DESK = "{'staff_of':{'role':'DESK','all_branches':true}}";

    private WebNode node;
    private SignInClient signIns;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        node = WebNode.of(folder, 0, SignInConfigs.DEFAULT);
        signIns = new SignInClient(node);
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private static String weakSignIn(String more) {
        return "{'student_id':'%s','password':'password123'%s}".formatted(ALICE, more);
    }

    private String outcomeOfWeakSignIn(String more) {
        return signIns.anybody().outcome("POST /v1/sessions", weakSignIn(more));
    }

    private void change(String id, String change) {
        signIns.staff().ok("PATCH /v1/users/student:" + id, change);
    }

    @ParameterizedTest
    @ValueSource(strings = {"S2029999", "SCREEN-ABCDE12345"})
    void nobodyCanRegister(String id) {
        assertThat(signIns.anybody().outcome("POST /v1/users:register", SignInClient.withPassword(id, ",'name':'X'")))
                .isEqualTo("REGISTRATION_OFF");
    }

    @Test
    void onlyStaffAreRefusedAWeakNewPassword() {
        String weak = "{'password':'password123'}";
        change(ALICE, DESK);

        assertThat(signIns.staff().outcome("POST /v1/users", "{'student_id':'L1','name':'L','password':'password123'}"))
                .isEqualTo("PASSWORD_TOO_WEAK");
        assertThat(signIns.staff().outcome("POST /v1/users/1:setPassword", weak))
                .isEqualTo("PASSWORD_TOO_WEAK");
        assertThat(signIns.anybody()
                        .outcome(
                                "POST /v1/sessions:redeem",
                                weakSignIn(",'code':'" + SignInClient.code(signIns.staff(), ALICE) + "'")))
                .isEqualTo("PASSWORD_TOO_WEAK");
        assertThat(signIns.staff().outcome("POST /v1/users/2:setPassword", weak))
                .isEqualTo("OK");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "{'role':'STAFF'} | SECOND_FACTOR_MISSING",
                "{'role':'OPERATOR'} | SECOND_FACTOR_MISSING",
                "{'staff_of':{'role':'ADMINISTRATOR'}} | SECOND_FACTOR_MISSING",
                "{'staff_of':{'role':'MANAGER','all_branches':true}} | SECOND_FACTOR_MISSING",
                "{'staff_of':{'role':'MANAGER','branches':['Main Library']}} | OK",
                "{'staff_of':{'role':'DESK','all_branches':true}} | OK",
                "{'staff_of':{'role':'ANALYST','all_branches':true}} | OK"
            })
    void rolesThatReachAllAccountsOrTheClusterNeedASecondFactor(String role, String outcome) {
        signIns.add("L1", role);
        change(ALICE, role);

        assertThat(signIns.outcome("L1", "")).isEqualTo(outcome);
        assertThat(outcomeOfWeakSignIn("")).isEqualTo("PASSWORD_MUST_CHANGE");
    }

    @Test
    void staffWithAWeakPasswordReplaceItAndAddAnAppInOneSignIn() {
        change(ALICE, "{'role':'STAFF'}");
        String newPassword = ",'new_password':'" + PASSWORD + "'";
        assertThat(outcomeOfWeakSignIn(",'new_password':'password1234'")).isEqualTo("PASSWORD_TOO_WEAK");
        assertThat(outcomeOfWeakSignIn(newPassword)).isEqualTo("SECOND_FACTOR_MISSING");

        JsonObject setup = signIns.anybody().ok("POST /v1/sessions:beginSecondFactor", weakSignIn(""));
        String secret = setup.get("secret").getAsString();
        String app = ",'second_factor_setup_id':'" + setup.get("setup_id").getAsString() + "'" + nextCode(secret);
        assertThat(outcomeOfWeakSignIn(app)).isEqualTo("PASSWORD_MUST_CHANGE");
        JsonCalls session = signIns.of(signIns.anybody().ok("POST /v1/sessions", weakSignIn(newPassword + app)));

        assertThat(session.outcome("GET /v1/node", "")).isEqualTo("OK");
        assertThat(outcomeOfWeakSignIn(nextCode(secret))).isEqualTo("CREDENTIALS_WRONG");
        assertThat(signIns.outcome(ALICE, ",'new_password':'another kettle for otters'"))
                .isEqualTo("SECOND_FACTOR_NEEDED");
        assertThat(signIns.outcome(ALICE, nextCode(secret))).isEqualTo("OK");
    }

    private String nextCode(String secret) {
        return ",'second_factor_code':'" + signIns.nextAppCode(secret) + "'";
    }

    @Test
    void promotionEndsOnlyTheSessionsThatProvedTooLittle() {
        JsonCalls asStudent = signIns.of(signIns.anybody().ok("POST /v1/sessions", weakSignIn("")));
        signIns.add("L1", DESK);
        JsonCalls atDesk = signIns.session("L1", "");

        change(ALICE, DESK);
        change("L1", "{'staff_of':{'role':'MANAGER','branches':['Main Library']}}");
        assertThat(state(asStudent)).isEqualTo("TOKEN_EXPIRED");
        assertThat(state(atDesk)).isEqualTo("OK");

        change("L1", "{'role':'STAFF'}");
        assertThat(atDesk.outcome("GET /v1/node", "")).isEqualTo("TOKEN_EXPIRED");
    }
}
