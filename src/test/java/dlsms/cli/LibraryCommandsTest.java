package dlsms.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dlsms.client.ClientSettings;
import dlsms.client.LibraryClient;
import dlsms.client.NodeAddress;
import dlsms.core.model.value.Times;
import dlsms.tier.Tier;
import dlsms.wire.v1.AccountServiceGrpc;
import dlsms.wire.v1.CreateApiKeyRequest;
import dlsms.wire.v1.CreateSessionRequest;
import dlsms.wire.v1.SetPasswordRequest;
import dlsms.wire.v1.User;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the staff's commands for seats, reservations and users, on a real node. */
@Tier.All
class LibraryCommandsTest {

    private static final int SEATS = 50; // in the sample data

    @TempDir
    private static Path folder;

    private static CliTestNode node;

    @BeforeAll
    static void start() {
        node = new CliTestNode(folder, Map.of());
        await().atMost(Duration.ofSeconds(60))
                .until(() -> json("seat", "list").getAsJsonArray().size() == SEATS);
        // Wait for the sample rules, which are set only after the new cluster has raised its level.
        await().atMost(Duration.ofSeconds(60))
                .until(() -> node.type("rules", "list", "--json").out().contains("offer_minutes"));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static JsonElement json(String... words) {
        var all = new ArrayList<>(List.of(words));
        all.add("--json");
        CliTestNode.Said said = node.type(all.toArray(String[]::new));
        assertThat(said.code()).as(said.text()).isZero();
        return JsonParser.parseString(said.out());
    }

    private static List<Integer> ids(JsonElement list) {
        return StreamSupport.stream(((JsonArray) list).spliterator(), false)
                .map(each -> each.getAsJsonObject().get("id").getAsInt())
                .toList();
    }

    @Test
    void seatListFiltersByBranchAndFeatures() {
        assertThat(node.type("seat", "list").out().lines())
                .hasSize(1 + ids(json("seat", "list")).size())
                .first()
                .asString()
                .startsWith("SEAT");
        List<Integer> wanted = StreamSupport.stream(
                        json("seat", "list").getAsJsonArray().spliterator(), false)
                .map(JsonElement::getAsJsonObject)
                .filter(seat -> seat.get("branch").getAsString().equals("Main Library")
                        && seat.get("features").toString().contains("power")
                        && seat.get("features").toString().contains("monitor"))
                .map(seat -> seat.get("id").getAsInt())
                .toList();

        assertThat(ids(json("seat", "list", "--branch", "Main Library", "--power", "--monitor")))
                .isNotEmpty()
                .hasSizeLessThan(SEATS)
                .isEqualTo(wanted);
        assertThat(ids(json("seat", "list", "--limit", "3"))).hasSize(3);
    }

    @Test
    void retentionCommandSetsNameRetentionAndReportCoversAYear() {
        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> assertThat(node.type("retention", "900", "--keep-names", "30")
                                .out()
                                .lines())
                        .containsExactly("900 days", "names: 30 days"));
        assertThat(node.type("retention", "--keep-names", "0").text()).contains("1 to 36500 days");
        assertThat(node.type("retention", "forever", "--keep-names", "forever")
                        .out()
                        .lines())
                .containsExactly("forever", "names: forever");
        assertThat(node.type("report", "Main Library", "--year", "2023-10").out())
                .contains("2023-10-01 to 2024-09-30", "OCCUPANCY", "ISO 11620");
        String thisMonth = YearMonth.now(ZoneOffset.UTC).toString();
        assertThat(node.type("report", "Main Library", "--year", thisMonth).out())
                .containsPattern("(?m)^" + thisMonth + " ");
        assertThat(node.type("report", "Main Library", "--year", "last").text()).contains("--year is a year");
    }

    @Test
    void reservationImportListsConflictsAndNamelessRows() throws IOException {
        Instant now = Instant.now();
        Path file = Files.writeString(
                folder.resolve("bookings.csv"),
                "name,number,start,end\nAda Lind,1,%s,%s\nBen,1,%s,%s"
                        .formatted(
                                now.plusSeconds(3_600),
                                now.plusSeconds(7_200),
                                now.minusSeconds(90_000),
                                now.minusSeconds(86_400)));

        assertThat(node.type("reservation", "import", file.toString(), "--skip-conflicts", "--remove-missing")
                        .out())
                .contains("Ada Lind at", "1 conflicts, 1 of them left out", "1 rows match no account", "1 new");
        Path exported = folder.resolve("exported.csv");
        node.type("reservation", "export", exported.toString(), "--from", "2020-01-01", "--to", "2020-12-31");
        assertThat(Files.readString(exported)).contains("source_id,student_id").hasLineCount(1);
    }

    @Test
    void seatChangeCommandUpdatesASeat() {
        String[] change = {
            "seat",
            "change",
            "9",
            "--label",
            "K-9",
            "--with",
            "quiet,window",
            "--without",
            "power",
            "--closed-from",
            "2030-01-01 10:00:00",
            "--closed-until",
            "2030-01-01 12:00:00",
            "--reason",
            "Painters"
        };
        JsonObject seat = json(change).getAsJsonObject();
        assertThat(seat.get("features").toString()).contains("quiet", "window").doesNotContain("power");
        assertThat(seat.get("closing").toString()).contains("Painters", "2030-01-01T12:00:00Z");
        assertThat(node.type("seat", "change", "9", "--with", "sauna").err()).contains("accessible");
        assertThat(node.type("seat", "change", "9", "--position", "1,2", "--json")
                        .out())
                .contains("\"x\":1");
        assertThat(node.type("seat", "change", "9", "--position", "1").err()).contains("two numbers");

        JsonObject moved = json("seat", "change", "9", "--area", "Attic").getAsJsonObject();
        assertThat(moved.get("area").getAsString()).isEqualTo("Attic");
        assertThat(node.type("log", "tail", "-n", "200").out())
                .contains("change seat 9: area Attic")
                .doesNotContain("Optional", "Change[");
    }

    @Test
    void closureUntilFurtherNoticeKeepsItsStartAndItsReason() {
        JsonObject seat = json(
                        "seat", "change", "8", "--close", "--closed-from", "2030-01-01 10:00:00", "--reason=Works")
                .getAsJsonObject();

        assertThat(seat.get("state").getAsString()).isEqualTo("FREE");
        assertThat(seat.get("closing").toString())
                .contains("Works", "2030-01-01T10:00:00Z")
                .doesNotContain("end_time");
    }

    @Test
    void ownFeaturesAreDefinedUsedAndRemoved() {
        json("seat", "set-feature", "own_dock", "--name", "Docking station", "--name-in", "de=Dock");
        assertThat(node.type("seat", "features").out()).contains("own_dock", "Docking station", "de=Dock");

        json("seat", "change", "11", "--with", "own_dock");
        assertThat(json("seat", "list", "--with", "own_dock").getAsJsonArray()).hasSize(1);
        assertThat(node.type("seat", "change", "11", "--without", "own_dok").err())
                .contains("no seat feature own_dok");
        assertThat(node.type("seat", "remove-feature", "own_dock").err()).contains("still have this feature");

        json("seat", "change", "11", "--without", "own_dock");
        assertThat(node.type("seat", "remove-feature", "own_dock").out()).contains("feature own_dock removed");
        assertThat(node.type("log", "tail", "-n", "200").out())
                .contains("set the seat feature own_dock: Docking station", "change seat 11: own_dock yes");
    }

    @Test
    void branchChangeCommandRenamesABranch() {
        json("branch", "change", "Main Library", "--name", "Old Library", "--contact", "Desk 1");
        assertThat(node.type("branch", "list").out()).contains("Main Library", "Old Library", "Desk 1");
        assertThat(json("branch", "change", "Main Library", "--name-de", "Altbau")
                        .toString())
                .contains("\"name_de\":\"Altbau\"");
        assertThat(node.type("log", "tail", "-n", "200").out())
                .contains("change the details in Main Library: name_de Altbau")
                .doesNotContain("Optional", "Change[");
        assertThat(json("branch", "change", "Main Library", "--name-in", "cy=Prif")
                        .toString())
                .contains("\"cy\":\"Prif\"");
        json("branch", "change", "Main Library", "--name", "", "--name-in", "cy=", "--name-de", "", "--contact", "");
    }

    @Test
    void branchChangeCommandTurnsPublicRoomTimesOnAndOff() {
        for (String isOn : new String[] {"true", "false"}) {
            assertThat(json("branch", "change", "Main Library", "--public-room-times", isOn)
                            .toString())
                    .contains("\"public_room_times\":" + isOn);
        }
    }

    @Test
    void floorWithoutAnAreaIsIgnoredWithANote() {
        CliTestNode.Said said = node.type("branch", "change", "Main Library", "--floor", "2");
        assertThat(said.code()).isZero();
        assertThat(said.err()).contains("--floor was ignored");
    }

    @Test
    void reservationCanBeCreatedAndExtended() {
        Instant start = Instant.now().truncatedTo(ChronoUnit.HOURS).plus(3, ChronoUnit.DAYS);
        String[] times = {"--from", Times.format(start), "--to", Times.format(start.plusSeconds(3_600))};
        String id = json("reservation", "make", "S2021002", "8", times[0], times[1], times[2], times[3])
                .getAsJsonObject()
                .get("id")
                .getAsString();
        String later = start.plusSeconds(5_400).toString();
        json("reservation", "extend", id, "--to", later);
        assertThat(json("reservation", "show", id)
                        .getAsJsonObject()
                        .get("end_time")
                        .getAsString())
                .isEqualTo(later);
        assertThat(node.type("seat", "reservations", "8").out()).contains("S2021002");
        assertThat(node.type("reservation", "check-in", id).err()).contains("before reservation start");
        assertThat(node.type("reservation", "end", id).code()).isNotZero();
        json("reservation", "cancel", id, "--reason", "test");
    }

    @Test
    void severalSeatsAreReservedWeekly() {
        Instant start = Instant.now().truncatedTo(ChronoUnit.HOURS).plus(4, ChronoUnit.DAYS);
        String until = Times.format(start.plusSeconds(3_600));
        String[] typed = {"make", "S2021003", "5", "6", "--from", Times.format(start), "--to", until, "--weeks", "2"};
        String[] command =
                Stream.concat(Stream.of("reservation"), Stream.of(typed)).toArray(String[]::new);
        assertThat(json(command).getAsJsonArray()).hasSize(4);
        assertThat(node.type(command).code()).isNotZero(); // the seats are now taken
    }

    @Test
    void seatIsReservedEveryTwoWeeks() {
        Instant start = Instant.now().truncatedTo(ChronoUnit.HOURS).plus(5, ChronoUnit.DAYS);
        String typed = "reservation make S2021003 9 --from %s --to %s --weeks 2 --interval-weeks 2"
                .formatted(start, start.plusSeconds(3_600));
        assertThat(json(typed.split(" ")).getAsJsonArray())
                .extracting(each ->
                        Instant.parse(each.getAsJsonObject().get("start_time").getAsString()))
                .containsExactly(start, start.plus(14, ChronoUnit.DAYS));
    }

    @Test
    void userSitsDownTakesABreakAndChecksOut() {
        String until = Times.format(Instant.now().plusSeconds(3_600));
        String id = json("reservation", "sit", "S2021004", "12", "--to", until)
                .getAsJsonObject()
                .get("id")
                .getAsString();
        assertThat(json("reservation", "away", id).getAsJsonObject().get("away").getAsBoolean())
                .isTrue();
        assertThat(node.type("reservation", "end", id).code()).isZero();
        assertThat(node.type("branch", "areas", "Main Library").out()).contains("Silent Study Zone");
    }

    @Test
    void waitlistCommandsShowTheOfferAndItsNotice() {
        Instant start = Instant.now().truncatedTo(ChronoUnit.HOURS).plus(4, ChronoUnit.DAYS);
        String[] wish = {
            "waitlist", "join", "S2021003", "--branch", "Main Library", "--from", Times.format(start), "--to"
        };
        var join = new ArrayList<>(List.of(wish));
        join.add(Times.format(start.plusSeconds(3_600)));
        json(join.toArray(String[]::new));
        JsonObject entry =
                json("waitlist", "list", "S2021003").getAsJsonArray().get(0).getAsJsonObject();
        String seat = entry.get("offered_seat_id").getAsString();
        assertThat(seat).isNotEqualTo("0");
        assertThat(node.type("user", "notices", "S2021003").out())
                .contains("seat free")
                .containsPattern("- +" + seat);

        json("waitlist", "leave", entry.get("id").getAsString());
        assertThat(json("waitlist", "list", "S2021003").getAsJsonArray()).isEmpty();
        assertThat(node.type("user", "sign-out", "S2021003").out()).contains("S2021003");
    }

    @Test
    void reservationCanBeListedShownAndCancelled() {
        Instant start = Instant.now().truncatedTo(ChronoUnit.HOURS).plus(2, ChronoUnit.DAYS);
        Instant end = start.plus(1, ChronoUnit.HOURS);
        int id = node.reserve(1, 7, start, end);
        String[] freeThen = {"seat", "list", "--free", "--from", Times.format(start), "--to", Times.format(end)};

        assertThat(ids(json(freeThen))).isNotEmpty().doesNotContain(7);
        assertThat(ids(json("reservation", "list", "account:1"))).containsExactly(id);
        assertThat(ids(json("reservation", "list", "S2021001", "--upcoming"))).containsExactly(id);
        assertThat(node.type("reservation", "show", "" + id).out())
                .contains("confirmed", "S2021001", "Alice Johnson", Times.format(start), Times.format(end));

        JsonObject cancelled = json("reservation", "cancel", "" + id).getAsJsonObject();

        assertThat(cancelled.get("status").getAsString()).isEqualTo("CANCELLED");
        assertThat(ids(json(freeThen))).contains(7);
        CliTestNode.Said again = node.type("reservation", "cancel", "" + id);
        assertThat(again.code()).isEqualTo(8);
        assertThat(again.err().lines()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"staff, desk", "operator, manager", "staff, administrator"})
    void promotedUserIsListedWithTheNewRole(String role, String staffRole) throws IOException {
        String id = "p" + staffRole.length();
        Path password = Files.writeString(folder.resolve("password"), "password123");
        json("staff", "add", id, "--password-file", password.toString());
        String branch = staffRole.equals("administrator") ? "" : "Main Library";
        json("user", "change", id, "--role", "student", "--staff-role", staffRole, "--staff-of", branch);
        assertThat(node.type("user", "find", id).out()).containsPattern("desk of|staff of|administrator");

        assertThat(node.type("user", "change", id, "--role", role).err()).isEmpty();

        assertThat(node.type("user", "find", id).out())
                .contains(" " + role + " ")
                .doesNotContain(staffRole, "Main Library");
    }

    @Test
    void repeatedGroupOptionSetsAllGroupsInOrder() throws IOException {
        Path password = Files.writeString(folder.resolve("password"), "password123");
        json("staff", "add", "g0", "--password-file", password.toString());

        assertThat(json("user", "change", "g0", "--group", "Law", "--group", "access")
                        .toString())
                .contains("[\"law\",\"access\"]");
        assertThat(json("user", "change", "g0", "--group", "").toString()).doesNotContain("law", "access");
    }

    @Test
    void administratorOfOneBranchIsRefusedInsteadOfGettingAll() {
        assertThat(node.type("user", "key", "deputy2", "--staff-role", "administrator", "--staff-of", "Main Library")
                        .err())
                .contains("can't be limited to some branches");
    }

    @Test
    void promotionSaysWhatItRemoved() throws IOException {
        Path password = Files.writeString(folder.resolve("password"), "password123");
        json("staff", "add", "p0", "--password-file", password.toString());
        json("user", "change", "p0", "--role", "student");
        String key = json("user", "key", "office", "--staff-role", "administrator")
                .getAsJsonObject()
                .get("token")
                .getAsString();
        var settings = ClientSettings.of(List.of(NodeAddress.parse(node.address())));
        try (var administrator = new LibraryClient(settings.withToken(() -> Optional.of(key)))) {
            administrator.call(
                    AccountServiceGrpc.getSetPasswordMethod(),
                    SetPasswordRequest.newBuilder()
                            .setUser("student:p0")
                            .setPassword("password456")
                            .build());
        }

        assertThat(node.type("user", "change", "p0", "--role", "operator").err())
                .contains("The promotion removed", ": password.", "dlsms user code p0");
    }

    @Test
    void keyThatPromotesAProgramSaysIfEarlierKeysAreRevoked() {
        String key = json("user", "key", "deputy", "--staff-role", "administrator")
                .getAsJsonObject()
                .get("token")
                .getAsString();
        var settings = ClientSettings.of(List.of(NodeAddress.parse(node.address())));
        try (var administrator = new LibraryClient(settings.withToken(() -> Optional.of(key)))) {
            administrator.call(
                    AccountServiceGrpc.getCreateApiKeyMethod(),
                    CreateApiKeyRequest.newBuilder().setName("campus").build());
        }

        assertThat(node.type("user", "key", "campus", "--staff").err())
                .contains("revoked the program's earlier keys", "The keys created at these times have ended: 20");
        for (String name : List.of("campus", "deputy")) {
            assertThat(node.type("user", "key", name, "--staff").err())
                    .contains("No earlier key has ended")
                    .doesNotContain("revoked");
        }
    }

    @Test
    void keySaysWhetherItCreatedAnAccountAndWhichRightsThatHas() {
        CliTestNode.Said first = node.type("user", "key", "signage", "--staff");
        assertThat(first.out().lines()).hasSize(2).last().asString().startsWith("for api:signage until");
        assertThat(first.err()).contains("Created the account api:signage.", "rights of full staff.");
        assertThat(node.type("user", "key", "api:signage").err()).contains("existed already", "full staff, as before");
        assertThat(node.type("user", "key", "signage").err()).contains("full staff, as before");
        assertThat(node.type("user", "key", "signage", "--staff-role", "desk", "--staff-of", "Main Library")
                        .err())
                .contains("the role desk in Main Library");
        assertThat(node.type("user", "key", "signage", "--staff-role", "analyst")
                        .err())
                .contains("the role analyst in Main Library,");
        node.type("user", "change", "api:signage", "--staff-of", "Science Library");
        assertThat(node.type("user", "key", "signage").err()).contains("the role analyst in Science Library,");
    }

    @Test
    void demotionNamesTheKeysOfThePersonUntilTheyAreAdopted() throws IOException {
        Path password = Files.writeString(folder.resolve("password"), "password123");
        json("staff", "add", "leaver", "--password-file", password.toString());
        var settings = ClientSettings.of(List.of(NodeAddress.parse(node.address())));
        var signIn = CreateSessionRequest.newBuilder().setStudentId("leaver").setPassword("password123");
        try (var anybody = new LibraryClient(settings)) {
            String token = anybody.call(AccountServiceGrpc.getCreateSessionMethod(), signIn.build())
                    .getToken();
            try (var leaver = new LibraryClient(settings.withToken(() -> Optional.of(token)))) {
                leaver.call(
                        AccountServiceGrpc.getCreateApiKeyMethod(),
                        CreateApiKeyRequest.newBuilder()
                                .setName("catalogue")
                                .setRole(User.Role.STAFF)
                                .build());
            }
        }

        assertThat(node.type("user", "change", "leaver", "--role", "operator").err())
                .contains("lose every right that leaver loses: api:catalogue.");
        json("user", "adopt-keys", "api:catalogue");
        assertThat(node.type("user", "change", "leaver", "--role", "student").err())
                .isEmpty();
    }

    @Test
    void userIsFoundByPartialNameOrStudentId() {
        assertThat(node.type("user", "find", "ALICE").out()).contains("S2021001", "Alice Johnson", "student");
        assertThat(ids(json("user", "find", "s2021001"))).containsExactly(1);
        assertThat(ids(json("user", "find", "nobody is called so"))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "seat list --branch Nowhere, Branch not found",
        "reservation list nobody, Account not found",
        "reservation show 999, Reservation not found",
        "reservation cancel 999, Reservation not found",
        "seat list --from 2030-01-01T10:00 --to 2030-01-01T09:00, End time must be after start time"
    })
    void refusalPrintsOneLineAndExitsWithCode8(String command, String reason) {
        CliTestNode.Said said = node.type(command.split(" "));

        assertThat(said.code()).isEqualTo(8);
        assertThat(said.err().lines()).singleElement().asString().contains(reason);
        assertThat(said.out()).isEmpty();
    }

    @Test
    void clusterCommandsSupportJsonOutput() {
        int seat = json("seat", "add", "--branch", "Annex", "--area", "Attic")
                .getAsJsonObject()
                .get("id")
                .getAsInt();

        assertThat(ids(json("seat", "list", "--branch", "Annex"))).containsExactly(seat);
        assertThat(json("submit", "hello").getAsJsonObject().get("success").getAsBoolean())
                .isTrue();
        assertThat(json("log", "tail", "-n", "1").toString()).contains("\"entry\":");
        assertThat(json("member", "list").getAsJsonObject().get("leader").getAsString())
                .isEqualTo("n1");
        assertThat(json("retention").getAsJsonObject().get("retention_days").getAsInt())
                .isZero();
        assertThat(json("upgrade", "status").toString()).contains("\"upgrade_held\":false");
        assertThat(json("wait").toString()).contains("\"serving\":[\"127.0.0.1:");
    }
}
