package dlsms.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dlsms.server.config.NodeOption;
import dlsms.server.exit.ExitCode;
import dlsms.tier.Tier;
import dlsms.wire.v1.DataPlace;
import dlsms.wire.v1.PrivacyRecord;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the commands that print the record of processing activities and export a user's data. */
@Tier.All
class PrivacyCommandTest {

    private static CliTestNode start(Path folder, Map<NodeOption, String> options) {
        var node = new CliTestNode(folder, options);
        await().atMost(Duration.ofMinutes(1))
                .until(() -> node.type("user", "find", "Jack").out().contains("S2021010"));
        return node;
    }

    @Test
    void privacyRecordReflectsTheSettingsAndUserDataIsExported(@TempDir Path folder) throws Exception {
        try (var node = start(folder, Map.of())) {
            assertThat(node.type("privacy").out())
                    .startsWith("# Record of processing activities")
                    .contains("400 days after the end", "No period is set after which unused accounts end")
                    .contains("**Not set up:** PostgreSQL, Redis, Mail server, Push services of browsers, Webhooks,"
                            + " Sign-in services, Nightly backups")
                    .doesNotContain("Operators", "Alice", "S2021001");
            await().until(() ->
                    node.type("retention", "--keep-names", "forever").code() == 0);
            assertThat(node.type("privacy").out()).contains("How long: forever");
            node.type("retention", "400");
            node.type("user", "change", "S2021002", "--role", "operator", "--card", "B7");
            assertThat(node.type("privacy").out()).contains("400 days after the end", "**Operators (1):**");
            assertThat(node.type("retention", "--keep-names", "60").code()).isZero();
            assertThat(node.type("accounts", "unused", "18").code()).isZero();
            assertThat(node.type("privacy").out())
                    .contains("60 days after the end", "older than 60 days", "not been used for 18 months")
                    .doesNotContain("No period is set");
            assertThat(node.type("privacy", "--json").out())
                    .contains("\"keep_names_days\":60", "\"unused_account_months\":18");
            savesAFile(node, folder.resolve("bob.json"));
        }
    }

    private static void savesAFile(CliTestNode node, Path file) throws Exception {
        assertThat(node.type("user", "data", "nobody", file.toString()).code()).isNotZero();
        assertThat(file).doesNotExist();
        assertThat(node.type("user", "data", "S2021002", file.toString()).code())
                .isZero();
        JsonObject data = JsonParser.parseString(Files.readString(file)).getAsJsonObject();
        assertThat(data.getAsJsonObject("account").get("card").getAsString()).isEqualTo("B7");
        assertThat(data.get("audit_entries").toString())
                .contains("UserRegistered", "→ B7")
                .doesNotContain("Alice");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        assertThat(node.type("user", "data", "S2021002", file.toString()).code())
                .isEqualTo(ExitCode.ALREADY_THERE.number());
    }

    /** Every configured server points to one test socket, which closes each connection. */
    @Test
    void privacyRecordListsEachServerWithoutItsPassword(@TempDir Path folder) throws Exception {
        try (var socket = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            Thread.startVirtualThread(() -> hangUp(socket));
            String at = "127.0.0.1:" + socket.getLocalPort();
            try (var node = start(folder, everything(at, folder))) {
                await().until(() -> node.type("webhook", "add", "sms", "http://" + at + "/hush")
                                .code()
                        == 0);
                String text = node.type("privacy").out();
                Files.writeString(Path.of("target/privacy.md"), text);
                assertThat(text)
                        .contains("postgresql://" + at + "/seats", "redis://" + at, "sms at 127.0.0.1")
                        .contains("CAS at http://" + at, "n1: " + folder, "Mails go to the mail server unencrypted")
                        .doesNotContain("hush", "whsec_", "Not set up");
                JsonObject json = JsonParser.parseString(
                                node.type("privacy", "--json").out())
                        .getAsJsonObject();
                assertThat(json.getAsJsonArray("places"))
                        .hasSize(10)
                        .allMatch(place -> place.getAsJsonObject().get("on").getAsBoolean());
                CliTestNode.Said saved = node.type(
                        "user", "data", "S2021001", folder.resolve("a.json").toString());
                assertThat(saved.out()).contains("is written", "audit_entries may lack entries");
                assertThat(saved.code()).isEqualTo(ExitCode.PROBLEMS_FOUND.number());
            }
        }
    }

    private static void hangUp(ServerSocket socket) {
        try {
            while (true) {
                socket.accept().close();
            }
        } catch (java.io.IOException e) {
            // The socket was closed at the end of the test.
        }
    }

    private static Map<NodeOption, String> everything(String at, Path folder) {
        return Map.of(
                NodeOption.POSTGRES, "postgresql://dlsms:hush@" + at + "/seats",
                NodeOption.REDIS, "redis://:hush@" + at,
                NodeOption.MAIL_SERVER, "smtp://" + at + "?tls=off",
                NodeOption.MAIL_FROM, "seats@uni.example",
                NodeOption.SITE, "http://" + at,
                NodeOption.PUSH_SERVICES, "http://" + at,
                NodeOption.WEBHOOK_HOSTS, "127.0.0.1",
                NodeOption.CAS, "http://" + at + "/cas",
                NodeOption.BACKUPS, folder.toString());
    }

    @Test
    void privacyRecordMergesAllNodesAndWarnsAboutAMissingNode() {
        var off = DataPlace.newBuilder().setId("backups");
        var on = off.clone().setOn(true).addAddresses("n2: /backups").setWhat("All data.");
        var node = PrivacyRecord.newBuilder().addAllNodes(List.of("n1", "n2", "n3"));
        PrivacyRecord whole = PrivacyCommand.merge(List.of(
                node.clone().setNode("n1").addPlaces(off).addSafeguards("TLS").build(),
                node.clone().setNode("n2").addPlaces(on).addWarnings("No TLS").build()));
        assertThat(whole.getPlacesList()).containsExactly(on.build());
        assertThat(whole.getSafeguardsList()).isEmpty();
        assertThat(whole.getWarningsList()).hasSize(2).contains("No TLS").anyMatch(text -> text.contains("of n3."));
    }
}
