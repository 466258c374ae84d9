package dlsms.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonParser;
import dlsms.core.model.Policy;
import dlsms.core.model.PushSubscription;
import dlsms.core.model.User;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.PrivacyCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.UserId;
import dlsms.core.storage.LibraryStore;
import dlsms.core.storage.RocksDatabase;
import dlsms.core.storage.StoppedFolder;
import dlsms.engine.raft.NodeId;
import dlsms.integration.auth.ActionLink;
import dlsms.integration.auth.ActionLinks;
import dlsms.process.ReleasedVersion;
import dlsms.server.tools.DataTools;
import dlsms.service.Call;
import dlsms.service.TestNode;
import dlsms.tier.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks which keys a node accepts after a restore. */
@Tier.Release
class RestoredKeysTest {

    private static final Map<String, String> CONFIGURED = Map.of("DLSMS_JWT_SECRET", "s".repeat(32));

    /** In a trial, staff sign in with any password. */
    private static final Map<String, String> TRIAL =
            Map.of("DLSMS_JWT_SECRET", "s".repeat(32), "DLSMS_SAMPLE_DATA", "true");

    @TempDir
    private Path folder;

    /** The keys that were issued, each with a call that tries it. */
    private final Map<String, Predicate<DataFolderNode>> keys = new TreeMap<>();

    private Map<String, String> environment = Map.of();

    @BeforeEach
    void foundCluster() {
        try (var node = TestNode.withSampleData(folder.resolve("old"))) {
            for (int user = 1; user <= 2; user++) {
                var subscribe = new LibraryCommand.Subscribe(
                        new UserId(user),
                        "https://127.0.0.1/" + user,
                        Optional.of(new PushSubscription.Keys("key", "auth")));
                node.gateway.propose(Call.bySystem("", Duration.ofMinutes(1)), subscribe);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void keysSurviveRepeatedRestoresAndARecovery(boolean hasConfiguredSecret) throws IOException {
        environment = hasConfiguredSecret ? CONFIGURED : Map.of();
        issueEmailLink(1);
        try (var node = start("old")) {
            issueKeys(node, "first");
            issueRoomKeys(node);
            issueCode(node, 3);
            rememberPushKey(node);
        }
        assertThat(restore(backup("old"), "second", false))
                .contains("kept: API keys", "lost: all changes after", "may be valid again");
        try (var node = start("second")) {
            issueKeys(node, "second");
        }
        restore(backup("second"), "third", false);
        recover("third");

        assertThat(accepted("third")).containsExactlyElementsOf(keys.keySet());
    }

    @Test
    void withdrawalsOfTheOriginalClusterAndOfAnEarlierRestoreAreCombined() throws IOException {
        try (var node = start("old")) {
            List.of("kept", "old", "new").forEach(name -> issueKeys(node, name));
        }
        Path backup = backup("old");
        restore(backup, "new", false);
        awaitNextSecond();
        for (String name : List.of("old", "new")) {
            try (var node = start(name)) {
                node.ok("POST /v1/users/student:api:" + name + ":signOut", "{}");
            }
        }

        DataTools.restore(into(backup, "new"), Optional.of(folder.resolve("old")));

        assertThat(accepted("new")).containsExactly("kept API", "kept calendar", "kept gate", "kept screen");
    }

    @Test
    void sessionFromAfterADemotionDoesNotGetTheEarlierRights() throws IOException {
        environment = TRIAL;
        String account = "{'student_id':'L1','password':'password123'%s}";
        try (var node = start("old")) {
            node.ok("POST /v1/users", account.formatted(",'name':'L1'"));
        }
        Path backup = backup("old");
        try (var node = start("old")) {
            node.ok("PATCH /v1/users/student:L1", "{'role':'STUDENT'}");
            remember("session", node.field("token", "POST /v1/sessions", account.formatted("")), "GET /v1/node", "");
        }

        DataTools.restore(into(backup, "new"), Optional.of(folder.resolve("old")));

        assertThat(accepted("new")).isEmpty();
    }

    @Test
    void sessionThatAPromotionHasEndedStaysEnded() throws IOException {
        environment = Map.of("DLSMS_JWT_SECRET", "s".repeat(32), "DLSMS_STRICT", "true");
        Path backup = backup("old");
        try (var node = start("old")) {
            for (String id : List.of("S2021001", "S2021002")) {
                String account = "{'student_id':'%s','password':'password123'}".formatted(id);
                remember(id, node.field("token", "POST /v1/sessions", account), "GET /v1/sessions/current", "");
            }
            node.ok("PATCH /v1/users/1", "{'staff_of':{'role':'DESK','all_branches':true}}");
            assertThat(accepted(node)).containsExactly("S2021002");
        }

        DataTools.restore(into(backup, "new"), Optional.of(folder.resolve("old")));

        assertThat(accepted("new")).containsExactly("S2021002");
    }

    @Test
    void promotionAfterARestoreEndsASessionThatAnAdministratorGotBefore() throws IOException {
        environment = TRIAL;
        String account = "{'student_id':'%s','password':'password123'}";
        Path backup = backup("old");
        try (var node = start("old")) {
            node.ok("PATCH /v1/users/2", "{'staff_of':{'role':'ADMINISTRATOR'}}");
            String administrator = node.field("token", "POST /v1/sessions", account.formatted("S2021002"));
            node.send(administrator, "POST /v1/users/1:setPassword", "{'password':'password123'}");
            remember(
                    "session",
                    node.field("token", "POST /v1/sessions", account.formatted("S2021001")),
                    "GET /v1/node",
                    "");
        }
        DataTools.restore(into(backup, "new"), Optional.of(folder.resolve("old")));

        try (var node = start("new")) {
            node.ok("PATCH /v1/users/1", "{'role':'STAFF'}");
            assertThat(accepted(node)).isEmpty();
        }
    }

    @Test
    void keyEndsIfItsIssuerIsLost() throws IOException {
        environment = Map.of("DLSMS_SAMPLE_DATA", "true");
        try (var node = start("old")) {
            issueKeys(node, "app");
        }
        Path backup = backup("old");
        try (var node = start("old")) {
            String account = "{'student_id':'L1','password':'password123'%s}";
            node.ok("POST /v1/users", account.formatted(",'name':'L1'"));
            String issuer = node.field("token", "POST /v1/sessions", account.formatted(""));
            assertThat(node.send(issuer, "POST /v1/apiKeys", "{'name':'app','role':'STAFF'}")
                            .statusCode())
                    .isEqualTo(200);
        }

        assertThat(DataTools.restore(into(backup, "new"), Optional.of(folder.resolve("old"))))
                .contains("stay withdrawn: api:app");
    }

    @Test
    void keyOfADemotedOwnerEndsUnlessItWasAdopted() throws IOException {
        environment = Map.of("DLSMS_SAMPLE_DATA", "true");
        try (var node = start("old")) {
            node.ok("PATCH /v1/users/1", "{'role':'STAFF'}");
            String owner =
                    node.field("token", "POST /v1/sessions", "{'student_id':'S2021001','password':'password123'}");
            for (String name : List.of("adopted", "left")) {
                String key = node.send(owner, "POST /v1/apiKeys", "{'name':'%s','role':'STAFF'}".formatted(name))
                        .body();
                remember(
                        name,
                        JsonParser.parseString(key)
                                .getAsJsonObject()
                                .get("token")
                                .getAsString(),
                        "GET /v1/node",
                        "");
            }
        }
        Path backup = backup("old");
        try (var node = start("old")) {
            node.ok("POST /v1/users/student:api:adopted:adoptKeys", "{}");
            node.ok("PATCH /v1/users/1", "{'role':'STUDENT'}");
        }

        assertThat(DataTools.restore(into(backup, "new"), Optional.of(folder.resolve("old"))))
                .contains("stay withdrawn: S2021001, api:left");

        try (var node = start("new")) {
            assertThat(accepted(node)).containsExactly("adopted");
            node.ok("PATCH /v1/users/1", "{'role':'STUDENT'}");
            assertThat(accepted(node)).containsExactly("adopted");
        }
    }

    @Test
    void sessionThatCasHasEndedStaysEnded() throws IOException {
        Path backup = backup("old");
        Instant signIn = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        var user = new UserId(1);
        try (var node = TestNode.withSampleData(folder.resolve("old"))) {
            node.gateway.change(
                    Call.bySystem("", Duration.ofMinutes(1)),
                    new PrivacyCommand.EndSession(user, signIn, Optional.empty()),
                    User.class);
        }

        DataTools.restore(into(backup, "new"), Optional.of(folder.resolve("old")));

        assertThat(state("new")
                        .user(user)
                        .orElseThrow()
                        .details()
                        .access()
                        .endedSessions()
                        .signIns())
                .containsExactly(signIn);
    }

    @Test
    void sessionStaysEndedInABackupOfAnOutdatedLevel() throws IOException {
        environment = CONFIGURED;
        StoppedFolder.setLevel(folder.resolve("old"), Level.THREE);
        Path backup = backup("old");
        StoppedFolder.setLevel(folder.resolve("old"), Level.NEWEST);
        try (var node = start("old")) {
            for (String id : List.of("S2021001", "S2021002")) {
                String account = "{'student_id':'%s','password':'password123'}".formatted(id);
                String token = node.field("token", "POST /v1/sessions", account);
                remember(id, token, "GET /v1/sessions/current", "");
                if (id.equals("S2021001")) {
                    node.send(token, "DELETE /v1/sessions/current", "");
                }
            }
            assertThat(accepted(node)).containsExactly("S2021002");
        }

        DataTools.restore(into(backup, "new"), Optional.of(folder.resolve("old")));

        assertThat(DataTools.verify(folder.resolve("new")).isValid()).isTrue();
        assertThat(accepted("new")).containsExactly("S2021002");
    }

    @Test
    void sessionsEnd() throws IOException {
        try (var node = start("old")) {
            String token =
                    node.field("token", "POST /v1/sessions", "{'student_id':'S2021001','password':'password123'}");
            remember("session", token, "GET /v1/branches", "");
            assertThat(accepted(node)).containsExactly("session");
        }
        restore(backup("old"), "new", false);

        assertThat(accepted("new")).isEmpty();
    }

    @Test
    void withdrawnKeysStayWithdrawnAndTheirReplacementsWork() throws IOException {
        issueEmailLink(1);
        try (var node = start("old")) {
            for (String name : List.of("kept", "stolen", "erased", "demoted")) {
                issueKeys(node, name);
            }
            issueCalendar(node, "leaked", "4");
            issueCode(node, 3);
            addWebhook(node);
        }
        Path backup = backup("old");
        awaitNextSecond();
        try (var node = start("old")) {
            node.ok("POST /v1/users/1:signOut", "{}");
            node.ok("POST /v1/users/3:createCode", "{}");
            node.ok("POST /v1/users/student:api:stolen:signOut", "{}");
            node.ok("POST /v1/apiKeys", "{'name':'demoted','role':'STUDENT'}");
            node.ok("POST /v1/users/student:api:erased:erase", "{}");
            node.ok("DELETE /v1/webhooks/portal", "");
            renewCalendar(node, "replacement");
            issueKeys(node, "later");
        }

        assertThat(DataTools.restore(into(backup, "new"), Optional.of(folder.resolve("old"))))
                .contains(
                        "stay withdrawn: api:stolen, api:erased, api:demoted, S2021001, S2021003, S2021004",
                        "lost accounts and devices: api:later",
                        "or block again: api:demoted",
                        "added again: portal")
                .doesNotContain("may be valid again");
        assertThat(DataTools.verify(folder.resolve("new")).isValid()).isTrue();
        assertThat(subscribers("new")).containsExactly(2);
        var expected = List.of("kept API", "kept calendar", "kept gate", "kept screen", "replacement");
        assertThat(accepted("new")).isEqualTo(expected);
        restore(backup, "new", false);
        assertThat(accepted("new")).as("after a second restore over the first").isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void lostKeysDoNotOpenAccountsThatGetTheSameId(boolean hasConfiguredSecret) throws IOException {
        environment = hasConfiguredSecret ? CONFIGURED : Map.of();
        Path backup = backup("old");
        recover("old");
        try (var node = start("old")) {
            issueKeys(node, "recovered");
            renewCalendar(node, "lost renewal");
        }
        restore(backup, "trial", false);
        restore(backup, "new", false);
        int id;
        try (var node = start("trial")) {
            id = issueKeys(node, "trial");
        }
        awaitNextSecond();

        try (var node = start("new")) {
            assertThat(accepted(node)).isEmpty();
            assertThat(issueKeys(node, "new")).isEqualTo(id);
            renewCalendar(node, "new renewal");
            assertThat(accepted(node)).hasSize(5).allMatch(name -> name.startsWith("new "));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void renewingTheSecretsEndsAllKeys(boolean hasConfiguredSecret) throws IOException {
        environment = hasConfiguredSecret ? CONFIGURED : Map.of();
        issueEmailLink(1);
        try (var node = start("old")) {
            issueKeys(node, "door");
            issueCode(node, 3);
            rememberPushKey(node);
            addWebhook(node);
        }
        restore(backup("old"), "second", false);
        awaitNextSecond();

        assertThat(restore(backup("second"), "new", true)).contains("need a new key: api:door", "DLSMS_JWT_SECRET");
        assertThat(subscribers("new")).isEmpty();
        LibraryState state = state("new");
        assertThat(state.cluster().orElseThrow().predecessors()).isEmpty();
        assertThat(state.messages().webhook("portal").orElseThrow().isEnabled()).isFalse();
        try (var node = start("new")) {
            assertThat(accepted(node)).isEmpty();
            issueKeys(node, "door");
            assertThat(accepted(node)).hasSize(4);
        }
    }

    @Test
    void apiKeysThatEndedWithAChangeOfTheTokenSecretStayInvalid() throws IOException {
        try (var node = start("old")) {
            issueKeys(node, "door");
        }
        environment = CONFIGURED;
        restore(backup("old"), "new", false);

        assertThat(accepted("new")).containsExactly("door calendar", "door gate", "door screen");
    }

    @ParameterizedTest
    @EnumSource(from = "THIRD")
    void keysAndCalendarIdsOfAReleaseSurvive(ReleasedVersion version) throws IOException {
        Path home = version.home();
        Path backup = folder.resolve("released.backup");
        String event;
        try (var node = DataFolderNode.startReleased(home, folder.resolve("released"))) {
            issueKeys(node, "door");
            issueCode(node, 3);
            node.reserve(1, 1);
            event = node.events(1).getFirst().getUid().getValue();
            node.backUp(backup);
        }
        restore(backup, "new", false);

        try (var node = start("new")) {
            assertThat(accepted(node)).containsExactlyElementsOf(keys.keySet());
            node.awaitNewestLevel();
            assertThat(node.events(1).getFirst().getUid().getValue()).isEqualTo(event);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"age-encryption.org/v1\n-> X25519", "-----BEGIN AGE ENCRYPTED FILE-----\n"})
    void encryptedBackupIsRefusedWithTheCommandThatDecryptsIt(String start) throws IOException {
        Path file = Files.writeString(folder.resolve("lib.backup.age"), start);

        assertThatThrownBy(() -> DataTools.restore(into(file, "new"), Optional.of(folder.resolve("old"))))
                .hasMessageContaining("age --decrypt");
        assertThat(folder.resolve("new")).doesNotExist();
    }

    /** Issues four kinds of key for one program, and returns the id of its account. */
    private int issueKeys(DataFolderNode node, String name) {
        var made = node.ok("POST /v1/apiKeys", "{'name':'%s','role':'STAFF'}".formatted(name));
        remember(name + " API", made.get("token").getAsString(), "GET /v1/users", "");
        String device = "{'name':'%s','kind':'%s','branch':'Main Library'}";
        String screen = node.field("key", "POST /v1/deviceKeys", device.formatted(name, "SCREEN"));
        remember(name + " screen", "", "POST /v1/presence:code", "{'key':'%s'}".formatted(screen));
        String gate = node.field("key", "POST /v1/deviceKeys", device.formatted(name, "GATE"));
        remember(
                name + " gate",
                "",
                "POST /v1/passages",
                "{'key':'%s','card':'04A1','direction':'IN','time':'%s'}".formatted(gate, Instant.now()));
        issueCalendar(node, name + " calendar", "student:api:" + name);
        return made.getAsJsonObject("user").get("id").getAsInt();
    }

    private void issueRoomKeys(DataFolderNode node) {
        String device = "{'name':'Room','kind':'%s','branch':'Main Library','seat_id':1}";
        String lock = node.field("key", "POST /v1/deviceKeys", device.formatted("DOOR"));
        remember("room lock", "", "POST /v1/door:open", "{'key':'%s','card':'04A1'}".formatted(lock));
        String path = node.field("calendar_path", "POST /v1/deviceKeys", device.formatted("CALENDAR"));
        remember("room calendar", "", "GET " + path, "");
    }

    private void issueCalendar(DataFolderNode node, String name, String user) {
        remember(name, "", "GET " + node.field("path", "GET /v1/users/" + user + "/calendarAddress", ""), "");
    }

    private void renewCalendar(DataFolderNode node, String name) {
        node.ok("POST /v1/users/4/calendarAddress:renew", "{}");
        issueCalendar(node, name, "4");
    }

    private void issueCode(DataFolderNode node, int user) {
        String code = node.field("code", "POST /v1/users/" + user + ":createCode", "{}");
        remember(
                "code",
                "",
                "POST /v1/sessions:redeem",
                "{'student_id':'S202100%d','code':'%s','password':'correct horse'}".formatted(user, code));
    }

    private void issueEmailLink(int number) {
        LibraryState state = state("old");
        User user = state.user(new UserId(number)).orElseThrow();
        var link = new ActionLink(
                ActionLink.Action.LEAVE_WAITLIST,
                user.id(),
                1,
                Instant.now(),
                Instant.now().plusSeconds(3_600));
        String path = new ActionLinks(state.cluster().orElseThrow()::tokenSecret).path(link, user);
        remember("email link", "", "GET " + path.replace(ActionLinks.PATH_PREFIX, "/v1/actionLinks/"), "");
    }

    private void rememberPushKey(DataFolderNode node) {
        String call = "GET /v1/users/1/messageSettings";
        String key = node.field("push_key", call, "");
        keys.put("push", later -> later.field("push_key", call, "").equals(key));
    }

    private static void addWebhook(DataFolderNode node) {
        node.ok("POST /v1/webhooks", "{'name':'portal','url':'%s/unused'}".formatted(node.address()));
    }

    private void remember(String name, String token, String call, String body) {
        keys.put(name, node -> node.send(token, call, body).statusCode() == 200);
    }

    private List<String> accepted(String data) {
        try (var node = start(data)) {
            return accepted(node);
        }
    }

    private List<String> accepted(DataFolderNode node) {
        return keys.keySet().stream().filter(name -> keys.get(name).test(node)).toList();
    }

    private List<Integer> subscribers(String data) {
        return state(data).users().stream()
                .filter(user -> !user.details().subscriptions().isEmpty())
                .map(User::number)
                .toList();
    }

    // Tokens and calendar renewals count whole seconds.
    private static void awaitNextSecond() {
        Instant next = Instant.now().plusSeconds(1);
        await().until(() -> Instant.now().isAfter(next));
    }

    private DataFolderNode start(String data) {
        return DataFolderNode.start(folder.resolve(data), environment);
    }

    private LibraryState state(String data) {
        try (var database = new RocksDatabase(folder.resolve(data), new NodeId("n1"))) {
            var state = new LibraryState(Policy.DEFAULT);
            new LibraryStore(database).load(state);
            return state;
        }
    }

    private Path backup(String data) throws IOException {
        return DataFolderNode.backUpStopped(folder.resolve(data));
    }

    private void recover(String data) {
        DataFolderNode.recover(folder.resolve(data));
    }

    private String restore(Path backup, String data, boolean renewSecrets) {
        return DataTools.restore(into(backup, data), Optional.empty(), renewSecrets);
    }

    private DataTools.RestoreOptions into(Path backup, String data) {
        return new DataTools.RestoreOptions(
                backup, folder.resolve(data), Optional.empty(), Optional.empty(), true, true);
    }
}
