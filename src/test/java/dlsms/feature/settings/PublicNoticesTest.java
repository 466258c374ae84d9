package dlsms.feature.settings;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dlsms.core.model.value.TextRule;
import dlsms.http.JsonCalls;
import dlsms.http.SingleNodeTestBase;
import dlsms.http.WebNode;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PublicNoticesTest extends SingleNodeTestBase {

    private static final String SET = "POST /v1/publicNotices:set";
    private static final String MAIN = "Main Library";

    private JsonCalls staff;
    private Instant end;

    @BeforeEach
    void setUp() {
        staff = JsonCalls.staff(node);
        end = node.testNode.clock.now().plusSeconds(600);
    }

    @Test
    void noticeIsInEveryAnswerUntilItsEndEvenIfTheAnswerIsCached() {
        var student = JsonCalls.student(node, "ann");
        student.get("/v1/users/me/overview");
        staff.ok(SET, notice("main library", " <b>No lift</b> "));
        staff.ok(SET, notice("", "Fire drill"));
        List<String> both = List.of(": Fire drill", MAIN + ": <b>No lift</b>");

        assertThat(withoutSignIn("/v1/publicNotices")).isEqualTo(both);
        assertThat(withoutSignIn("/v1/roomTimes")).isEqualTo(both);
        node.testNode.clock.stopAt(end.minusSeconds(1));
        assertThat(notices(student.get("/v1/users/me/overview?own_only=true"))).isEqualTo(both);
        withoutSignIn("/v1/roomTimes");

        node.testNode.clock.stopAt(end.plusSeconds(1));
        assertThat(notices(student.get("/v1/users/me/overview"))).isEmpty();
        assertThat(withoutSignIn("/v1/publicNotices")).isEmpty();
        assertThat(withoutSignIn("/v1/roomTimes")).isEmpty();
    }

    @Test
    void onlyItsOwnMethodReplacesOrRemovesANotice() {
        staff.ok(SET, notice("", "Fire drill"));
        staff.ok(SET, notice(MAIN, "No lift"));
        staff.ok(SET, notice(MAIN, "No stairs"));
        staff.ok("PATCH /v1/library", "{'name':'Lakeside','contact':'','colour':'','logo':'','default_language':''}");
        staff.ok("PATCH /v1/branches/" + MAIN, "{'name':'','contact':'','public_room_times':false}");
        assertThat(withoutSignIn("/v1/publicNotices")).containsExactly(": Fire drill", MAIN + ": No stairs");

        assertThat(staff.ok(SET, "{'text':' '}").has("end_time")).isFalse();
        assertThat(withoutSignIn("/v1/publicNotices")).containsExactly(MAIN + ": No stairs");
    }

    @Test
    void badNoticeIsRefusedWithItsFault() {
        String longest = "📚".repeat(TextRule.PUBLIC_NOTICE.maxLength());
        assertThat(staff.send(SET, notice(MAIN, longest + "!")).body()).contains("text is longer than 200 characters");
        assertThat(staff.send(SET, notice(MAIN, "a\\nb")).body()).contains("text must not contain control");
        assertThat(staff.send(SET, "{'text':'No lift'}").body()).contains("end_time is missing");
        assertThat(staff.send(SET, "{'text':'No lift','end_time':'2020-01-01T00:00:00Z'}")
                        .body())
                .contains("end_time must be in the future");
        assertThat(staff.outcome(SET, notice("Nowhere", "No lift"))).isEqualTo("BRANCH_UNKNOWN");
        assertThat(withoutSignIn("/v1/publicNotices")).isEmpty();

        assertThat(staff.ok(SET, notice(MAIN, longest)).get("text").getAsString())
                .isEqualTo(longest);
    }

    @Test
    void managerSetsOnlyTheNoticeOfTheirBranch() {
        var manager = JsonCalls.account(node, "max", "{'staff_of':{'role':'MANAGER','branches':['Main Library']}}");

        manager.ok(SET, notice(MAIN, "No lift"));
        assertThat(manager.outcome(SET, notice("Science Library", "No lift"))).isEqualTo("NOT_ALLOWED");
        assertThat(manager.outcome(SET, notice("", "No lift"))).isEqualTo("NOT_ALLOWED");
        assertThat(JsonCalls.student(node, "ann").outcome(SET, notice(MAIN, "")))
                .isEqualTo("NOT_ALLOWED");
    }

    private String notice(String branch, String text) {
        return "{'branch':'%s','text':'%s','end_time':'%s'}".formatted(branch, text, end);
    }

    private List<String> withoutSignIn(String path) {
        return notices(WebNode.json(node.send(node.request(path))));
    }

    private static List<String> notices(JsonObject answer) {
        return answer.getAsJsonArray("public_notices").asList().stream()
                .map(each -> each.getAsJsonObject())
                .map(each -> each.get("branch").getAsString() + ": "
                        + each.get("text").getAsString())
                .toList();
    }
}
