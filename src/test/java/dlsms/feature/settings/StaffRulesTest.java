package dlsms.feature.settings;

import static dlsms.http.WebNode.json;
import static dlsms.http.WebNode.post;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dlsms.browser.Browser;
import dlsms.browser.PageFixture;
import dlsms.core.model.Scope;
import dlsms.core.model.command.PresenceCommand;
import dlsms.http.WebNode;
import dlsms.pages.Librarian;
import dlsms.service.Call;
import dlsms.tier.NeedsBrowser;
import dlsms.tier.Tier;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Staff require proof of presence, create a screen's key and approve reservations. Each test uses its own area. */
@NeedsBrowser
@PageFixture(width = 1280, height = 900, librarian = true, modules = true)
class StaffRulesTest {

    private static final String MAIN = "/v1/branches/Main%20Library";
    private static final String SILENT = "Silent Study Zone";

    private static WebNode node;
    private static Browser browser;

    @BeforeAll
    static void start() throws Exception {
        browser.set(".menu select.branch", "Main Library");
        browser.find("[data-seat='1']");
    }

    @Test
    void staffSetAPresenceRuleAndCreateAScreenKey() {
        choosePresence("network");
        browser.fill("[name=networks]", "127.0.0.0/8");
        save();
        open("screens");
        browser.await(".presence", "IP address as 127.0.0.1");
        browser.await(".presence", "Your address is within these networks.");
        choosePresence("code");
        save();
        open("screens");
        browser.await(".presence", "No screen has fetched a code yet.");
        browser.run("document.querySelector('.presence').scrollIntoView({ block: 'center' })");
        checkLayout("screens-presence");
        String key = makeScreenKey();

        var suspend = new PresenceCommand.SuspendPresence(new Scope("Main Library", SILENT));
        node.testNode.gateway.propose(Call.bySystem("", Duration.ofSeconds(20)), suspend);
        open("today");
        browser.await(".screens-off", SILENT + ": the screens have been offline since");
        checkLayout("today-screens-off");
        JsonObject code = call(node.request("/v1/presence:code"), "{'key':'%s'}".formatted(key));
        assertThat(code.get("area").getAsString()).isEqualTo(SILENT);
        browser.run("await (await import('/modules/staff/common/attention.js')).refreshAttention();");
        browser.awaitNo(".screens-off");
        checkInAtTheDesk();
        withdraw(key);
    }

    private static void checkInAtTheDesk() {
        int id = reserve(3, 2, node.testNode.clock.now(), "");
        browser.press(".todo button.name");
        browser.pressText("Check in");
        browser.await(".said", "is checked in at seat");
        assertThat(get("/v1/reservations/" + id).get("proof").getAsString()).isEqualTo("desk");
        open("reports/figures");
        browser.await(".proven tbody tr", SILENT + " 1 0 0 1 0");
        checkLayout("reports-proven");
    }

    private static void withdraw(String key) {
        open("people");
        browser.fill(".search", "api:Door 1");
        browser.pressText("Door 1");
        browser.pressText("Edit");
        browser.pressText("Sign out on all devices");
        browser.await(".said", "has been signed out");
        var request = post(node.request("/v1/presence:code"), "{\"key\":\"%s\"}".formatted(key));
        assertThat(Librarian.ask(node, request).body()).contains("DEVICE_KEY_INVALID");
    }

    private static String makeScreenKey() {
        browser.pressText("Create a key for a screen or gate");
        browser.fill("dialog [name=name]", "Door 1");
        browser.set("dialog [name=area]", SILENT);
        checkLayout("key-form");
        browser.pressText("Create key");
        browser.await("dialog", "Key for Door 1");
        checkLayout("key");
        String address = browser.find(".device-key").getText();
        assertThat(address).startsWith(node.uri("/hall/here.html#key=").toString());
        return address.substring(address.indexOf('=') + 1);
    }

    @Test
    @Tier.Release
    void staffCreateADoorKeyAndCalendarsForARoom() {
        int room = call(node.byStaff(MAIN + "/seats"), "{'area':'Locked rooms'}")
                .get("id")
                .getAsInt();
        node.send(WebNode.patch(node.byStaff("/v1/seats/" + room), "{\"group_room\":true}"));
        reserve(1, room, node.testNode.clock.now().plus(Duration.ofDays(3)), "");

        String key = makeRoomKey("Create a key for a door lock", room, false);
        JsonObject answer = call(node.request("/v1/door:open"), "{'key':'%s','card':'1'}".formatted(key));
        assertThat(answer.get("reason").getAsString()).isEqualTo("NOT_RESERVED");
        for (boolean hasNames : List.of(false, true)) {
            String address = makeRoomKey("Create a room calendar", room, hasNames);
            assertThat(node.send(node.request(address.substring(address.indexOf("/v1/"))))
                            .body())
                    .contains(hasNames ? "SUMMARY:Alice" : "SUMMARY:Reserved");
        }
    }

    private static String makeRoomKey(String button, int room, boolean hasNames) {
        open("screens");
        browser.pressText(button);
        browser.fill("dialog [name=name]", "Room device");
        browser.set("dialog [name=room]", Integer.toString(room));
        if (hasNames) {
            browser.press("dialog [name=names]");
            checkLayout("room-key-form");
        }
        browser.pressText("Create key");
        browser.await("dialog", "Key for Room device");
        checkLayout("room-key");
        return browser.find(".device-key").getText();
    }

    @Test
    void staffCanApproveOrRefuseAReservation() {
        open("today");
        assertThat(browser.texts(".approvals")).isEmpty();
        call(
                node.byStaff("/v1/bookingRules:set"),
                "{'branch':'Main Library','area':'Group Study Zone','approval_hours':24}");
        call(node.byStaff("/v1/users"), "{'student_id':'G1','password':'password123','name':'Gus Guest'}");
        open("seats");
        Librarian.expandAreas(browser);
        makeGroupRoom(20);
        Instant start = node.testNode.clock.now().plus(Duration.ofHours(3));
        int first = reserve(WebNode.ALICE, 20, start, ",'people':3,'guests':['G1']");
        int second = reserve(WebNode.BOB, 21, start.plusSeconds(3_600), "");
        open("today");
        browser.await("nav [href='#today'] small", "2");
        browser.await(".approvals", "G1 no reply");
        checkLayout("approvals");
        browser.press(".approvals button.name");
        browser.await("dialog", "needs approval by");
        browser.await("dialog", "3 people");
        checkLayout("reservation-party");
        browser.pressText("Approve");
        browser.await(".said", "Reservation approved for");
        browser.await("nav [href='#today'] small", "1");
        browser.pressText("Decline");
        browser.fill("dialog [name=reason]", "The room is needed for a course.");
        browser.pressText("Decline");
        browser.awaitNo(".approvals");
        assertThat(get("/v1/reservations/" + first).toString()).contains("\"approved\":true", "CONFIRMED");
        assertThat(get("/v1/reservations/" + second).toString()).contains("CANCELLED");
        assertThat(get("/v1/users/2/notices").toString()).contains("The room is needed for a course.");
    }

    @Test
    void editingSeveralSeatsChangesExactlyTheFieldsThatStaffSet() {
        int small = addRoom("East", 4, "window");
        int large = addRoom("West", 6, "quiet");
        open("seats");
        Librarian.expandAreas(browser);
        editRooms("East", "West");
        saveSeats();
        assertThat(get("/v1/seats/" + small).toString()).contains("\"people\":4", "\"area\":\"East\"", "window");
        assertThat(get("/v1/seats/" + large).toString())
                .contains("\"people\":6", "\"area\":\"West\"")
                .doesNotContain("window");

        editRooms("East", "West");
        browser.fill("dialog [name=people]", "4");
        browser.fill("dialog [name=area]", "East");
        browser.press("dialog [name=window]:indeterminate");
        browser.press("dialog [name=window]:checked");
        failPreviews();
        browser.press("dialog button.main");
        browser.find("dialog .alert");
        browser.run("window.previewsFail = false");
        saveSeats();
        for (int room : List.of(small, large)) {
            assertThat(get("/v1/seats/" + room).toString())
                    .contains("\"people\":4", "\"area\":\"East\"")
                    .doesNotContain("window");
        }
    }

    /** Adds a room to a new area of the same name. */
    private static int addRoom(String name, int people, String feature) {
        String body = "{'area':'%s','label':'%s','people':%d,'features':['%s']}".formatted(name, name, people, feature);
        return call(node.byStaff(MAIN + "/seats"), body).get("id").getAsInt();
    }

    private static void editRooms(String... labels) {
        for (String label : labels) {
            browser.press(".seat-chip[aria-label*='" + label + "']");
        }
        browser.pressText("Edit");
    }

    private static void failPreviews() {
        browser.run("""
                const send = window.fetch;
                window.previewsFail = true;
                window.fetch = async (path, how) => String(path).endsWith(':preview') && window.previewsFail
                  ? Response.json({ detail: 'The preview failed.' }, { status: 400 })
                  : send(path, how);""");
    }

    private static void saveSeats() {
        browser.press("dialog button.main");
        browser.await(".said", "Seats updated.");
        browser.awaitNo("dialog [name=people]");
    }

    private static void makeGroupRoom(int seat) {
        browser.press(".seat-chip[aria-label^='Seat " + seat + ",']");
        browser.pressText("Edit");
        browser.press("dialog [name=group_room]");
        browser.fill("dialog [name=people]", "4");
        checkLayout("seat-group-room");
        saveSeats();
        assertThat(get("/v1/seats/" + seat).toString()).contains("group_room");
    }

    private static int reserve(int user, int seat, Instant start, String more) {
        String body = "{'seat_id':%d,'start_time':'%s','end_time':'%s'%s}"
                .formatted(seat, start, start.plusSeconds(3_600), more);
        return call(node.by(user, "/v1/reservations"), body).get("id").getAsInt();
    }

    private static JsonObject call(HttpRequest.Builder request, String body) {
        return accepted(Librarian.ask(node, post(request, body.replace('\'', '"'))));
    }

    private static JsonObject get(String path) {
        return accepted(Librarian.ask(node, node.byStaff(path)));
    }

    private static JsonObject accepted(HttpResponse<String> answer) {
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        return json(answer);
    }

    private static JsonObject rules(String query) {
        return get(MAIN + "/bookingRules?" + query);
    }

    private static void open(String page) {
        browser.open(node.uri("/staff"));
        browser.open(node.uri("/staff#" + page));
        browser.find("nav a[aria-current][href='#" + page + "']");
    }

    private static void choosePresence(String proof) {
        open("rules");
        browser.press(".add-scope");
        browser.set("dialog [name=place]", "#" + SILENT);
        browser.pressText("Continue");
        browser.fill("#rule-search", "proof");
        browser.set("[name=presence]", proof);
    }

    /** Saves and waits for the request to finish, because the message from an earlier save may still be visible. */
    private static void save() {
        browser.pressText("Save");
        browser.awaitThat("return import('/modules/staff/common/desk.js').then(({ desk }) => !desk.isBusy)");
        assertThat(browser.texts(".alert")).isEmpty();
    }

    private static void checkLayout(String picture) {
        browser.picture(Librarian.PICTURES.resolve("staff-" + picture + ".png"));
        assertThat(browser.barriers()).isEqualTo(List.of());
        assertThat(browser.isWiderThanWindow()).isFalse();
    }
}
