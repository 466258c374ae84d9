package dlsms.feature.presence;

import static dlsms.http.LaneLibrary.resultOf;
import static dlsms.http.WebNode.ALICE;
import static dlsms.http.WebNode.BOB;
import static org.assertj.core.api.Assertions.assertThat;

import biweekly.Biweekly;
import biweekly.component.VEvent;
import com.google.gson.JsonObject;
import dlsms.http.LaneLibrary;
import dlsms.http.WebNode;
import dlsms.integration.sheet.calendar.ValidCalendar;
import dlsms.tier.Tier;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a room's door lock and calendars over HTTP. The cards A1, B2 and C3 belong to Alice, Bob and Charlie. */
@Tier.All
class RoomDevicesTest {

    private static final int CHARLIE = 3;
    private static final String GUESTS = ",'people':3,'guests':['S2021002','S2021003']";

    private WebNode node;
    private LaneLibrary lane;
    private int room;
    private String key;
    private String plain;
    private String named;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        node = WebNode.withSampleData(folder);
        lane = new LaneLibrary(node);
        room = addRoom("102");
        lane.setCard(ALICE, "A1");
        lane.setCard(BOB, "B2");
        lane.setCard(CHARLIE, "C3");
        key = create("DOOR").get("key").getAsString();
        plain = create("CALENDAR").get("calendar_path").getAsString();
        named = create("CALENDAR_WITH_NAMES").get("calendar_path").getAsString();
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void confirmedGuestOpensTheDoorAndChecksTheGroupIn() {
        lane.setRules("'presence':'desk','away_minutes':30,'presence_on_return':true");
        String meeting = reserve(ALICE, 0, GUESTS);
        lane.postAs(BOB, meeting + ":answer", "{'accept':true}");
        assertThat(open("C3")).isEqualTo("NOT_RESERVED");
        assertThat(open("FFFF")).isEqualTo("NOT_RESERVED");
        assertThat(resultOf(lane.get(ALICE, meeting))).isEqualTo("CONFIRMED");

        assertThat(open("00:B2")).isEqualTo("RESERVED");
        assertThat(lane.get(ALICE, meeting).get("proof").getAsString()).isEqualTo("gate");
        assertThat(open("A1")).isEqualTo("RESERVED");
        assertThat(resultOf(lane.postAs(ALICE, meeting + ":stepAway", "{}"))).isEqualTo("CHECKED_IN");
        assertThat(open("B2")).isEqualTo("RESERVED");
        forward(60);
        assertThat(open("A1")).isEqualTo("RESERVED");
        forward(120);
        assertThat(open("A1")).isEqualTo("NOT_RESERVED");
    }

    @Test
    void doorOpensEarlyOnlyWithinTheCheckInWindowOfAFreeRoom() {
        lane.setRules("'check_in_early_minutes':15");
        String hers = reserve(ALICE, 20, "");
        reserve(BOB, 200, "");
        assertThat(open("A1")).isEqualTo("NOT_RESERVED");
        forward(10);
        assertThat(open("A1")).isEqualTo("RESERVED");
        forward(180);
        assertThat(open("B2")).isEqualTo("NOT_RESERVED");
        lane.postAs(ALICE, hers + ":end", "{}");
        assertThat(open("A1")).isEqualTo("NOT_RESERVED");
        assertThat(open("B2")).isEqualTo("RESERVED");
    }

    @Test
    void doorOpensWhileTheHostChecksInByPhone() {
        for (int round = 0; round < 5; round++) {
            String hers = reserve(ALICE, 0, "");
            var phone = CompletableFuture.runAsync(() -> lane.postAs(ALICE, hers + ":checkIn", "{}"));
            assertThat(open("A1")).isEqualTo("RESERVED");
            phone.join();
            lane.postAsStaff(hers + ":cancel", "{}");
        }
    }

    @Test
    void pendingReservationIsLockedAndTentative() {
        lane.setRules("'approval_hours':2");
        String hers = reserve(ALICE, 0, "");
        assertThat(open("A1")).isEqualTo("PENDING");
        VEvent before = events(plain).getFirst();
        assertThat(before.getStatus().isTentative()).isTrue();

        forward(1); // the sequence number is derived from the time
        lane.postAsStaff(hers + ":decide", "{'approve':true}");
        assertThat(open("A1")).isEqualTo("RESERVED");
        VEvent after = events(plain).getFirst();
        assertThat(after.getStatus().isConfirmed()).isTrue();
        assertThat(after.getUid()).isEqualTo(before.getUid());
        assertThat(after.getSequence().getValue())
                .isGreaterThan(before.getSequence().getValue());
    }

    @Test
    void calendarIsValidWhileEmptyAndChangesOnlyWithItsReservations() {
        assertThat(events(plain)).isEmpty();
        String hers = reserve(ALICE, 0, "");
        String before = fetch(plain).body();
        int sequence = events(plain).getFirst().getSequence().getValue();

        forward(1);
        lane.postAs(ALICE, hers + ":checkIn", "{}");
        addRoom("103");
        assertThat(fetch(plain).body()).isEqualTo(before);

        forward(1);
        lane.postAs(ALICE, hers + ":end", "{}");
        assertThat(events(plain).getFirst().getSequence().getValue()).isGreaterThan(sequence);
    }

    @Test
    void movedCancelledAndMissedReservationsLoseTheRoom() {
        lane.postAsStaff(reserve(ALICE, 0, "") + ":move", "{'seat_id':%d}".formatted(addRoom("103")));
        assertThat(open("A1")).isEqualTo("NOT_RESERVED");
        lane.postAsStaff(reserve(BOB, 0, "") + ":cancel", "{}");
        assertThat(open("B2")).isEqualTo("NOT_RESERVED");
        reserve(CHARLIE, 0, "");
        forward(60);
        assertThat(open("C3")).isEqualTo("NOT_RESERVED");
        assertThat(titles(plain)).isEmpty();
    }

    @Test
    void blockedAndErasedUsersAreLockedOut() {
        reserve(ALICE, 0, "");
        change("/v1/users/" + ALICE, "{'blocked':true}");
        assertThat(open("A1")).isEqualTo("BLOCKED");
        lane.postAsStaff("/v1/users/" + ALICE + ":erase", "{}");
        assertThat(open("A1")).isEqualTo("NOT_RESERVED");
        assertThat(fetch(named).body()).doesNotContain("Alice");
    }

    @Test
    void loanOpensTheDoorExceptDuringAClosure() {
        lane.postAsStaff("/v1/branches/Lane/loanPlaces", "{'kind':'SEAT','seat_ids':[%d]}".formatted(room));
        Instant now = node.testNode.clock.now();
        LocalDate today = LocalDate.ofInstant(now, ZoneOffset.UTC);
        lane.postAsStaff(
                "/v1/loans",
                "{'place_id':1,'user':'1','first_day':'%s','last_day':'%s'}".formatted(today, today.plusDays(9)));
        assertThat(open("A1")).isEqualTo("LENT");
        assertThat(open("B2")).isEqualTo("NOT_RESERVED");

        change(
                "/v1/seats/" + room,
                "{'closing':{'start_time':'%s','end_time':'%s','reason':'Leak'}}"
                        .formatted(now, now.plusSeconds(3_600)));
        assertThat(open("A1")).isEqualTo("CLOSED");
        assertThat(titles(named)).containsExactlyInAnyOrder("Reserved", "Closed");
        forward(61);
        assertThat(open("A1")).isEqualTo("LENT");
        lane.postAsStaff("/v1/loans/1:end", "{'reason':'Left'}");
        assertThat(open("A1")).isEqualTo("NOT_RESERVED");
    }

    @ParameterizedTest
    @ValueSource(strings = {"closed", "retired"})
    void roomWithoutAReopeningDateIsClosed(String field) {
        change("/v1/seats/" + room, "{'%s':true}".formatted(field));
        assertThat(open("A1")).isEqualTo("CLOSED");
        assertThat(titles(plain)).containsExactly("Closed");
    }

    @Test
    void calendarNamesTheHostOnlyOnRequestAndUntilTheEnd() {
        change("/v1/users/" + ALICE, "{'name':'Müller, Alice; 李'}");
        String meeting = reserve(ALICE, 0, GUESTS);
        lane.postAs(BOB, meeting + ":answer", "{'accept':true}");
        assertThat(fetch(plain).body()).contains("X-WR-CALNAME:Room 102 · Lane").doesNotContain("Alice", "S2021");
        assertThat(fetch(named).body()).doesNotContain("Bob", "S2021");
        assertThat(titles(plain + "?language=de")).containsExactly("Reserviert");
        assertThat(titles(named)).containsExactly("Müller, Alice; 李");
        Instant end = Instant.parse(lane.get(ALICE, meeting).get("end_time").getAsString());
        assertThat(events(plain).getFirst().getDateEnd().getValue().toInstant())
                .isEqualTo(end.truncatedTo(ChronoUnit.SECONDS));

        open("A1");
        lane.advanceAndAwait(181, meeting, "COMPLETED");
        assertThat(titles(named)).containsExactly("Reserved");
        forward(24 * 60);
        assertThat(titles(named)).isEmpty();
    }

    @Test
    void calendarShowsNamesOnlyWhileItsCreatorMaySeeThem() {
        change("/v1/users/" + BOB, "{'staff_of':{'role':'ADMINISTRATOR'}}");
        String request = "{'name':'Office','branch':'Lane','kind':'CALENDAR_WITH_NAMES','seat_id':%d}".formatted(room);
        String ofBob =
                lane.postAs(BOB, "/v1/deviceKeys", request).get("calendar_path").getAsString();
        reserve(ALICE, 60, GUESTS);
        assertThat(titles(ofBob)).isEqualTo(titles(named)).doesNotContain("Reserved");

        change("/v1/users/" + BOB, "{'staff_of':{}}");

        assertThat(titles(ofBob)).containsExactly("Reserved");
        assertThat(titles(named)).doesNotContain("Reserved");
        lane.postAsStaff("/v1/users/student:api:Office:adoptKeys", "{}");
        assertThat(titles(ofBob)).isEqualTo(titles(named));
    }

    @Test
    void keysWorkOnlyForTheirKind() {
        String changedKind = named.substring(0, named.indexOf('.')) + plain.substring(plain.indexOf('.'));
        for (String path : List.of(changedKind, "/v1/roomCalendars/" + key + ".ics", "/v1/roomCalendars/x")) {
            assertThat(fetch(path).body()).contains("DEVICE_KEY_INVALID");
        }
        String passage =
                "{'key':'%s','card':'A1','direction':'IN','time':'%s'}".formatted(key, node.testNode.clock.now());
        assertThat(resultOf(lane.postAnonymously("/v1/passages", passage))).isEqualTo("DEVICE_KEY_INVALID");
        for (String other : List.of(
                lane.createDeviceKey("GATE", ""), create("CALENDAR").get("key").getAsString())) {
            key = other;
            assertThat(open("A1")).isEqualTo("DEVICE_KEY_INVALID");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"signOut", "erase"})
    void keysAreRevokedSeparatelyAndExpire(String action) {
        lane.postAsStaff("/v1/users/student:api:DOOR:" + action, "{}");
        lane.postAsStaff("/v1/users/student:api:CALENDAR_WITH_NAMES:" + action, "{}");
        assertThat(open("A1")).isEqualTo("DEVICE_KEY_INVALID");
        assertThat(fetch(named).statusCode()).isEqualTo(403);
        assertThat(fetch(plain).statusCode()).isEqualTo(200);
        forward(3 * 24 * 60);
        assertThat(fetch(plain).statusCode()).isEqualTo(403);
    }

    @Test
    void keyNeedsAnAdministratorAndARoomOfTheBranch() {
        String door = "'kind':'DOOR','seat_id':" + room;
        change("/v1/users/" + BOB, "{'staff_of':{'all_branches':true,'role':'MANAGER'}}");
        assertThat(createAsBob(door)).contains("403");
        change("/v1/users/" + BOB, "{'staff_of':{'role':'ADMINISTRATOR'}}");
        assertThat(createAsBob(door)).contains("expire_time");
        assertThat(createAsBob(door + ",'area':'Rooms'")).contains("area must be empty");
        assertThat(createAsBob("'kind':'DOOR'")).contains("seat_id must be");
        assertThat(createAsBob("'kind':'CALENDAR','seat_id':1")).contains("SEAT_UNKNOWN");
        assertThat(createAsBob("'kind':'GATE','seat_id':" + room)).contains("seat_id is only for");
    }

    @Test
    void documentedClientUnlocksOnlyAfterAYes(@TempDir Path folder) throws Exception {
        String hers = reserve(ALICE, 0, "");
        assertThat(runClient(folder, "an old key", "A1\n")).containsExactly("Refused: 403");
        assertThat(runClient(folder, key, "B2\n\n" + "9".repeat(500) + "\nA1\r\n"))
                .containsExactly("NOT_RESERVED", "Refused: 400", "RESERVED", "unlocked");
        assertThat(resultOf(lane.get(ALICE, hers))).isEqualTo("CHECKED_IN");
    }

    private List<String> runClient(Path folder, String itsKey, String cards) throws Exception {
        Assumptions.assumeTrue(Files.isExecutable(Path.of("/usr/bin/python3")));
        String program = Files.readString(Path.of("docs/using/door.py"));
        assertThat(program.lines()).hasSizeLessThanOrEqualTo(30);
        var builder = new ProcessBuilder("/usr/bin/python3", "-c", program, "echo", "unlocked")
                .redirectErrorStream(true)
                .redirectInput(Files.writeString(folder.resolve("cards"), cards).toFile());
        builder.environment().putAll(Map.of("DLSMS", node.uri("").toString(), "DLSMS_KEY", itsKey));
        Process client = builder.start();
        try {
            assertThat(client.waitFor(1, TimeUnit.MINUTES)).isTrue();
            return client.inputReader().lines().toList();
        } finally {
            client.destroyForcibly();
        }
    }

    private int addRoom(String label) {
        int seat = lane.addSeat("'area':'Rooms','label':'%s'".formatted(label));
        change("/v1/seats/" + seat, "{'group_room':true,'people':6}");
        return seat;
    }

    private JsonObject create(String kind) {
        return lane.postAsStaff(
                "/v1/deviceKeys",
                "{'name':'%s','kind':'%s','branch':'Lane','seat_id':%d,'days':3}".formatted(kind, kind, room));
    }

    private String createAsBob(String fields) {
        return lane.postAs(BOB, "/v1/deviceKeys", "{'name':'Lock','branch':'Lane'," + fields + "}")
                .toString();
    }

    private String reserve(int student, int minutesAhead, String more) {
        return LaneLibrary.path(lane.reserve(student, room, Duration.ofMinutes(minutesAhead), more));
    }

    private void change(String path, String body) {
        var response = node.send(WebNode.patch(node.byStaff(path), body.replace('\'', '"')));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    }

    private void forward(int minutes) {
        node.testNode.clock.advance(Duration.ofMinutes(minutes));
    }

    /** Presents a card and returns the reason, after checking that {@code open} agrees with it. */
    private String open(String card) {
        JsonObject answer = lane.postAnonymously("/v1/door:open", "{'key':'%s','card':'%s'}".formatted(key, card));
        assertThat(answer.has("open") && answer.get("open").getAsBoolean())
                .isEqualTo(List.of("RESERVED", "LENT").contains(resultOf(answer)));
        return resultOf(answer);
    }

    private HttpResponse<String> fetch(String path) {
        return node.send(node.request(path));
    }

    private List<VEvent> events(String path) {
        var response = fetch(path);
        assertThat(response.headers().firstValue("content-type")).hasValue("text/calendar; charset=utf-8");
        ValidCalendar.of(response.body());
        return Biweekly.parse(response.body()).first().getEvents();
    }

    private List<String> titles(String path) {
        return events(path).stream().map(event -> event.getSummary().getValue()).toList();
    }
}
