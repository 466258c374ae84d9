package dlsms.feature.presence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import dlsms.service.DeviceActivity;
import dlsms.service.TestNode;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the list of devices over HTTP. */
class DeviceListTest {

    private static final String QUIET_ZONE = "'kind':'SCREEN','area':'Quiet Zone'";

    private WebNode node;
    private JsonCalls staff;
    private JsonCalls anybody;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        use(WebNode.withSampleData(folder));
    }

    private void use(WebNode started) {
        node = started;
        staff = JsonCalls.staff(node);
        anybody = new JsonCalls(node, "none");
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void everyKindIsListedAndSeenOnceItUsesItsKey() {
        String screen = createKey("Hall", QUIET_ZONE);
        String gate = createKey("North", "'kind':'GATE'");
        String door = createKey("Lock", "'kind':'DOOR','seat_id':36");
        String calendar = createKey("Outlook", "'kind':'CALENDAR','seat_id':36");
        String display = staff.ok("POST /v1/apiKeys", "{'name':'display:Foyer','role':'STUDENT'}")
                .get("token")
                .getAsString();
        staff.ok("POST /v1/apiKeys", "{'name':'Campus app'}");
        assertThat(devices())
                .noneMatch(each -> each.has("seen_time"))
                .map(each -> text(each, "name") + " " + text(each, "kind"))
                .containsExactly("Hall SCREEN", "North GATE", "Lock DOOR", "Outlook CALENDAR", "Foyer DISPLAY");

        showCode(screen);
        anybody.ok(
                "POST /v1/passages",
                "{'key':'%s','card':'1','direction':'IN','time':'%s'}".formatted(gate, node.testNode.clock.now()));
        anybody.ok("POST /v1/door:open", "{'key':'%s','card':'1'}".formatted(door));
        anybody.send("GET /v1/roomCalendars/" + calendar + ".ics", "");
        new JsonCalls(node, display).get("/v1/branches");

        await().until(() -> devices().stream().allMatch(each -> each.has("seen_time")));
        assertThat(devices())
                .map(each -> text(each, "area"))
                .containsExactly("Quiet Zone", "", "Quiet Zone", "Quiet Zone", "");
        assertThat(JsonCalls.student(node, "S9").outcome("GET /v1/devices", "")).isEqualTo("NOT_ALLOWED");
    }

    @Test
    void timeAdvancesWithUseAndAnExpiredDeviceIsNotListed() {
        String screen = createKey("Hall", QUIET_ZONE + ",'days':1");
        showCode(screen);
        await().until(() -> devices().getFirst().has("seen_time"));

        node.testNode.clock.advance(DeviceActivity.REPORT_INTERVAL);
        Instant later = node.testNode.clock.now().minusSeconds(1);
        showCode(screen);
        await().until(() ->
                Instant.parse(text(devices().getFirst(), "seen_time")).isAfter(later));

        node.testNode.clock.advance(Duration.ofDays(1));
        staff = JsonCalls.staff(node); // the old token has expired too
        assertThat(devices()).isEmpty();
    }

    @Test
    void screenIsTheLastOneUnlessWorkingScreensCoverAllItsAreas() {
        String left = createKey("Left", QUIET_ZONE);
        showCode(left);
        showCode(createKey("Right", QUIET_ZONE));
        showCode(createKey("Entrance", "'kind':'SCREEN'"));
        await().until(() -> devices().stream().allMatch(each -> each.has("seen_time")));
        assertThat(lastScreens()).containsExactly("Entrance");

        staff.ok("POST /v1/users/" + devices().getLast().get("user_id") + ":signOut", "{}");
        assertThat(devices()).hasSize(2);
        assertThat(lastScreens()).isEmpty();

        node.testNode.clock.advance(Duration.ofMinutes(5));
        showCode(left);
        await().untilAsserted(() -> assertThat(lastScreens()).containsExactly("Left"));
    }

    @Test
    void devicesWorkAndAreListedDuringAnUpgrade(@TempDir Path folder) throws Exception {
        node.close();
        use(new WebNode(TestNode.atOldestLevel(folder)));
        staff.ok("POST /v1/branches/Science Library/seats", "{'area':'Quiet Zone'}");
        showCode(createKey("Hall", QUIET_ZONE));
        assertThat(devices()).singleElement().matches(each -> !each.has("seen_time"));
    }

    private String createKey(String name, String fields) {
        String body = "{'name':'%s','branch':'Science Library',%s}".formatted(name, fields);
        return text(staff.ok("POST /v1/deviceKeys", body), "key");
    }

    private void showCode(String key) {
        anybody.ok("POST /v1/presence:code", "{'key':'%s'}".formatted(key));
    }

    private List<JsonObject> devices() {
        return staff.get("/v1/devices").getAsJsonArray("devices").asList().stream()
                .map(JsonElement::getAsJsonObject)
                .toList();
    }

    private List<String> lastScreens() {
        return devices().stream()
                .filter(each -> each.get("last_screen").getAsBoolean())
                .map(each -> text(each, "name"))
                .toList();
    }

    private static String text(JsonObject object, String field) {
        return object.get(field).getAsString();
    }
}
