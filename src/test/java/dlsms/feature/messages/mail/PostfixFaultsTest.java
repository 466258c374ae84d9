package dlsms.feature.messages.mail;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.feature.messages.SampleMessages;
import dlsms.feature.messages.delivery.DeliveryResult.PermanentFailure;
import dlsms.feature.messages.delivery.DeliveryResult.Sent;
import dlsms.feature.messages.delivery.DeliveryResult.TemporaryFailure;
import dlsms.net.tls.CertificateAuthority;
import dlsms.net.tls.ServerTrust;
import dlsms.servers.CampusMail;
import dlsms.tier.Tier;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** Tests failed deliveries against a real Postfix, which also refuses an EHLO name that is not fully qualified. */
@EnabledIf("dlsms.servers.CampusMail#isThere")
@Tier.Release
class PostfixFaultsTest {

    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final String BEN = "ben@uni.example";

    @TempDir
    private Path folder;

    private final AtomicLong nanos = new AtomicLong();
    private CampusMail server;

    @BeforeEach
    void start(@TempDir Path mailFolder) throws IOException {
        server = new CampusMail(
                mailFolder,
                CertificateAuthority.openOrCreate(folder.resolve("ca"), Instant.now())
                        .issue("mail", List.of("localhost"), Instant.now()));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private MailSender sender(Optional<String> ehlo) {
        var settings = new MailSettings(
                MailSettings.Server.parse("smtp://seats@localhost:" + server.smtpPort),
                Optional.of(CampusMail.PASSWORD),
                "seats@uni.example",
                Optional.empty(),
                Optional.of(ServerTrust.fromFile(folder.resolve("ca/ca.crt")).getSocketFactory()),
                1_000,
                Optional.empty(),
                new EhloName(ehlo, Optional.empty()),
                Optional.empty(),
                Optional.empty());
        return new MailSender(settings, Optional.empty(), nanos::get, PATIENCE);
    }

    @Test
    void badRecipientsDoNotHoldBackAnEmailToAnInternationalDomain() throws Exception {
        try (MailSender sender = sender(Optional.empty())) {
            for (String name : List.of("policy", "closing", "grey")) {
                assertThat(sender.sendTest(name + "@uni.example"))
                        .isInstanceOfSatisfying(
                                TemporaryFailure.class,
                                later -> assertThat(later.problem()).contains(name + "@"));
            }
            for (String name : List.of("full", "refused", "aleš", "kovač")) {
                assertThat(sender.sendTest(name + "@uni.example")).as(name).isInstanceOf(PermanentFailure.class);
            }
            assertThat(sender.sendTest("ben@köln.example")).isEqualTo(new Sent());
        }
        assertThat(server.awaitMailToBen().getHeader("To")).containsExactly("ben@xn--kln-sna.example");
    }

    @Test
    void emailSurvivesACrashOfTheServer() {
        try (MailSender sender = sender(Optional.empty())) {
            assertThat(sender.send(SampleMessages.offer(1), BEN)).isEqualTo(new Sent());
            server.killPostfix();
            assertThat(sender.send(SampleMessages.offer(2), BEN)).isInstanceOf(TemporaryFailure.class);
            assertThat(sender.checkServer()).isPresent();

            server.startPostfix();
            await().atMost(PATIENCE).untilAsserted(() -> {
                nanos.addAndGet(Duration.ofMinutes(2).toNanos());
                assertThat(sender.checkServer()).isEmpty();
            });
            assertThat(sender.send(SampleMessages.offer(2), BEN)).isEqualTo(new Sent());
        }
    }

    @Test
    void refusedEhloNameIsExplained() {
        try (MailSender sender = sender(Optional.of("banned.uni.example"))) {
            assertThat(((TemporaryFailure) sender.sendTest(BEN)).problem())
                    .contains("banned.uni.example", "--mail-ehlo");
        }
    }
}
