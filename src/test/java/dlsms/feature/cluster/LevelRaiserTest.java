package dlsms.feature.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.core.model.UpgradeHold;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Level;
import dlsms.engine.port.Deadline;
import dlsms.engine.port.StateReport;
import dlsms.service.Call;
import dlsms.service.TestNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests level raising on a real single-node cluster. The test supplies the other members' reports. */
class LevelRaiserTest {

    @TempDir
    private Path folder;

    private final TreeMap<String, StateReport> reports = new TreeMap<>();
    private TestNode node;
    private LevelRaiser raiser;

    @BeforeEach
    void start() {
        node = TestNode.atOldestLevel(folder);
        raiser = new LevelRaiser(node.gateway, () -> reports);
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private static StateReport report(int known, int level, long applied, long hold) {
        return new StateReport(known, level, applied, hold, new TreeMap<>());
    }

    private Level level() {
        return node.gateway.machine().level();
    }

    private void operation(String text) {
        var command = new LibraryCommand.Operation(text, "test");
        node.gateway.propose(Call.bySystem("", Duration.ofSeconds(10)), command);
    }

    /** Polls often enough for a raise to happen. Any raise would be in the log before the last probe. */
    private void pollFourTimes() {
        for (int look = 0; look < 4; look++) {
            raiser.raiseIfPossible();
            operation("probe");
        }
    }

    private void awaitNewest() {
        await().until(() -> {
            raiser.raiseIfPossible();
            return level() == Level.NEWEST;
        });
    }

    @Test
    void singleNodeRaisesItselfToTheNewestLevel() {
        assertThat(level()).isEqualTo(Level.OLDEST);
        awaitNewest();
    }

    @Test
    void silentOrOutdatedLearnerPreventsALevelRaise() {
        node.node()
                .addMember("n2", "127.0.0.1:1", Deadline.in(Duration.ofSeconds(10), node.clock))
                .join();
        pollFourTimes();
        assertThat(level()).isEqualTo(Level.OLDEST);
        reports.put("n2", report(Level.OLDEST.number(), 0, Long.MAX_VALUE, 0));
        pollFourTimes();
        assertThat(level()).isEqualTo(Level.OLDEST);
        reports.put("n2", report(Level.NEWEST.number(), 0, 1, 0));
        pollFourTimes(); // n2 may not have applied an operator's hold yet
        assertThat(level()).isEqualTo(Level.OLDEST);
        reports.put("n2", report(Level.NEWEST.number(), 0, Long.MAX_VALUE, 0));
        awaitNewest();
    }

    @Test
    void operatorCanHoldAndReleaseTheLevel() {
        operation(UpgradeHold.HOLD);
        pollFourTimes();
        assertThat(level()).isEqualTo(Level.OLDEST);
        operation(UpgradeHold.RELEASE);
        awaitNewest();
    }

    @Test
    void holdReportedOnlyByAnotherNodePreventsALevelRaise() {
        node.node().onPeerReport(report(Level.NEWEST.number(), 0, 5, new UpgradeHold(2, true).encode()));
        pollFourTimes();
        assertThat(level()).isEqualTo(Level.OLDEST);
        operation(UpgradeHold.RELEASE);
        awaitNewest();
    }
}
