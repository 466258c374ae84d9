package dlsms.feature.messages;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import dlsms.http.JsonCalls;
import dlsms.http.SingleNodeTestBase;
import java.util.List;
import org.junit.jupiter.api.Test;

class MessageExamplesTest extends SingleNodeTestBase {

    @Test
    void examplesFollowTheLibrarysRulesAndTextsAndChangeNothing() {
        JsonCalls staff = JsonCalls.staff(node);
        staff.ok("POST /v1/bookingRules:set", "{'check_in_late_minutes':25,'no_shows_max':2}");
        staff.ok("PATCH /v1/texts/en", "{'texts':{'email:paragraph':'Ask at the desk.'}}");

        List<JsonElement> examples = examples(staff, "en");

        assertThat(examples)
                .extracting(each -> each.getAsJsonObject().get("topic").getAsString())
                .containsExactly("RESERVATIONS", "REMINDERS", "OFFERS", "CHANGES", "ACCOUNT");
        assertThat(examples.getFirst().toString()).contains("14:25", "no-show", "Ask at the desk.");
        assertThat(examples(staff, "de").toString()).contains("Platz");
        assertThat(staff.get("/v1/seats/1").getAsJsonArray("taken")).isEmpty();
    }

    private static List<JsonElement> examples(JsonCalls staff, String language) {
        return staff.get("/v1/branches/Main%20Library/messageExamples?language=" + language)
                .getAsJsonArray("examples")
                .asList();
    }
}
