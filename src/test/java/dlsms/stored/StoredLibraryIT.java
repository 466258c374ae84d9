package dlsms.stored;

import static dlsms.process.ReleasedVersion.FIRST;
import static dlsms.process.ReleasedVersion.FOURTH;
import static dlsms.process.ReleasedVersion.PREVIOUS;
import static dlsms.process.ReleasedVersion.SIXTH;
import static dlsms.process.ReleasedVersion.THIRD;
import static dlsms.stored.LibraryContent.ADA;
import static dlsms.stored.LibraryContent.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import dlsms.core.model.value.Level;
import dlsms.process.ReleasedVersion;
import dlsms.process.Tool;
import dlsms.stored.StoredLibrary.Recording;
import dlsms.tier.Tier;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Opens the library of each release with the current version, from its folder and from its backup. */
class StoredLibraryIT {

    /** Long enough for the authenticator app to show a new code. */
    private static final Duration DOWNTIME = Duration.ofMinutes(1);

    @AutoClose
    private final Receivers receivers = new Receivers();

    @Test
    @Tier.All
    void folderOfThePreviousReleaseOpensWithEqualValues() throws GeneralSecurityException {
        folderOpensWithEqualValues(() -> StoredLibrary.of(PREVIOUS));
    }

    @Test
    @Tier.Release
    void backupOfThePreviousReleaseOpensWithEqualValues() throws GeneralSecurityException {
        backupOpensWithEqualValues(() -> StoredLibrary.of(PREVIOUS));
    }

    static Stream<Named<Supplier<StoredLibrary>>> otherLibraries() {
        Stream<Named<Supplier<StoredLibrary>>> founded = Stream.of(ReleasedVersion.values())
                .filter(version -> version != PREVIOUS)
                .map(version -> Named.of("level " + version.level, () -> StoredLibrary.of(version)));
        Supplier<StoredLibrary> upgraded = () -> StoredLibrary.upgradedThrough(List.of(FIRST, THIRD, FOURTH, SIXTH));
        return Stream.concat(founded, Stream.of(Named.of("upgraded through levels 0, 2, 3 and 5", upgraded)));
    }

    @ParameterizedTest
    @MethodSource("otherLibraries")
    @Tier.Release
    void folderOpensWithEqualValues(Supplier<StoredLibrary> fixture) throws GeneralSecurityException {
        StoredLibrary library = fixture.get();
        Recording recording = library.recording();
        try (LibraryNode node = prepareNode(recording)) {
            library.copyTo(node.data());
            node.start(Level.NEWEST.number());
            assertEqualValues(node, recording, ExpectedChanges.afterUpgrade(recording));
            assertThat(node.sessionStatus(recording.issued().get("session"))).isEqualTo(200);
            assertCredentialsWork(node, recording);
            assertWritesUseHiddenValues(node, recording);
            node.stop();
            assertThat(FolderContent.missingKinds(node.data(), recording.level()))
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @MethodSource("otherLibraries")
    @Tier.Release
    void backupOpensWithEqualValues(Supplier<StoredLibrary> fixture) throws GeneralSecurityException {
        StoredLibrary library = fixture.get();
        Recording recording = library.recording();
        try (LibraryNode node = prepareNode(recording)) {
            List<String> restore =
                    List.of("restore", library.backup().toString(), "--data", "" + node.data(), "--no-newer-folder");
            Tool.Result result = Tool.run("bin/dlsms", restore, node.clockVariables());
            assertThat(result.exitCode()).as(result.output()).isZero();
            node.start(Level.NEWEST.number());
            assertEqualValues(node, recording, ExpectedChanges.afterRestore(recording));
            assertThat(node.sessionStatus(recording.issued().get("session"))).isEqualTo(401);
            assertCredentialsWork(node, recording);
            assertWritesUseHiddenValues(node, recording);
        }
    }

    private LibraryNode prepareNode(Recording recording) {
        var options = new ArrayList<>(receivers.proxyOptions());
        options.addAll(receivers.nodeOptions(recording.issued().get("receiver")));
        return new LibraryNode(
                Path.of("").toAbsolutePath(), Instant.parse(recording.time()).plus(DOWNTIME), options);
    }

    private static void assertEqualValues(LibraryNode node, Recording recording, Map<String, String> expected) {
        Map<String, String> answers = Answers.of(node, recording.level(), recording.issued());
        List<String> differences = expected.entrySet().stream()
                .filter(value -> !value.getValue().equals(answers.get(value.getKey())))
                .map(value -> value.getKey() + " was " + value.getValue() + " and is " + answers.get(value.getKey()))
                .toList();
        System.out.printf(
                "level %d: %d of %d values compared%n",
                recording.level(), expected.size(), recording.answers().size());
        assertThat(differences).isEmpty();
    }

    /** Checks the stored values that no answer shows, through their effect on later writes. */
    private static void assertWritesUseHiddenValues(LibraryNode node, Recording recording) {
        if (recording.level() < 7) {
            return;
        }
        node.call("POST /v1/branches/Main/loanPlaces", "{'kind':'LOCKER','area':'Lockers','labels':'L9'}");
        String deletedPlace = recording.issued().get("deleted-place");
        assertThat(node.call("GET /v1/branches/Main/loanPlaces", "").getAsJsonArray("places"))
                .as("the id of a deleted place is not reused")
                .noneMatch(
                        place -> place.getAsJsonObject().get("id").getAsString().equals(deletedPlace));

        JsonObject report = LibraryContent.importUsers(node, """
                student_id,name,group
                imported,Imported,history
                S2,Ben Müller,law
                self-registered,Registered,history
                """);
        assertThat(report.get("ended_password_count").getAsInt())
                .as("an import ends the passwords of self-registered accounts, even of one that has a card")
                .isEqualTo(2);
        assertThat(node.call("GET /v1/users/student:imported", "").getAsJsonArray("groups"))
                .as("an import keeps the group that staff have added")
                .map(JsonElement::getAsString)
                .containsExactlyInAnyOrder("history", "tutors");
    }

    private void assertCredentialsWork(LibraryNode node, Recording recording) throws GeneralSecurityException {
        Map<String, String> issued = recording.issued();
        String signIn = "{'student_id':'%s','password':'%s'}";
        node.callWith("", "POST /v1/sessions", signIn, "S" + ADA, PASSWORD);
        JsonObject librarian = node.signInWithNewApp("L1", PASSWORD);
        if (recording.level() >= 7) {
            assertThat(librarian.get("retention_undecided")).isIn(null, new JsonPrimitive(false));
        }
        if (recording.level() >= 1) {
            node.callWith(issued.get("api-key"), "GET /v1/users", "");
            String redeem = "{'student_id':'with-code','code':'%s','password':'another long password'}";
            node.callWith("", "POST /v1/sessions:redeem", redeem, issued.get("code"));
            assertThat(node.sessionStatus(issued.get("ended-session"))).isEqualTo(401);
        }
        if (recording.level() >= 2) {
            node.callWith("", "POST /v1/presence:code", "{'key':'%s'}", issued.get("screen-key"));
            String passage = "{'key':'%s','card':'CARD-2','direction':'IN','time':'%s'}";
            node.callWith("", "POST /v1/passages", passage, issued.get("gate-key"), node.now());
            assertWebhookIsSigned(node, recording);
        }
        if (recording.level() >= 3) {
            node.callWith("", "POST /v1/door:open", "{'key':'%s','card':'CARD-2'}", issued.get("door-key"));
        }
        if (recording.level() >= 4) {
            assertThat(node.send("", "POST /v1/sessions", signIn.formatted("two-factors", PASSWORD))
                            .body())
                    .asString()
                    .contains("SECOND_FACTOR_NEEDED");
            String code = node.authenticatorCode(issued.get("authenticator-secret"));
            String withCode = "{'student_id':'two-factors','password':'%s','second_factor_code':'%s'}";
            node.callWith("", "POST /v1/sessions", withCode, PASSWORD, code);
        }
    }

    private void assertWebhookIsSigned(LibraryNode node, Recording recording) throws GeneralSecurityException {
        node.call("POST /v1/webhooks/sms:test", "{}");
        await("the webhook is called").until(() -> !receivers.webhookCalls().isEmpty());
        Receivers.WebhookCall call = receivers.webhookCalls().getFirst();
        String secret = recording.issued().get("webhook-secret").replace("whsec_", "");
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(Base64.getDecoder().decode(secret), mac.getAlgorithm()));
        byte[] signature = mac.doFinal(call.signedText().getBytes(StandardCharsets.UTF_8));
        assertThat(call.signature()).isEqualTo("v1," + Base64.getEncoder().encodeToString(signature));
        if (recording.level() >= 3) {
            assertThat(call.authorization()).isEqualTo("Bearer receiver-token");
        }
    }
}
