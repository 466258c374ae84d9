package dlsms.feature.messages.mail;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import dlsms.feature.messages.SampleMessages;
import dlsms.feature.messages.delivery.DeliveryResult;
import dlsms.feature.messages.delivery.DeliveryResult.PermanentFailure;
import dlsms.feature.messages.delivery.DeliveryResult.Sent;
import dlsms.feature.messages.delivery.DeliveryResult.TemporaryFailure;
import dlsms.feature.messages.text.MessageContent;
import dlsms.net.tls.CertificateAuthority;
import dlsms.net.tls.ServerTrust;
import dlsms.tier.Tier;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests email delivery against a server that imitates the behaviour of university mail servers. */
@Tier.All
class MailSenderTest {

    private static final Duration WAIT_MAX = Duration.ofSeconds(5);

    @TempDir
    private static Path folder;

    private static SSLSocketFactory trust;
    private static Path keys;

    private final AtomicLong nanos = new AtomicLong();
    private ScriptedMailServer server;

    @BeforeEach
    void start() throws Exception {
        if (keys == null) {
            keys = CertificateAuthority.openOrCreate(folder.resolve("ca"), Instant.now())
                    .issue("mail", List.of("localhost"), Instant.now());
            trust = ServerTrust.fromFile(folder.resolve("ca/ca.crt")).getSocketFactory();
        }
        server = ScriptedMailServer.secured(keys);
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
    }

    private MailSettings settings(String address, Optional<SSLSocketFactory> trusted, int perHour) {
        var parsed = MailSettings.Server.parse(address);
        return new MailSettings(
                parsed,
                parsed.user().map(any -> "secret"),
                "seats@uni.example",
                Optional.empty(),
                trusted,
                perHour,
                Optional.empty(),
                new EhloName(Optional.empty(), Optional.empty()),
                Optional.empty(),
                Optional.empty());
    }

    private MailSender sender(String address) {
        return new MailSender(settings(address, Optional.of(trust), 1_000), Optional.empty(), nanos::get, WAIT_MAX);
    }

    private MailSender sender() {
        return sender("smtp://library@localhost:" + server.port());
    }

    private static String problem(DeliveryResult delivery) {
        assertThat(delivery).isInstanceOf(TemporaryFailure.class);
        return ((TemporaryFailure) delivery).problem();
    }

    @Test
    void oneAuthenticatedConnectionSendsManyEmails() {
        try (MailSender sender = sender()) {
            for (int i = 1; i <= 5; i++) {
                assertThat(sender.send(SampleMessages.offer(i), "ann@uni.example"))
                        .isEqualTo(new Sent());
            }
        }

        assertThat(server.mails()).hasSize(5);
        assertThat(server.connections()).isEqualTo(1);
        assertThat(server.commands())
                .filteredOn(each -> each.startsWith("AUTH"))
                .hasSize(1);
        // STARTTLS comes first, so the credentials are never sent unencrypted.
        assertThat(server.commands().subList(0, 2)).element(1).isEqualTo("STARTTLS");
    }

    @Test
    void emailIsSentWhileAllCarrierThreadsAreOccupied() {
        var isDone = new AtomicBoolean();
        var occupied = new AtomicLong();
        int carriers = Runtime.getRuntime().availableProcessors();
        try (MailSender sender = sender()) {
            sender.send(SampleMessages.offer(1), "ann@uni.example"); // loads the classes while the CPU is free
            for (int i = 0; i < carriers; i++) {
                Thread.startVirtualThread(() -> {
                    occupied.incrementAndGet();
                    while (!isDone.get()) {
                        Thread.onSpinWait();
                    }
                });
            }
            await().until(() -> occupied.get() == carriers);
            assertThat(sender.send(SampleMessages.offer(2), "ann@uni.example")).isEqualTo(new Sent());
        } finally {
            isDone.set(true);
        }
    }

    @Test
    void refusedRecipientDoesNotAffectOtherEmails() {
        server.answer(line -> line.contains("gone@") ? "550 5.1.1 <gone@uni.example>: no such user here" : null);
        try (MailSender sender = sender()) {
            assertThat(sender.send(SampleMessages.offer(1), "gone@uni.example"))
                    .isEqualTo(new PermanentFailure(
                            "The mail server refuses this address:"
                                    + " 550 5.1.1 <gone@uni.example>: no such user here",
                            true));
            assertThat(sender.send(SampleMessages.offer(2), "ann@uni.example")).isEqualTo(new Sent());
        }

        assertThat(server.connections()).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            false | MAIL | hang up
            false | RCPT | hang up
            false | DATA | hang up
            false | .    | hang up
            false | RCPT | 550 5.7.1 not now
            false | .    | 554 5.2.2 STOREDRV.Submission.Exception:QuotaExceededException
            false | .    | 554 5.7.1 looks like spam
            false | .    | 554 5.2.252 SendAsDenied; library not allowed to send as seats
            false | RCPT | 550 5.1.8 Access denied, bad outbound sender
            false | RCPT | 554 5.7.1 Relay access denied
            false | .    | 421 4.7.0 try again later, closing connection
            true  | RCPT | 552 5.2.2 this mailbox is full
            true  | .    | 552 5.3.4 too large
            """)
    void emailIsDroppedOnlyForAFaultOfItsRecipientOrContent(boolean isDropped, String command, String answer) {
        server.answer(line -> line.startsWith(command) ? answer : null);
        try (MailSender sender = sender()) {
            assertThat(sender.send(SampleMessages.offer(1), "ann@uni.example"))
                    .isInstanceOf(isDropped ? PermanentFailure.class : TemporaryFailure.class);

            server.answer(line -> null);
            assertThat(sender.send(SampleMessages.offer(2), "ben@uni.example")).isEqualTo(new Sent());
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            MAIL | 550 5.4.5 Daily user sending limit exceeded
            DATA | 550 5.4.5 Daily user sending limit exceeded
            RCPT | 550 5.1.90 daily limit for recipients reached
            .    | 554 5.2.0 STOREDRV.Submission.Exception:SubmissionQuotaExceededException
            """)
    void exhaustedDailyQuotaHoldsBackAllEmails(String command, String answer) {
        server.answer(line -> line.startsWith(command) ? answer : null);
        try (MailSender sender = sender()) {
            assertThat(problem(sender.send(SampleMessages.offer(1), "ann@uni.example")))
                    .contains("accepts no more mail", answer);
            assertThat(sender.isDown()).isTrue();
        }
    }

    @ParameterizedTest
    @CsvSource({"421 4.3.2 shutting down", "554 5.7.1 Relay access denied"})
    void unclearFaultBeginsAnOutageOnlyAtTheThirdRecipient(String answer) {
        server.answer(line -> line.startsWith("RCPT") ? answer : null);
        try (MailSender sender = sender()) {
            for (String name : List.of("ann", "ann", "ann", "ben", "eve")) {
                assertThat(sender.isDown()).isFalse();
                sender.send(SampleMessages.offer(1), name + "@uni.example");
            }
            assertThat(sender.isDown()).isTrue();
        }
    }

    @Test
    void temporaryFailureOfSignInDoesNotBlameThePassword() {
        server.answer(line -> line.startsWith("AUTH") ? "454 4.7.0 Temporary authentication failure" : null);
        try (MailSender sender = sender()) {
            assertThat(problem(sender.sendTest("ann@uni.example"))).contains("can't check passwords at the moment");
        }
    }

    @Test
    void checkSendsNoEmailAndDoesNotRepeatAWrongPassword() {
        try (MailSender sender = sender()) {
            assertThat(sender.checkServer()).isEmpty();
            server.answer(line -> line.startsWith("AUTH") ? "535 5.7.8 authentication failed" : null);
            assertThat(sender.checkServer().orElseThrow()).contains("535");
            assertThat(sender.checkServer().orElseThrow()).contains("535");
        }
        assertThat(server.connections()).isEqualTo(2);
        assertThat(server.mails()).isEmpty();
    }

    @Test
    void checkReportsARefusedSenderUntilAnEmailIsAccepted() {
        try (MailSender sender = sender()) {
            server.answer(line -> line.startsWith("RCPT") ? "553 5.7.1 Sender address rejected: not owned" : null);
            sender.sendTest("ann@uni.example");
            assertThat(sender.checkServer().orElseThrow()).contains("refuses the sender");
            server.answer(line -> null);
            assertThat(sender.sendTest("ann@uni.example").failure()).isEmpty();
            assertThat(sender.checkServer()).isEmpty();
        }
    }

    @Test
    void addressWithOtherLettersIsSentInPunycodeOrRefused() {
        try (MailSender sender = sender()) {
            for (String address : List.of("aleš@uni.example", "kovač@uni.example", "ann@straße.example")) {
                assertThat(sender.send(SampleMessages.offer(1), address))
                        .isInstanceOfSatisfying(
                                PermanentFailure.class,
                                never -> assertThat(never.isUnknownAddress()).isTrue());
            }
            assertThat(sender.send(SampleMessages.offer(2), "ann@köln.example")).isEqualTo(new Sent());
        }
        assertThat(server.commands())
                .filteredOn(each -> each.startsWith("RCPT"))
                .containsExactly("RCPT TO:<ann@xn--kln-sna.example>");
    }

    @Test
    void greylistingPostponesOnlyTheAffectedEmail() {
        Set<String> seen = new HashSet<>();
        server.answer(line -> line.startsWith("RCPT") && seen.add(line) ? "450 4.2.0 Greylisted, try again" : null);
        try (MailSender sender = sender()) {
            DeliveryResult first = sender.send(SampleMessages.offer(1), "ann@uni.example");
            assertThat(problem(first)).contains("450 4.2.0 Greylisted");
            assertThat(((TemporaryFailure) first).retryDelay())
                    .isBetween(Duration.ofSeconds(30), Duration.ofMinutes(5));
            assertThat(sender.send(SampleMessages.offer(1), "ann@uni.example")).isEqualTo(new Sent());
        }
    }

    @Test
    void unreachableServerIsRetriedWithBackoff() throws IOException {
        int port = server.port();
        server.close();
        try (MailSender sender = sender("smtp://localhost:" + port)) {
            assertThat(problem(sender.send(SampleMessages.offer(1), "ann@uni.example")))
                    .isEqualTo("Nothing listens at localhost:" + port);
            try (var back = new ServerSocket(port)) {
                DeliveryResult second = sender.send(SampleMessages.offer(2), "bob@uni.example");
                assertThat(((TemporaryFailure) second).retryDelay()).isEqualTo(Duration.ofSeconds(30));
                back.setSoTimeout(1);
                assertThat(catchThrowable(back::accept)).as("nobody called").isInstanceOf(SocketTimeoutException.class);
            }
            nanos.addAndGet(Duration.ofSeconds(31).toNanos());
            DeliveryResult third = sender.send(SampleMessages.offer(1), "ann@uni.example");
            assertThat(((TemporaryFailure) third).retryDelay()).isEqualTo(Duration.ofMinutes(1));
        }
    }

    @Test
    void unresponsiveServerBlocksOnlyTheFirstEmail() throws IOException {
        try (var silent = new ServerSocket(0, 5, java.net.InetAddress.getLoopbackAddress());
                MailSender sender = sender("smtp://localhost:" + silent.getLocalPort())) {
            assertThat(problem(sender.send(SampleMessages.offer(1), "ann@uni.example")))
                    .contains("doesn't answer")
                    .contains("smtps://");
            silent.accept().close();

            assertThat(problem(sender.send(SampleMessages.offer(2), "ben@uni.example")))
                    .contains("doesn't answer");
            silent.setSoTimeout(100);
            assertThat(catchThrowable(silent::accept))
                    .as("the second mail opens no connection")
                    .isInstanceOf(SocketTimeoutException.class);
        }
    }

    @Test
    void closedConnectionIsReplaced() throws IOException {
        try (MailSender sender = sender()) {
            sender.send(SampleMessages.offer(1), "ann@uni.example");
            server.drop();

            assertThat(sender.send(SampleMessages.offer(2), "ann@uni.example")).isEqualTo(new Sent());
        }
        assertThat(server.connections()).isEqualTo(2);
    }

    @Test
    void missingStartTlsIsReportedAndNoPasswordIsSent() throws IOException {
        try (var plain = ScriptedMailServer.plain();
                MailSender sender = sender("smtp://library@localhost:" + plain.port())) {
            assertThat(problem(sender.send(SampleMessages.offer(1), "ann@uni.example")))
                    .contains("offers no STARTTLS");
            assertThat(plain.commands()).noneMatch(each -> each.startsWith("AUTH") || each.startsWith("MAIL"));
        }
    }

    @Test
    void unencryptedSmtpWorksWithTlsOff() throws IOException {
        try (var plain = ScriptedMailServer.plain();
                MailSender sender = sender("smtp://localhost:" + plain.port() + "?tls=off")) {
            assertThat(sender.send(SampleMessages.offer(1), "ann@uni.example")).isEqualTo(new Sent());
        }
    }

    @Test
    void untrustedOrMismatchedCertificateIsReported() {
        try (var sender = new MailSender(settings("smtp://localhost:" + server.port(), Optional.empty(), 10))) {
            assertThat(problem(sender.send(SampleMessages.offer(1), "ann@uni.example")))
                    .contains("--mail-ca");
        }
        try (MailSender sender = sender("smtp://127.0.0.1:" + server.port())) {
            assertThat(problem(sender.send(SampleMessages.offer(1), "ann@uni.example")))
                    .contains("is for another name");
        }
    }

    @Test
    void wrongPasswordIsTriedOnlyEveryTenMinutes() {
        server.answer(line -> line.startsWith("AUTH") ? "535 5.7.8 authentication failed" : null);
        try (MailSender sender = sender()) {
            for (int i = 1; i <= 20; i++) {
                assertThat(problem(sender.send(SampleMessages.offer(i), "ann@uni.example")))
                        .contains("refuses the name or password of library")
                        .contains("535 5.7.8 authentication failed");
            }
        }
        assertThat(server.commands())
                .filteredOn(each -> each.startsWith("AUTH"))
                .hasSize(1);
    }

    @Test
    void refusedSenderIsReportedAsAConfigurationErrorAtAnySmtpStage() {
        for (String command : List.of("MAIL FROM", "RCPT TO", ".")) {
            server.answer(
                    line -> line.startsWith(command) ? "553 5.7.1 Sender address rejected: not owned by user" : null);
            try (MailSender sender = sender()) {
                assertThat(problem(sender.send(SampleMessages.offer(1), "ann@uni.example")))
                        .as(command)
                        .contains("refuses the sender seats@uni.example")
                        .contains("--mail-from");
            }
        }
    }

    /** One mailbox may block the library, and other recipients must still get their emails. */
    @Test
    void senderBlockedByOneRecipientDoesNotAffectOthers() {
        server.answer(line -> line.contains("ben@") ? "550 5.7.1 sender blocked by the owner of this mailbox" : null);
        try (MailSender sender = sender()) {
            sender.send(SampleMessages.offer(1), "ann@uni.example");
            assertThat(problem(sender.send(SampleMessages.offer(2), "ben@uni.example")))
                    .contains("sender blocked");
            assertThat(sender.send(SampleMessages.offer(3), "ann@uni.example")).isEqualTo(new Sent());
        }
    }

    @Test
    void hourlyLimitReservesCapacityForSeatOffers() {
        var settings = settings("smtp://localhost:" + server.port(), Optional.of(trust), 10);
        try (var sender = new MailSender(settings, Optional.empty(), nanos::get, WAIT_MAX)) {
            for (int i = 1; i <= 9; i++) {
                assertThat(sender.send(closedDay(i), "ann@uni.example")).isEqualTo(new Sent());
            }
            assertThat(sender.sendsAllowedNow(Duration.ofHours(1))).isZero();
            assertThat(sender.sendsAllowedNow(Duration.ZERO)).isOne();
            assertThat(sender.send(SampleMessages.offer(11), "ann@uni.example")).isEqualTo(new Sent());
            assertThat(sender.sendsAllowedNow(Duration.ZERO)).isZero();
            nanos.addAndGet(Duration.ofHours(1).toNanos());
            assertThat(sender.sendsAllowedNow(Duration.ofDays(1))).isEqualTo(7);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"MAIL", "RCPT", "."})
    void emailThatIsDeferredOnAUsedConnectionIsSentOnANewOne(String deferredCommand) {
        server.answer(line -> line.startsWith(deferredCommand) && server.mails().size() >= 2 * server.connections()
                ? "451 4.7.0 too many messages on this connection"
                : null);
        try (MailSender sender = sender()) {
            for (int i = 1; i <= 7; i++) {
                assertThat(sender.send(SampleMessages.offer(i), "ann@uni.example"))
                        .isEqualTo(new Sent());
            }
        }
        assertThat(server.mails()).hasSize(7);
        assertThat(server.connections()).isEqualTo(4);
    }

    @Test
    void checkOfTheServerTakesThePlaceOfAnIdleConnection() {
        try (MailSender sender = sender()) {
            sender.send(SampleMessages.offer(1), "ann@uni.example");

            assertThat(sender.checkServer()).isEmpty();

            await().untilAsserted(() ->
                    assertThat(server.commands()).filteredOn("QUIT"::equals).hasSize(2));
        }
    }

    @Test
    void emailOutsideTheQueueLeavesNoConnectionOpen() {
        try (MailSender sender = sender()) {
            assertThat(sender.sendTest("ann@uni.example")).isEqualTo(new Sent());

            await().untilAsserted(() -> assertThat(server.commands()).contains("QUIT"));
        }
    }

    private static MessageContent closedDay(int number) {
        return SampleMessages.of(
                SampleMessages.notice(dlsms.core.model.PersonalNotice.Kind.CANCELLED, number, "closed"),
                "en",
                SampleMessages.PLACE);
    }

    @Test
    void slowlyAcceptedEmailIsDeliveredOnlyOnce() throws Exception {
        server.answer(line -> {
            if (line.equals(".")) {
                sleep(WAIT_MAX.plusSeconds(1));
            }
            return null;
        });
        try (MailSender sender = sender()) {
            assertThat(problem(sender.send(SampleMessages.offer(1), "ann@uni.example")))
                    .contains("doesn't answer");
            assertThat(sender.isDown()).as("one slow email is no outage").isFalse();
            assertThat(sender.send(SampleMessages.offer(1), "ann@uni.example")).isEqualTo(new Sent());
        }
        assertThat(server.mails()).hasSize(1);
    }

    private static void sleep(Duration time) {
        try {
            Thread.sleep(time); // simulates a slow server
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
