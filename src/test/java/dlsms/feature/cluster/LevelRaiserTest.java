package dlsms.feature.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.core.seat.UpgradeHold;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.Level;
import dlsms.core.statemachine.SeatAnswer;
import dlsms.engine.node.Deadline;
import dlsms.engine.node.StateReport;
import dlsms.service.Call;
import dlsms.service.OneNode;
import dlsms.service.Result;
import java.nio.file.Path;
import java.time.Duration;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With a real node that leads itself; what the others say of themselves is the test's. */
class LevelRaiserTest {

    @TempDir
    private Path folder;

    private final TreeMap<String, StateReport> reports = new TreeMap<>();
    private OneNode node;
    private LevelRaiser raiser;

    @BeforeEach
    void start() {
        node = OneNode.ofTheFirstLevel(folder);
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
        var command = new SeatCommand.Operation(text, "test");
        assertThat(node.gateway
                        .propose(Call.bySystem("", Duration.ofSeconds(10)), command, SeatAnswer::outcome)
                        .join())
                .isInstanceOf(Result.Ok.class);
    }

    /** Long enough for a raise, had there been one: what it would propose stands in the log before this. */
    private void lookFourTimes() {
        for (int look = 0; look < 4; look++) {
            raiser.look();
            operation("probe");
        }
    }

    private void awaitNewest() {
        await().until(() -> {
            raiser.look();
            return level() == Level.NEWEST;
        });
    }

    @Test
    void aNodeAloneHasTheNewestLevelSoon() {
        assertThat(level()).isEqualTo(Level.ZERO);
        awaitNewest();
    }

    @Test
    void aLearnerThatSaysNothingKeepsItDown() {
        node.node()
                .addMember("n2", "127.0.0.1:1", Deadline.in(Duration.ofSeconds(10), node.clock))
                .join();
        lookFourTimes();
        assertThat(level()).isEqualTo(Level.ZERO);
        reports.put("n2", report(0, 0, Long.MAX_VALUE, 0));
        lookFourTimes();
        assertThat(level()).isEqualTo(Level.ZERO);
        reports.put("n2", report(Level.NEWEST.number(), 0, 1, 0));
        lookFourTimes(); // it may not have applied yet what an operator said
        assertThat(level()).isEqualTo(Level.ZERO);
        reports.put("n2", report(Level.NEWEST.number(), 0, Long.MAX_VALUE, 0));
        awaitNewest();
    }

    @Test
    void anOperatorHoldsItAndLetsGo() {
        operation(UpgradeHold.HOLD);
        lookFourTimes();
        assertThat(level()).isEqualTo(Level.ZERO);
        operation(UpgradeHold.RELEASE);
        awaitNewest();
    }

    @Test
    void whatOnlyAnotherNodeRemembersHoldsToo() {
        node.node().reported(report(Level.NEWEST.number(), 0, 5, new UpgradeHold(2, true).encoded()));
        lookFourTimes();
        assertThat(level()).isEqualTo(Level.ZERO);
        operation(UpgradeHold.RELEASE);
        awaitNewest();
    }
}
