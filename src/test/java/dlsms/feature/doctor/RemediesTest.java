package dlsms.feature.doctor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dlsms.cli.EmbeddedTool;
import dlsms.core.model.UpgradeHold;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Role;
import dlsms.http.JsonCalls;
import dlsms.http.LaneLibrary;
import dlsms.http.WebNode;
import dlsms.process.Tool;
import dlsms.service.Call;
import dlsms.service.TestNode;
import dlsms.service.grpc.GrpcTestNode;
import dlsms.tier.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Causes findings on a real node, does exactly what they say, and checks that this resolves them. */
@Tier.All
class RemediesTest {

    private static final String BEFORE_COMMAND = ", run: ";

    @TempDir
    private Path folder;

    private WebNode node;
    private GrpcTestNode grpc;
    private LaneLibrary lane;

    @BeforeEach
    void start() throws IOException {
        node = new WebNode(TestNode.withSampleData(folder.resolve("n1")));
        grpc = GrpcTestNode.forNode(node.testNode);
        lane = new LaneLibrary(node);
        lane.addSeat("'area':'A'");
    }

    @AfterEach
    void stop() {
        grpc.close();
        node.close();
    }

    /** A new command needs a test here, or in src/test/installation if it needs servers. */
    @Test
    void noOtherRemedyHasACommand() {
        assertThat(Stream.of(Remedy.values())
                        .filter(each -> each.format("x", "y").contains(BEFORE_COMMAND)))
                .containsExactlyInAnyOrder(
                        Remedy.RELEASE_UPGRADE,
                        Remedy.RESIZE_PODS,
                        Remedy.SET_TIME_BACK,
                        Remedy.RENEW_API_KEY,
                        Remedy.ADOPT_KEYS,
                        Remedy.RENEW_CERTIFICATES,
                        Remedy.INSTALL_AUTHORITY_KEY);
    }

    @Test
    void commandReleasesTheUpgrade() throws IOException {
        var hold = new LibraryCommand.Operation(UpgradeHold.HOLD, "test");
        node.testNode.gateway.propose(Call.bySystem("", Duration.ofMinutes(1)), hold);

        follow(awaitFinding("nodes"));

        awaitResolved("nodes");
    }

    @Test
    void commandSetsTheTimeBack() throws IOException {
        node.testNode.clock.advance(Duration.ofHours(5));
        lane.addSeat("'area':'A'");
        node.testNode.clock.advance(Duration.ofHours(-5));

        follow(awaitFinding("clocks"));

        awaitResolved("clocks");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "campus-app | STAFF | /v1/users",
                "-backups | OPERATOR | /v1/cluster/diagnosis",
                "St. Mary's $HOME `app`; 100%s | STUDENT | /v1/users/me"
            })
    void commandRenewsAProgramsKeyWithItsRights(String name, String role, String permittedPath) throws IOException {
        JsonObject old = staff().ok(
                        "POST /v1/apiKeys", "{'name':'%s','role':'%s'}".formatted(name.replace("'", "\\u0027"), role));
        node.testNode.clock.advance(Duration.ofDays(340));

        String output = follow(awaitFinding("keys"));

        assertThat(output).contains("for api:" + name + " until");
        for (String token : List.of(
                old.get("token").getAsString(), output.lines().findFirst().orElseThrow())) {
            var program = new JsonCalls(node, token);
            program.get(permittedPath);
            assertThat(program.get("/v1/users/me").get("id"))
                    .isEqualTo(old.getAsJsonObject("user").get("id"));
        }
        awaitResolved("keys");
    }

    @Test
    void commandGivesALeaversKeyItsRightsBack() throws IOException {
        JsonElement leaver = staff().ok("PATCH /v1/users/1", "{'role':'STAFF'}").get("id");
        JsonObject key = new JsonCalls(node, node.token(leaver.getAsInt(), Role.STAFF))
                .ok("POST /v1/apiKeys", "{'name':'Mary\\u0027s app','role':'STAFF'}");
        staff().ok("PATCH /v1/users/1", "{'role':'STUDENT'}");

        follow(awaitFinding("keys"));

        new JsonCalls(node, key.get("token").getAsString()).get("/v1/users");
        awaitResolved("keys");
    }

    @Test
    void programKeepsItsStaffRole() throws IOException {
        staff().ok("POST /v1/apiKeys", "{'name':'figures','staff_of':{'role':'ANALYST','all_branches':true}}");
        node.testNode.clock.advance(Duration.ofDays(340));

        String token = follow(awaitFinding("keys")).lines().findFirst().orElseThrow();

        new JsonCalls(node, token).get("/v1/branches/Lane/report");
    }

    @ParameterizedTest
    @CsvSource({"SCREEN, GATE, screen", "GATE, SCREEN, gate"})
    void onlyAKeyThatTheDeviceAcceptsEndsTheWarning(String kind, String otherKind, String word) throws IOException {
        JsonElement account = createDeviceKey("Door", kind).get("user_id");
        node.testNode.clock.advance(Duration.ofDays(340));
        assertThat(awaitFinding("keys"))
                .contains("api:Door.", "/staff#screens", "create a " + word + " key")
                .endsWith("See docs/runbook.md#key-expiry");

        for (String command : List.of("dlsms user key Door", "dlsms user key api:Door --staff")) {
            Tool.Result refused = dlsms(command);
            assertThat(refused.exitCode()).isNotZero();
            assertThat(refused.output()).contains("name of a device", "/staff#screens");
        }
        createDeviceKey("Door", otherKind);
        assertThat(findings("keys")).singleElement().asString().contains("create a " + word + " key");

        JsonObject renewed = createDeviceKey("api:Door", kind);

        assertThat(renewed.get("user_id")).isEqualTo(account);
        assertThat(staff().get("/v1/users/" + account).get("role").getAsString())
                .isEqualTo("STUDENT");
        awaitResolved("keys");
        node.testNode.clock.advance(Duration.ofDays(30));
        String key = renewed.get("key").getAsString();
        if (kind.equals("SCREEN")) {
            staff().ok("POST /v1/presence:code", "{'key':'%s'}".formatted(key));
        } else {
            staff().ok(
                            "POST /v1/passages",
                            "{'key':'%s','card':'1','direction':'IN','time':'%s'}"
                                    .formatted(key, node.testNode.clock.now()));
        }
    }

    @Test
    void accountIdNeverGetsASecondPrefixButAnExistingOneKeepsWorking() {
        assertThat(accountOfNewKey("api:new")).isEqualTo("api:new");
        assertThat(accountOfNewKey("API:new")).isEqualTo("api:new");
        assertThat(staff().outcome("POST /v1/apiKeys", "{'name':'api:'}")).isNotEqualTo("OK");

        assertThat(accountOfNewKey("api:api:old")).isEqualTo("api:api:old");
        assertThat(accountOfNewKey("api:old")).isEqualTo("api:api:old");
    }

    @Test
    void idThatIsAlsoAProgramsNameMeansThatProgramAndIsNotAdvised() {
        accountOfNewKey("twin");
        node.testNode.clock.advance(Duration.ofDays(340));
        accountOfNewKey("api:api:twin");

        assertThat(accountOfNewKey("api:twin")).isEqualTo("api:api:twin");
        assertThat(awaitFinding("keys")).endsWith("api:twin. See docs/runbook.md#key-expiry");
        accountOfNewKey("twin");
        awaitResolved("keys");
    }

    private String accountOfNewKey(String name) {
        return staff().ok("POST /v1/apiKeys", "{'name':'%s'}".formatted(name))
                .getAsJsonObject("user")
                .get("student_id")
                .getAsString();
    }

    private JsonObject createDeviceKey(String name, String kind) {
        return staff().ok("POST /v1/deviceKeys", "{'name':'%s','kind':'%s','branch':'Lane'}".formatted(name, kind));
    }

    private JsonCalls staff() {
        return JsonCalls.staff(node);
    }

    private String awaitFinding(String topic) {
        return await().until(() -> findings(topic), found -> found.size() == 1).getFirst();
    }

    private void awaitResolved(String topic) {
        await().untilAsserted(() -> assertThat(findings(topic)).isEmpty());
    }

    private List<String> findings(String topic) {
        return staff().get("/v1/cluster/diagnosis").getAsJsonArray("findings").asList().stream()
                .map(JsonElement::getAsJsonObject)
                .filter(each -> each.get("topic").getAsString().equals(topic))
                .filter(each -> each.get("severity").getAsString().matches("problem|warning"))
                .map(each -> each.get("text").getAsString())
                .toList();
    }

    /** Runs the command with which a finding ends, and returns its output. */
    private String follow(String finding) throws IOException {
        assertThat(finding).contains(BEFORE_COMMAND + "dlsms ");
        Tool.Result result = dlsms(finding.substring(finding.lastIndexOf(BEFORE_COMMAND) + BEFORE_COMMAND.length()));
        assertThat(result.exitCode()).as(result.output()).isZero();
        return result.output();
    }

    /** Has a real shell split the command into words, and runs it against the node. */
    private Tool.Result dlsms(String command) throws IOException {
        var words = new ArrayList<>(Tool.run("/bin/sh", List.of("-c", "dlsms() { printf '%s\\n' \"$@\"; }; " + command))
                .output()
                .lines()
                .toList());
        Path token = Files.writeString(folder.resolve("token"), node.token(0, Role.STAFF));
        words.addAll(List.of("--nodes", "127.0.0.1:" + grpc.port(), "--token-file", token.toString()));
        return EmbeddedTool.run(words);
    }
}
