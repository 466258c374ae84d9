package dlsms.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.icegreen.greenmail.util.GreenMail;
import dlsms.core.backup.Restore;
import dlsms.engine.raft.NodeId;
import dlsms.feature.messages.mail.MailServers;
import dlsms.server.EmbeddedCluster;
import dlsms.server.config.NodeOption;
import dlsms.tier.Tier;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the features of {@link LibrarySettingsData} after a restore and across a change of leader. */
class LibrarySettingsOperationsTest {

    private static final Duration WAIT_MAX = Duration.ofMinutes(2);

    /** Long enough for a reservation and an election. */
    private static final Duration TIME_UNTIL_REMINDER = Duration.ofSeconds(20);

    @TempDir
    Path folder;

    @Test
    @Tier.Release
    void restoredClusterHasTheSettingsAndTheReservations() throws IOException {
        String reservations = "GET /v1/users/student:S2021002/reservations";
        Path backup = folder.resolve("library.backup");
        String before;
        try (var cluster = new EmbeddedCluster(folder.resolve("old"), 1, id -> Map.of())) {
            LibrarySettingsData.addTo(operatorOf(cluster));
            before = operatorOf(cluster).call(reservations, "");
            assertThat(cluster.dlsms("backup", backup.toString()).exitCode()).isZero();
        }

        try (InputStream file = Files.newInputStream(backup)) {
            Restore.into(new Restore.Target(folder.resolve("new/n1"), new NodeId("n1"), "", false), file);
        }

        try (var cluster = new EmbeddedCluster(folder.resolve("new"), 1, id -> Map.of())) {
            LibrarySettingsData.assertKept(operatorOf(cluster));
            assertThat(operatorOf(cluster).call(reservations, "")).isEqualTo(before);
            assertThat(operatorOf(cluster).call("GET /metrics", "")).contains("/GetRoomTimes'");
        }
    }

    @Test
    @Tier.Release
    void eachEarlyReminderIsSentOnceAcrossAChangeOfLeader() {
        GreenMail smtp = MailServers.of("smtp");
        smtp.start();
        var options = Map.of(
                NodeOption.MAIL_SERVER,
                "smtp://127.0.0.1:" + smtp.getSmtp().getPort() + "?tls=off",
                NodeOption.MAIL_FROM,
                "seats@uni.example");
        try (var cluster = new EmbeddedCluster(folder, 3, id -> options)) {
            OperatorCalls operator = operatorOf(cluster);
            operator.call(
                    "POST /v1/messageDefaults:set",
                    "{'choices':[{'topic':'REMINDERS','mail':true},{'topic':'CHANGES'}],'early_reminder_hours':24}");
            reserveBeforeReminder(operator, "S2021001", 1);

            cluster.stop(cluster.leader().id());

            // This reminder is due later, so a second copy of the first would be queued no later than it.
            reserveBeforeReminder(operator, "S2021002", 2);
            await().atMost(WAIT_MAX).until(() -> smtp.getReceivedMessages().length >= 2);
            assertThat(smtp.getReceivedMessages())
                    .extracting(LibrarySettingsOperationsTest::summary)
                    .containsExactlyInAnyOrder("s2021001@uni.example Reminder", "s2021002@uni.example Reminder");
        } finally {
            smtp.stop();
        }
    }

    private static void reserveBeforeReminder(OperatorCalls operator, String student, int seat) {
        operator.call(
                "PATCH /v1/users/student:" + student, "{'email':'s%s@uni.example'}".formatted(student.substring(1)));
        Instant start = Instant.now()
                .truncatedTo(ChronoUnit.SECONDS)
                .plus(Duration.ofDays(1).plus(TIME_UNTIL_REMINDER));
        operator.call(
                "POST /v1/reservations",
                "{'user':'student:%s','seat_id':%d,'start_time':'%s','end_time':'%s'}"
                        .formatted(student, seat, start, start.plus(Duration.ofHours(1))));
    }

    private static String summary(MimeMessage mail) throws MessagingException {
        return mail.getAllRecipients()[0] + " " + mail.getSubject().split(":")[0];
    }

    private static OperatorCalls operatorOf(EmbeddedCluster cluster) {
        return new OperatorCalls(() -> "http://127.0.0.1:" + cluster.leader().httpPort(), cluster.operatorToken());
    }
}
