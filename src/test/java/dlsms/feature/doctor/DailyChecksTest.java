package dlsms.feature.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.QueuedMessage;
import dlsms.core.model.value.MessageChannel;
import dlsms.tier.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the daily checks of three nodes with a simulated clock, network and mail server. */
@Tier.All
class DailyChecksTest {

    private static final List<String> NAMES = List.of("n1", "n2", "n3");
    private static final Duration TWO_DAYS = Duration.ofDays(2);
    private static final Duration MOMENT = Duration.ofMinutes(5);

    @TempDir
    private Path folder;

    private final SortedMap<String, Node> running = new TreeMap<>();
    private final SortedMap<String, Long> freeBytes = new TreeMap<>();
    private final List<String> emails = new ArrayList<>();
    private final List<Finding> others = new ArrayList<>();
    private Optional<String> mailFailure = Optional.empty();
    private Instant now = Instant.parse("2027-01-01T00:00:00Z");
    private int diagnoses;

    @BeforeEach
    void startAll() throws IOException {
        for (String name : NAMES) {
            start(name);
        }
        pass(MOMENT);
    }

    @Test
    void aHealthyClusterIsDiagnosedOnceADayAndSendsNothing() {
        pass(TWO_DAYS);
        assertThat(diagnoses).isEqualTo(3);
        assertThat(emails).isEmpty();
    }

    @Test
    void aFindingIsSentOnceAlthoughItsFigureChangesAndAgainWhenItReturns() {
        freeBytes.put("n2", 900L << 20);
        pass(TWO_DAYS);
        freeBytes.put("n2", 80L << 20);
        pass(TWO_DAYS);
        assertThat(emails)
                .singleElement()
                .asString()
                .contains(
                        "DL-SMS problem: disk",
                        "PROBLEM on n2: Only 900 MiB are free. Free up space. See docs/runbook.md#disk-full");
        assertThat(running.get("n3").history.current().diagnosis().toString()).contains("Only 80 MiB");

        freeBytes.clear();
        pass(Duration.ofHours(1).plus(MOMENT));
        assertThat(running.get("n3").history.current().diagnosis().toString()).doesNotContain("PROBLEM");
        freeBytes.put("n2", 80L << 20);
        pass(TWO_DAYS);
        assertThat(emails).hasSize(2);
    }

    @Test
    void neitherRestartsNorAnotherSenderRepeatAFinding() throws IOException {
        NAMES.forEach(name -> freeBytes.put(name, 0L));
        pass(TWO_DAYS);
        running.clear();
        startAll();
        assertThat(emails).hasSize(1);

        running.remove("n1");
        pass(MOMENT);
        start("n1");
        pass(TWO_DAYS);
        assertThat(emails).hasSize(2);
        assertThat(emails.getLast()).contains("on n1: The node doesn't answer").doesNotContain("MiB");
    }

    @Test
    void aRestartIsNotReported() throws IOException {
        running.remove("n1");
        pass(DailyChecks.INTERVAL);
        start("n1");
        pass(TWO_DAYS);
        assertThat(emails).isEmpty();
    }

    @Test
    void onlyFindingsOfTwoDiagnosesInARowAreSent() {
        running.remove("n1");
        pass(DailyChecks.INTERVAL);
        others.add(CheckTopic.MESSAGES.problem("Something brief."));
        pass(DailyChecks.INTERVAL);
        others.set(0, CheckTopic.MESSAGES.problem("Something lasting."));
        pass(TWO_DAYS);
        assertThat(emails).hasSize(2).noneMatch(email -> email.contains("brief"));
        assertThat(emails.getLast()).contains("lasting");
    }

    @Test
    void similarFindingsAboutDifferentThingsAreEachSent() {
        List<Finding> findings = List.of(
                CheckTopic.MESSAGES.problem("The webhook door1 is disabled. Add it again."),
                CheckTopic.MESSAGES.problem("The webhook door2 is disabled. Add it again."),
                CheckTopic.PROXIES.warning("All callers behind 10.0.0.1 share the limits of one address."),
                CheckTopic.PROXIES.warning("All callers behind 10.0.0.2 share the limits of one address."),
                CheckTopic.SIGN_IN.problem("The directory: its certificate expires soon"),
                CheckTopic.SIGN_IN.problem("The directory: it refuses the password"));
        for (Finding finding : findings) {
            others.add(finding);
            pass(Duration.ofDays(1).plus(MOMENT));
        }
        assertThat(emails).hasSameSizeAs(findings);
    }

    @Test
    void aRefusedEmailIsSentLater() {
        mailFailure = Optional.of("the server is down");
        freeBytes.put("n3", 0L);
        pass(TWO_DAYS);
        mailFailure = Optional.empty();
        pass(Duration.ofHours(1).plus(MOMENT));
        assertThat(emails).hasSize(1);
    }

    @Test
    void aNodeWithoutTheAddressIsSkipped() throws IOException {
        start("n1", Optional.empty());
        pass(MOMENT);
        freeBytes.put("n3", 0L);
        pass(TWO_DAYS);
        assertThat(emails).singleElement().asString().contains("The node n2 sends");
    }

    @Test
    void aNodeThatCannotSendIsSkippedAlsoAfterAnOutageOfTheMailServer() throws IOException {
        start("n1", Optional.of((subject, paragraphs) -> Optional.of("relaying denied")));
        mailFailure = Optional.of("the server is down");
        freeBytes.put("n3", 0L);
        pass(TWO_DAYS);
        mailFailure = Optional.empty();
        pass(Duration.ofHours(1).plus(MOMENT));
        assertThat(emails).hasSize(1);
        pass(TWO_DAYS);
        assertThat(emails).hasSize(1);
    }

    @Test
    void aLoneNodeRetriesAfterAnHour() {
        running.tailMap("n2").clear();
        pass(TWO_DAYS);
        mailFailure = Optional.of("the server is down");
        others.add(CheckTopic.SECURITY.warning("Something risky."));
        pass(TWO_DAYS);
        mailFailure = Optional.empty();
        pass(Duration.ofHours(1).plus(MOMENT));
        assertThat(emails).hasSize(2).last().asString().contains("risky");
    }

    @Test
    void oneNodeDiagnosesIfNoneHasTheAddress() throws IOException {
        for (String name : NAMES) {
            start(name, Optional.empty());
        }
        diagnoses = 0;
        pass(TWO_DAYS.plus(MOMENT));
        assertThat(diagnoses).isEqualTo(3);
    }

    @Test
    void deferredMessagesAreShownButNotSent() {
        var deferred = new QueuedMessage("1", MessageChannel.MAIL, "", null, 1, now, now, "452 mailbox full");
        others.addAll(ClusterChecks.messages(List.of(deferred), List.of()));
        pass(TWO_DAYS);
        assertThat(running.get("n3").history.current().diagnosis().toString()).contains("mailbox full");
        assertThat(emails).isEmpty();
    }

    @Test
    void aClockThatWasAheadDoesNotSuspendTheChecks() {
        now = now.plus(Duration.ofDays(900));
        pass(MOMENT);
        now = now.minus(Duration.ofDays(900));
        freeBytes.put("n3", 0L);
        pass(MOMENT);
        assertThat(emails).hasSize(1);
        assertThat(running.get("n3").history.current().diagnosis().toString()).contains("Only 0 MiB");
    }

    private void start(String name) throws IOException {
        start(name, Optional.of(this::email));
    }

    private void start(String name, Optional<DailyChecks.Operator> operator) throws IOException {
        running.put(name, new Node(name, Files.createDirectories(folder.resolve(name)), operator));
    }

    private void pass(Duration time) {
        for (long round = 0; round < time.dividedBy(DailyChecks.INTERVAL); round++) {
            now = now.plus(DailyChecks.INTERVAL);
            running.values().forEach(node -> node.checks.runIfDue(now));
        }
    }

    private Optional<String> email(String subject, List<String> paragraphs) {
        if (mailFailure.isEmpty()) {
            emails.add(subject + paragraphs);
        }
        return mailFailure;
    }

    private final class Node implements DailyChecks.Cluster {

        private final String name;
        private final HealthHistory history = new HealthHistory();
        private final DailyChecks checks;
        private Health sent = Health.UNKNOWN;
        private Health received = Health.UNKNOWN;

        Node(String name, Path data, Optional<DailyChecks.Operator> operator) {
            this.name = name;
            this.checks = new DailyChecks(name, this, history, data, operator, now);
        }

        @Override
        public Diagnosis diagnose() {
            diagnoses += 1;
            var byNode = new TreeMap<String, List<Finding>>();
            for (String each : NAMES) {
                Finding disk = NodeFindings.disk("well", freeBytes.getOrDefault(each, 1L << 40));
                byNode.put(each, List.of(running.containsKey(each) ? disk : Doctor.NODE_UNREACHABLE));
            }
            var ofCluster = new ArrayList<>(others);
            ofCluster.add(CheckTopic.BACKUPS.ok("There is a backup."));
            return Diagnosis.of(ofCluster, byNode);
        }

        @Override
        public SortedMap<String, Health> fetchPeerHealth() {
            var records = new TreeMap<String, Health>();
            running.forEach((peer, node) -> records.put(peer, node.healthAsReceived()));
            records.remove(name);
            return records;
        }

        /** Peers fetch the record every minute, but it rarely changes, so it is encoded only after a change. */
        private Health healthAsReceived() {
            if (!history.current().equals(sent)) {
                sent = history.current();
                received = DoctorProtos.decodeHealth(DoctorProtos.encodeHealth(sent));
            }
            return received;
        }

        @Override
        public boolean isMember() {
            return true;
        }
    }
}
