package dlsms.feature.messages.mail;

import static dlsms.feature.messages.mail.DeliveryReportTest.failed;
import static dlsms.feature.messages.mail.DeliveryReportTest.report;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.icegreen.greenmail.user.GreenMailUser;
import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.GreenMailUtil;
import dlsms.core.model.ProfileField;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.value.UserId;
import dlsms.feature.messages.mail.BounceReader.BounceKind;
import dlsms.service.Call;
import dlsms.service.TestNode;
import jakarta.mail.Flags;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how a real node reads bounce reports from a real IMAP server. */
class BounceReaderTest {

    private static final UserId ANN = new UserId(4);
    private static final String ADDRESS = "ann@uni.example";
    private static final String UNKNOWN = failed("5.1.1", "550 no such user");
    private static final Call CALL = Call.bySystem("", Duration.ofSeconds(20));

    private final GreenMail server = MailServers.of("imap", "imaps");
    private final List<BounceKind> findings = new ArrayList<>();
    private GreenMailUser inbox;
    private TestNode node;
    private BounceTokens tokens;

    @BeforeEach
    void open(@TempDir Path folder) {
        server.start();
        inbox = server.setUser("seats@uni.example", "seats", "secret");
        node = TestNode.withSampleData(folder);
        tokens = new BounceTokens(node.gateway::clusterSecret, node.gateway::now);
        var change = UserChange.NONE.with(ProfileField.EMAIL, Optional.of(ADDRESS));
        node.gateway.propose(CALL, new LibraryCommand.ChangeUser(ANN, change));
    }

    @AfterEach
    void close() {
        node.close();
        server.stop();
    }

    private String plain() {
        return "imap://seats@127.0.0.1:" + server.getImap().getPort() + "?tls=off";
    }

    private static BounceMailbox mailbox(String address, String password) {
        return new BounceMailbox(
                new MailSettings.Mailbox(MailSettings.Server.parseMailbox(address), password), Optional.empty());
    }

    /** Polls the mailbox with a new reader, as a new leader would, so that no state carries over. */
    private Duration pollMailbox(String password) {
        try (var mailbox = mailbox(plain(), password)) {
            return new BounceReader(node.gateway, mailbox, tokens, findings::add).pollMailbox();
        }
    }

    private void deliver(String mail) {
        inbox.deliver(GreenMailUtil.newMimeMessage(mail.replace("\n", "\r\n")));
    }

    private boolean isMarked() {
        return node.gateway
                .read(CALL, state -> state.user(ANN))
                .orElseThrow()
                .details()
                .profile()
                .bouncedAt()
                .isPresent();
    }

    @Test
    void bounceMarksTheAddressOnceAndOtherEmailsStayUnread() {
        deliver("From: ann@uni.example\nAuto-Submitted: auto-replied\nSubject: Out of office\n\nBack on Monday\n");
        deliver(report(tokens.create(ANN, ADDRESS), UNKNOWN));
        pollMailbox("secret");
        pollMailbox("secret");
        assertThat(findings).containsExactly(BounceKind.UNKNOWN_ADDRESS);
        assertThat(isMarked()).isTrue();
        assertThat(server.getReceivedMessages())
                .extracting(mail -> mail.isSet(Flags.Flag.SEEN))
                .containsExactly(false, true);
    }

    @Test
    void fullMailboxAndDelayReportsDoNotMarkTheAddress() {
        deliver(report(tokens.create(ANN, ADDRESS), failed("5.2.2", "552 no room")));
        deliver(report(tokens.create(ANN, ADDRESS), "Action: delayed\nStatus: 4.4.1"));
        pollMailbox("secret");
        assertThat(findings).containsExactly(BounceKind.OTHER_FAILURE, BounceKind.IGNORED);
        assertThat(isMarked()).isFalse();
    }

    @Test
    void forgedExpiredAndOldAddressBouncesAreIgnored() {
        Instant past = node.gateway.now().minus(Duration.ofDays(BounceTokens.AGE_DAYS_MAX + 1));
        List<String> wrong = List.of(
                "nonsense",
                tokens.create(ANN, "former@uni.example"),
                tokens.create(new UserId(999), ADDRESS),
                tokens.create(new UserId(5), ADDRESS).replaceFirst("5", "4"),
                new BounceTokens(() -> new byte[32], node.gateway::now).create(ANN, ADDRESS),
                new BounceTokens(node.gateway::clusterSecret, () -> past).create(ANN, ADDRESS));
        wrong.forEach(token -> deliver(report(token, UNKNOWN)));
        pollMailbox("secret");
        assertThat(findings).hasSameSizeAs(wrong).containsOnly(BounceKind.IGNORED);
        assertThat(isMarked()).isFalse();
    }

    @Test
    void bounceThatCouldNotBeStoredIsReadAgain() throws Exception {
        deliver(report("t", UNKNOWN));
        try (var mailbox = mailbox(plain(), "secret")) {
            assertThatThrownBy(() -> mailbox.read(report -> {
                        throw new IllegalStateException("no majority");
                    }))
                    .hasMessage("no majority");
            List<DeliveryReport> reports = new ArrayList<>();
            mailbox.read(reports::add);
            mailbox.read(reports::add);
            assertThat(reports).hasSize(1);
        }
    }

    @Test
    void wrongMailboxSettingsProduceAHelpfulError() {
        assertThat(pollMailbox("wrong")).isEqualTo(MailFault.PASSWORD_RETRY_DELAY);
        assertThat(mailbox(plain(), "wrong").testConnection().orElseThrow()).contains("--mail-bounces-password-file");
        assertThat(mailbox(plain().replace("?tls=off", ""), "secret")
                        .testConnection()
                        .orElseThrow())
                .contains("STARTTLS required");
        assertThat(mailbox("imaps://seats@127.0.0.1:" + server.getImaps().getPort(), "secret")
                        .testConnection()
                        .orElseThrow())
                .contains("--mail-ca");
    }
}
