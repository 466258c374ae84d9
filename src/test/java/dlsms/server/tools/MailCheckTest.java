package dlsms.server.tools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dlsms.feature.messages.mail.ScriptedMailServer;
import dlsms.net.tls.CertificateAuthority;
import dlsms.server.config.NodeOption;
import dlsms.server.exit.FatalCondition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the mail server test explains each problem and how to fix it. */
class MailCheckTest {

    @TempDir
    private Path folder;

    private ScriptedMailServer server;
    private final Map<NodeOption, String> options = new HashMap<>();

    @BeforeEach
    void start() throws Exception {
        var authority = CertificateAuthority.openOrCreate(folder.resolve("ca"), Instant.now());
        server = ScriptedMailServer.secured(authority.issue("mail", List.of("localhost"), Instant.now()));
        options.put(NodeOption.MAIL_SERVER, "smtp://library@uni.example@localhost:" + server.port());
        options.put(
                NodeOption.MAIL_PASSWORD_FILE,
                Files.writeString(folder.resolve("password"), "secret\n").toString());
        options.put(NodeOption.MAIL_FROM, "Bibliothek <seats@uni.example>");
        options.put(NodeOption.MAIL_CA, folder.resolve("ca/ca.crt").toString());
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
    }

    private String problem() {
        return MailCheck.run(options, Map.of(), "ann@uni.example").problem().orElse("");
    }

    private void refuse(String command, String answer) {
        server.answer(line -> line.startsWith(command) ? answer : null);
    }

    @Test
    void validSettingsSendAnEmail() {
        assertThat(problem()).isEmpty();
        assertThat(server.mails())
                .singleElement()
                .asString()
                .contains("From: Bibliothek <seats@uni.example>")
                .contains("To: ann@uni.example");
    }

    @Test
    void ehloNameIsQualifiedAndCanBeSet() {
        assertThat(problem()).isEmpty();
        assertThat(server.commands().getFirst())
                .startsWith("EHLO ")
                .contains(".")
                .doesNotContain("localhost");
        options.put(NodeOption.MAIL_EHLO, "out.uni.example");
        assertThat(problem()).isEmpty();
        assertThat(server.commands()).contains("EHLO out.uni.example");
        assertThatItRefuses(NodeOption.MAIL_EHLO, "localhost", "--mail-ehlo must be a public host name");
        assertThatItRefuses(NodeOption.MAIL_EHLO, "two words.example", "--mail-ehlo must be a public host name");
    }

    @Test
    void senderWithOtherLettersIsSentInPunycodeOrRefused() {
        options.put(NodeOption.MAIL_FROM, "seats@köln.example");
        assertThat(problem()).isEmpty();
        assertThat(server.commands()).contains("MAIL FROM:<seats@xn--kln-sna.example>");
        assertThatItRefuses(NodeOption.MAIL_REPLY_TO, "aleš@uni.example", "is no mail address");
    }

    @Test
    void refusalsByTheMailServerAreReportedWithAdvice() {
        refuse("AUTH", "535 5.7.8 bad credentials");
        assertThat(problem())
                .contains("library@uni.example: 535 5.7.8 bad credentials")
                .contains("--mail-password-file");
        // Postfix rejects a sender only in its reply to RCPT.
        refuse("RCPT", "553 5.7.1 <seats@uni.example>: Sender address rejected: not owned by user library");
        assertThat(problem())
                .contains("refuses the sender Bibliothek <seats@uni.example>")
                .contains("--mail-from");
        refuse("RCPT", "550 5.1.1 no such user");
        assertThat(problem()).isEqualTo("The mail server refuses this address: 550 5.1.1 no such user");
    }

    @Test
    void requiredAuthenticationIsReported() {
        options.put(NodeOption.MAIL_SERVER, "smtp://localhost:" + server.port());
        options.remove(NodeOption.MAIL_PASSWORD_FILE);
        refuse("RCPT", "554 5.7.1 <ann@uni.example>: Relay access denied");

        assertThat(problem()).contains("Relay access denied. Name a user in --mail-server");
    }

    @Test
    void unknownCertificateAuthorityIsReported() {
        options.remove(NodeOption.MAIL_CA);

        assertThat(problem()).contains("--mail-ca");
    }

    @Test
    void portWithoutImplicitTlsIsReported() {
        options.put(NodeOption.MAIL_SERVER, "smtps://library@localhost:" + server.port());

        assertThat(problem()).contains("smtp:// for the others");
    }

    @Test
    void inconsistentOptionsAreRefused() {
        assertThatItRefuses(NodeOption.MAIL_FROM, "nobody", "'nobody' is no mail address");
        assertThatItRefuses(NodeOption.MAIL_FROM, null, "--mail-server needs --mail-from");
        assertThatItRefuses(NodeOption.MAIL_PASSWORD_FILE, null, "the password of library@uni.example is missing");
        assertThatItRefuses(NodeOption.MAIL_SERVER, "mail.uni.example", "is no address, such as smtp://");
        assertThatItRefuses(NodeOption.MAIL_SERVER, "smtp://me:secret@mail.uni.example", "into a file");
        assertThatItRefuses(NodeOption.MAIL_SERVER, "smtps://mail.uni.example?tls=off", "contradicts");
        assertThatItRefuses(NodeOption.MAIL_SERVER, null, "needs --mail-server");
        assertThatItRefuses(NodeOption.MAIL_PER_HOUR, "0", "--mail-per-hour must be 1 to 1000000");
        assertThatItRefuses(NodeOption.MAIL_PER_MINUTE, "0", "--mail-per-minute must be 1 to 100000");
    }

    private void assertThatItRefuses(NodeOption option, String value, String why) {
        Map<NodeOption, String> changed = new HashMap<>(options);
        changed.put(option, value);
        changed.values().removeIf(java.util.Objects::isNull);
        assertThatExceptionOfType(FatalCondition.class)
                .isThrownBy(() -> MailCheck.run(changed, Map.of(), "ann@uni.example"))
                .withMessageContaining(why)
                .withMessageNotContaining("secret");
    }

    @Test
    void bounceMailboxIsTestedToo() {
        options.put(NodeOption.MAIL_BOUNCES, "smtp://seats@localhost");
        assertThatThrownBy(this::problem).hasMessageContaining("such as imaps://");
        options.put(NodeOption.MAIL_BOUNCES, "imaps://localhost");
        assertThatThrownBy(this::problem).hasMessageContaining("user is missing");
        options.put(NodeOption.MAIL_BOUNCES, "imaps://seats@localhost:" + server.port());
        assertThatThrownBy(this::problem).hasMessageContaining("needs --mail-bounces-password-file");
        options.put(NodeOption.MAIL_BOUNCES_PASSWORD_FILE, options.get(NodeOption.MAIL_PASSWORD_FILE));
        assertThat(problem()).startsWith("The mail was sent. The mailbox at localhost:");
    }
}
