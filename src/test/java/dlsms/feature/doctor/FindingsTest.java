package dlsms.feature.doctor;

import static dlsms.feature.doctor.Finding.Severity.OK;
import static dlsms.feature.doctor.Finding.Severity.PROBLEM;
import static dlsms.feature.doctor.Finding.Severity.WARNING;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.QueuedMessage;
import dlsms.core.model.Webhook;
import dlsms.core.model.state.MessageQueue;
import dlsms.core.model.value.MessageChannel;
import dlsms.engine.node.NodeView;
import dlsms.engine.port.HeapUsage;
import dlsms.integration.language.Translations;
import dlsms.integration.projection.ProjectionState;
import dlsms.integration.projection.ProjectionStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks the thresholds of the health checks, and how their results are shared. */
class FindingsTest {

    private static final Instant NOW = Instant.parse("2027-03-04T08:00:00Z");

    @Test
    void diskNeedsTwoFreeGibibytesAndWorkingWrites() {
        assertThat(NodeFindings.disk("good", 2L << 30)).isEqualTo(CheckTopic.DISK.ok("2 GiB are free."));
        assertThat(List.of(
                        NodeFindings.disk("good", (2L << 30) - 1),
                        NodeFindings.disk("full", 9L << 30),
                        NodeFindings.disk("sick", 9L << 30)))
                .extracting(Finding::severity)
                .containsOnly(PROBLEM);
    }

    @ParameterizedTest
    @CsvSource({
        "yes, 1000000, 0, OK, agrees",
        "yes, -5000000, 0, PROBLEM, 5 s slow",
        "yes, 5000000, 0, PROBLEM, 5 s fast",
        "apart, 0, 0, PROBLEM, NTP",
        "unheard, 0, 0, WARNING, Too few",
        "yes, 0, 61000, PROBLEM, clock set-back"
    })
    void clockIsComparedWithTheCluster(String agreed, long offset, long ahead, Finding.Severity severity, String text) {
        Finding found = NodeFindings.clock(new NodeView.ClockView(agreed, offset), ahead);
        assertThat(found.severity()).isEqualTo(severity);
        assertThat(found.text()).contains(text);
    }

    @Test
    void backupMayBeTwoDaysOld() {
        assertThat(Stream.of(47, 49)
                        .flatMap(hours ->
                                NodeFindings.backup(Optional.of(NOW.minus(Duration.ofHours(hours))), false, NOW)
                                        .stream()))
                .extracting(Finding::severity)
                .containsExactly(OK, PROBLEM);
        assertThat(NodeFindings.backup(Optional.empty(), false, NOW)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"PROJECTING, 1, OK", "PROJECTING, 61, WARNING", "AWAY, 0, PROBLEM", "STANDBY, 61, OK"})
    void projectionMustKeepUpOnTheLeader(ProjectionState state, int lagSeconds, Finding.Severity severity) {
        var status = new ProjectionStatus(state, "", Optional.empty(), 0, Duration.ofSeconds(lagSeconds), 1, 0, "");
        assertThat(NodeFindings.projection(status).severity()).isEqualTo(severity);
    }

    @Test
    void disabledWebhooksAndFailedDeliveriesAreReportedWithTheirReason() {
        var webhook = new Webhook("doors", "https://doors.example", "secret", NOW, "410 Gone");
        var failed = new QueuedMessage("1", MessageChannel.PHONE, "", null, 1, NOW, NOW, "407");
        var fresh = new QueuedMessage("2", MessageChannel.MAIL, "", null, 0, NOW, NOW, "");

        List<Finding> found = ClusterChecks.messages(List.of(failed, fresh), List.of(webhook));

        assertThat(found).extracting(Finding::severity).containsExactly(PROBLEM, WARNING);
        assertThat(found.getFirst().text()).contains("doors", "410 Gone");
        assertThat(found.getLast().text()).contains("Push notifications", "407");
    }

    @Test
    void fullMessageQueueIsAProblem() {
        var waiting = new QueuedMessage("1", MessageChannel.MAIL, "", null, 0, NOW, NOW, "");

        assertThat(ClusterChecks.messages(Collections.nCopies(MessageQueue.USER_MESSAGES_MAX, waiting), List.of()))
                .singleElement()
                .matches(finding -> finding.severity() == PROBLEM)
                .matches(finding -> finding.text().contains("runbook.md#message-queue-full"));
    }

    @Test
    void repeatedRunsSignInAtAnotherServerOnlyOnce() {
        var attempts = new AtomicInteger();
        var check = HealthCheck.remote(
                CheckTopic.EMAIL,
                "server",
                () -> List.of(CheckTopic.EMAIL.problem("attempt " + attempts.incrementAndGet())));
        check.run().join();
        assertThat(check.run().join()).containsExactly(CheckTopic.EMAIL.problem("attempt 1"));
    }

    @Test
    void exceptionInACheckBecomesAProblem() {
        var check = HealthCheck.local(CheckTopic.DISK, () -> {
            throw new IOException("no such device");
        });
        assertThat(check.run().join()).singleElement().asString().contains("PROBLEM", "no such device");
    }

    @ParameterizedTest
    @CsvSource({
        "59, OK, enough room",
        "61, WARNING, DLSMS_HEAP=256m",
        "86, PROBLEM, large imports",
        "91, PROBLEM, new reservations"
    })
    void heapIsReportedBeforeItIsFull(long liveMib, Finding.Severity severity, String text) {
        Finding finding = NodeFindings.heap(new HeapUsage(liveMib << 20, 100 << 20));

        assertThat(finding.severity()).isEqualTo(severity);
        assertThat(finding.text()).contains(text);
    }

    @Test
    void findingOfALaterReleaseIsKept() {
        var later = dlsms.wire.v1.Diagnosis.newBuilder();
        later.addFindingsBuilder().setTopic("fans").setSeverity("problem").setText("Low.");
        assertThat(DoctorProtos.decode(later.build().toByteArray()))
                .containsExactly(new Finding(CheckTopic.NODES, PROBLEM, "Low."));
    }

    @ParameterizedTest
    @EnumSource
    void findingEndsWithAnExistingSectionOrACommand(Remedy remedy) throws IOException {
        String page = "(docs/[a-z/-]+\\.md)#?([a-z-]*)";
        Matcher parts = Pattern.compile("Wrong\\. See " + page + "( for details\\. .*, run: .*[^.])?")
                .matcher(CheckTopic.NODES.problem("Wrong", remedy, "x", "y").text());
        assertThat(parts.matches()).isTrue();
        assertThat(Files.readString(Path.of(parts.group(1))))
                .containsIgnoringCase("# " + parts.group(2).replace('-', ' '));
    }

    @ParameterizedTest
    @EnumSource
    void topicHasASectionInTheManualAndANameOnThePage(CheckTopic topic) throws IOException {
        String[] link = (topic.manualPath() + "#").split("#", -1);
        assertThat(Files.readString(Path.of(link[0]))).containsIgnoringCase("# " + link[1].replace('-', ' '));
        assertThat(Translations.bundled().choose("en").section("staff"))
                .containsKey("doctor." + topic.name().replace('_', '-').toLowerCase(Locale.ROOT));
    }
}
