package dlsms.feature.settings;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dlsms.http.JsonCalls;
import dlsms.http.SingleNodeTestBase;
import java.util.List;
import org.junit.jupiter.api.Test;

class RevisionsOverHttpTest extends SingleNodeTestBase {

    private static final String AREAS = "/v1/branches/Main%20Library/areas";

    /** @param fields has a placeholder for a digit, so that each write differs from the others */
    private record Setting(String read, String write, String fields) {

        String body(int digit, String revision) {
            return "{" + fields.formatted(digit) + ",'expected_revision':'" + revision + "'}";
        }
    }

    private static final Setting RULES =
            new Setting("/v1/bookingRules", "POST /v1/bookingRules:set", "'branch':'Main Library','minutes_max':%d0");

    private static final List<Setting> SETTINGS = List.of(
            RULES,
            new Setting(
                    "/v1/openingHours",
                    "POST /v1/openingHours:set",
                    "'week':[{'days':['MONDAY'],'opens':'0%d:00','closes':'20:00'}]"),
            new Setting(
                    "/v1/openingHours",
                    "POST /v1/openingHours:setSpecialDays",
                    "'special_days':[{'date':'2031-01-01','reason':'%d'}]"),
            new Setting(
                    AREAS,
                    "PATCH " + AREAS + "/Group%20Study%20Zone",
                    "'plan':{'shapes':[{'kind':'WALL','width':%d,'height':9}]}"),
            new Setting("/v1/texts/de", "PATCH /v1/texts/de", "'texts':{'email:paragraph':'%d'}"),
            new Setting("/v1/library", "PATCH /v1/library", "'name':'%d'"),
            new Setting("/v1/terms", "POST /v1/terms:set", "'text':'%d'"),
            new Setting("/v1/messageDefaults", "POST /v1/messageDefaults:set", "'early_reminder_hours':%d"),
            new Setting("/v1/seatFeatures", "POST /v1/seatFeatures/own_dock", "'name':'%d'"));

    @Test
    void secondWriteOfARevisionIsRefusedButOneWithoutARevisionWins() {
        JsonCalls staff = JsonCalls.account(node, "a", "{'staff_of':{'role':'ADMINISTRATOR'}}");
        for (Setting setting : SETTINGS) {
            String seen = revision(staff, setting);
            staff.ok(setting.write(), setting.body(1, seen));
            String changed = revision(staff, setting);

            assertThat(staff.outcome(setting.write(), setting.body(2, seen)))
                    .as(setting.write())
                    .isEqualTo("SETTINGS_CHANGED");
            assertThat(revision(staff, setting)).isEqualTo(changed);
            staff.ok(setting.write(), setting.body(3, changed));
            staff.ok(setting.write(), setting.body(4, ""));
        }
        assertThat(staff.outcome("DELETE /v1/texts/de?expected_revision=0000000000000000", ""))
                .isEqualTo("SETTINGS_CHANGED");
        assertThat(staff.outcome(RULES.write(), RULES.body(1, "yesterday"))).isEqualTo("BAD_VALUE");
    }

    @Test
    void revisionGivesNoRightsInAnotherBranch() {
        JsonCalls manager = JsonCalls.account(node, "m", "{'staff_of':{'branches':['Science Library']}}");
        String body = RULES.body(1, revision(manager, RULES));
        assertThat(manager.outcome(RULES.write(), body)).isEqualTo("NOT_ALLOWED");
        manager.ok(RULES.write(), body.replace("Main", "Science"));
    }

    private static String revision(JsonCalls staff, Setting setting) {
        JsonObject response = staff.get(setting.read());
        JsonObject holder = response.has("areas")
                ? response.getAsJsonArray("areas").asList().stream()
                        .map(each -> each.getAsJsonObject())
                        .filter(area -> area.get("id").getAsString().equals("Group Study Zone"))
                        .findFirst()
                        .orElseThrow()
                : response;
        return holder.get("revision").getAsString();
    }
}
