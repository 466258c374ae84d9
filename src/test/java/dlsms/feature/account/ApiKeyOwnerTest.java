package dlsms.feature.account;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.http.JsonCalls;
import dlsms.http.SingleNodeTestBase;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that an API key has no more rights than the person who created or adopted it. */
class ApiKeyOwnerTest extends SingleNodeTestBase {

    private static final String ADOPT = "POST /v1/users/student:api:portal:adoptKeys";

    private SignInClient signIns;
    private JsonCalls staff;
    private JsonCalls key;

    @BeforeEach
    void createKey() {
        signIns = new SignInClient(node);
        staff = signIns.staff();
        signIns.add("leaver", "{'role':'STAFF'}");
        key = createKeyAs("leaver");
    }

    private JsonCalls createKeyAs(String id) {
        return signIns.of(signIns.session(id, "").ok("POST /v1/apiKeys", "{'name':'portal','role':'STAFF'}"));
    }

    private String reserveForAlice() {
        Instant start = node.testNode.clock.now().plus(Duration.ofHours(1));
        return key.outcome(
                "POST /v1/reservations",
                "{'seat_id':1,'user':'1','start_time':'%s','end_time':'%s'}"
                        .formatted(start, start.plusSeconds(3_600)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "{'role':'STUDENT'} | NOT_ALLOWED",
                "{'blocked':true} | NOT_ALLOWED",
                "{'role':'STUDENT','staff_of':{'branches':['Science Library']}} | NOT_ALLOWED",
                "{'role':'STUDENT','staff_of':{'role':'DESK','all_branches':true}} | OK"
            })
    void keyLosesTheRightsThatItsCreatorLoses(String change, String outcomeAtDesk) {
        staff.ok("PATCH /v1/users/student:leaver", change);

        assertThat(key.outcome("GET /v1/node", "")).isEqualTo("NOT_ALLOWED");
        assertThat(key.outcome("POST /v1/users/1:createCode", "{}")).isEqualTo("NOT_ALLOWED");
        assertThat(key.outcome("PATCH /v1/seats/1", "{'label':'A1'}")).isEqualTo("NOT_ALLOWED");
        assertThat(key.outcome(ADOPT, "{}")).isEqualTo("NOT_ALLOWED");
        assertThat(reserveForAlice()).isEqualTo(outcomeAtDesk);
        assertThat(key.outcome("GET /v1/branches", "")).isEqualTo("OK");
    }

    @Test
    void keyOfADisplayCanOnlyRead() {
        JsonCalls display = signIns.of(staff.ok("POST /v1/apiKeys", "{'name':'display:Entrance'}"));

        assertThat(display.outcome("GET /v1/branches", "")).isEqualTo("OK");
        assertThat(display.outcome("POST /v1/waitlist", "{'branch':'Main Library'}"))
                .isEqualTo("NOT_ALLOWED");
    }

    @Test
    void keyOfAnErasedCreatorHasNoRights() {
        staff.ok("POST /v1/users/student:leaver:erase", "{}");

        assertThat(reserveForAlice()).isEqualTo("NOT_ALLOWED");
    }

    @Test
    void adoptedKeyDependsOnItsNewOwner() {
        signIns.add("successor", "{'role':'STAFF'}");
        signIns.session("successor", "").ok(ADOPT, "{}");
        node.testNode.clock.advance(Duration.ofMinutes(1));
        JsonCalls laterKey = createKeyAs("leaver");

        staff.ok("PATCH /v1/users/student:leaver", "{'role':'STUDENT'}");
        assertThat(key.outcome("GET /v1/node", "")).isEqualTo("OK");
        assertThat(laterKey.outcome("GET /v1/node", "")).isEqualTo("NOT_ALLOWED");
        assertThat(staff.get("/v1/users?key_issuer=student:successor").toString())
                .contains("api:portal");

        staff.ok("PATCH /v1/users/student:successor", "{'role':'STUDENT'}");
        assertThat(key.outcome("GET /v1/node", "")).isEqualTo("NOT_ALLOWED");
    }

    @Test
    void administratorAdoptsOnlyTheKeysOfProgramsThatTheyMayChange() {
        signIns.add("admin", "{'staff_of':{'role':'ADMINISTRATOR'}}");
        JsonCalls administrator = signIns.session("admin", "");
        staff.ok("POST /v1/apiKeys", "{'name':'office','staff_of':{'role':'ADMINISTRATOR'}}");

        assertThat(administrator.outcome(ADOPT, "{}")).isEqualTo("NOT_ALLOWED");
        assertThat(administrator.outcome("POST /v1/users/1:adoptKeys", "{}")).isEqualTo("ACCOUNT_KIND_FIXED");
        assertThat(administrator.outcome("POST /v1/users/student:api:office:adoptKeys", "{}"))
                .isEqualTo("OK");
    }

    @Test
    void furtherKeyChangesOnlyTheRightsThatItNames() {
        staff.ok("POST /v1/apiKeys", "{'name':'portal'}");
        assertThat(key.outcome("GET /v1/node", "")).isEqualTo("OK");

        staff.ok("POST /v1/apiKeys", "{'name':'portal','staff_of':{'role':'DESK','all_branches':true}}");
        assertThat(key.outcome("GET /v1/node", "")).isEqualTo("NOT_ALLOWED");
        assertThat(reserveForAlice()).isEqualTo("OK");
    }
}
