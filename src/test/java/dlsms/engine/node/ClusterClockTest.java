package dlsms.engine.node;

import static dlsms.engine.node.NodeHarness.N1;
import static dlsms.engine.node.NodeHarness.N2;
import static dlsms.engine.node.NodeHarness.N3;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.engine.port.AppliedProposal;
import dlsms.engine.port.Deadline;
import dlsms.engine.port.Peers;
import dlsms.engine.port.ProposalOutcome;
import dlsms.engine.raft.LogEntry;
import dlsms.engine.raft.LogPosition;
import dlsms.engine.raft.Message;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks that a leader timestamps entries with the time of a majority of clocks, or refuses them if there is none. */
class ClusterClockTest {

    private static final Duration LONG = Duration.ofMinutes(10);
    private static final Duration HOUR = Duration.ofHours(1);

    private final NodeHarness rig = new NodeHarness(N1, N2, N3);

    @Test
    void leaderWithAWrongClockUsesTheMajoritysTime() {
        othersAreAhead(HOUR, HOUR);
        rig.elected();
        assertThat(stampAhead()).isEqualTo(HOUR);
        assertThat(rig.node.view().clock().offsetMicros()).isEqualTo(-HOUR.toNanos() / 1_000);
        assertThat(rig.node.clockReport()).isEqualTo(new Peers.ClockReport(rig.clock.wallMicros(), true));
    }

    @Test
    void followerReadsTheClocksEveryFiveSeconds() {
        othersAreAhead(Duration.ZERO, Duration.ZERO);
        followFor(Duration.ofMillis(200)); // it finds the agreement, and reads the clocks once more
        othersAreAhead(HOUR, HOUR);

        followFor(Duration.ofSeconds(4));
        assertThat(rig.node.view().clock().offsetMicros()).isZero();

        followFor(Duration.ofSeconds(1));
        assertThat(rig.node.view().clock().offsetMicros()).isEqualTo(-HOUR.toNanos() / 1_000);
    }

    @Test
    void newLeaderReadsTheClocksAtOnce() {
        othersAreAhead(Duration.ZERO, Duration.ZERO);
        followFor(Duration.ofMillis(200));
        othersAreAhead(HOUR, HOUR);

        rig.node.receive(N2, new Message.TimeoutNow(1));
        rig.ticks(2);
        rig.node.receive(N2, new Message.Vote(2, false, true));
        rig.ticks(2);

        assertThat(rig.node.status().leader()).contains(N1);
        assertThat(rig.node.view().clock().offsetMicros()).isEqualTo(-HOUR.toNanos() / 1_000);
    }

    @Test
    void oneFollowerWithAWrongClockChangesNothing() {
        othersAreAhead(HOUR, Duration.ZERO);
        rig.elected();
        assertThat(stampAhead()).isZero();
    }

    @Test
    void singleNodeUsesItsOwnClock() {
        var alone = new NodeHarness(N1);
        alone.ticks(3);
        var done = alone.propose("a", LONG);
        alone.ticks(3);
        assertThat(done.join()).isInstanceOf(AppliedProposal.class);
    }

    @Test
    void proposalsAreRefusedUntilAMajorityOfClocksAgrees() {
        othersAreAhead(HOUR, HOUR.negated());
        rig.elected();
        assertThat(rig.propose("a", LONG).join()).isEqualTo(new ProposalOutcome.Busy("clocksApartMax", 1_000));
        assertThat(rig.node.pressure().refused()).containsEntry("clocksApartMax", 1L);
        assertThat(rig.node.view().clock().agreed()).isEqualTo("apart");

        othersAreAhead(Duration.ofSeconds(2), HOUR.negated());
        leadFor(10);
        assertThat(stampAhead()).isBetween(Duration.ofMillis(-1), Duration.ofSeconds(2));
    }

    /** This lets operators remove a node whose clock cannot be corrected. */
    @Test
    void membersCanBeChangedWithoutClockAgreement() {
        othersAreAhead(HOUR, HOUR.negated());
        rig.elected();
        rig.appendedAtN2(1);
        rig.node.removeMember("n3", Deadline.in(LONG, rig.clock));
        rig.node.advance();
        assertThat(rig.node.status().membership().membership().voters()).containsExactly(N1, N2);
    }

    @Test
    void leaderWithoutClockReadingsDelaysLocalProposalsAndRefusesForwardedOnes() {
        rig.dropsClockRequests = true;
        rig.elected();
        var own = rig.propose("a", LONG);
        rig.ticks(3);
        assertThat(own).isNotDone();
        assertThat(rig.proposeHere("b", LONG).join()).isInstanceOf(ProposalOutcome.Refused.class);

        rig.dropsClockRequests = false;
        rig.ticks(5);
        rig.appendedAtN2(rig.node.status().last().index());
        rig.tick();
        assertThat(own.join()).isInstanceOf(AppliedProposal.class);
    }

    @Test
    void leaderWithoutClockAgreementHandsOverToANodeWithAgreement() {
        othersAreAhead(HOUR, HOUR.negated());
        rig.elected();
        leadFor(60);
        assertThat(transfers()).as("nobody could do better").isZero();

        rig.othersAgree = true;
        leadFor(80);
        assertThat(transfers()).isPositive();
    }

    /** Small changes of the agreed time are applied gradually, and timestamps never go back. */
    @Test
    void smallClockCorrectionDoesNotMakeTimestampsJump() {
        othersAreAhead(Duration.ofSeconds(20), Duration.ofSeconds(20));
        rig.elected();
        long last = stamp();
        othersAreAhead(Duration.ofSeconds(-5), Duration.ofSeconds(-5));
        for (int i = 0; i < 50; i++) {
            rig.ticks(4);
            long next = stamp();
            assertThat(next - last).isBetween(94_000L, 106_000L);
            last = next;
        }
    }

    /** Runs the given number of ticks, with n2 acknowledging each. */
    private void leadFor(int ticks) {
        for (int i = 0; i < ticks; i++) {
            rig.appendedAtN2(rig.node.status().last().index());
            rig.tick();
        }
    }

    private void followFor(Duration duration) {
        for (long i = 0; i < duration.dividedBy(NodeHarness.TICK); i++) {
            rig.appendFromN2(1, LogPosition.NONE, List.of(), 0);
            rig.tick();
        }
    }

    private void othersAreAhead(Duration n2, Duration n3) {
        rig.clocksAhead.put(N2, n2);
        rig.clocksAhead.put(N3, n3);
    }

    private long transfers() {
        return rig.sent.stream()
                .filter(each -> each.message() instanceof Message.TimeoutNow)
                .count();
    }

    private Duration stampAhead() {
        return Duration.ofNanos((stamp() - rig.clock.wallMicros()) * 1_000);
    }

    /** Proposes a command and returns the timestamp of its log entry. */
    private long stamp() {
        rig.sent.clear();
        rig.appendedAtN2(rig.node.status().last().index());
        rig.propose("x", LONG);
        rig.node.advance();
        rig.node.advance();
        List<LogEntry> entries = rig.sent.stream()
                .map(each -> each.message())
                .filter(Message.Append.class::isInstance)
                .flatMap(message -> ((Message.Append) message).entries().stream())
                .filter(entry -> entry.kind() == LogEntry.Kind.COMMAND)
                .toList();
        return entries.getLast().stampMicros();
    }
}
