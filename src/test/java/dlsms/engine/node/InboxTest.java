package dlsms.engine.node;

import static dlsms.engine.node.NodeHarness.N1;
import static dlsms.engine.node.NodeHarness.N2;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.engine.port.IoThread;
import dlsms.engine.raft.Input;
import dlsms.engine.raft.LogEntry;
import dlsms.engine.raft.LogPosition;
import dlsms.engine.raft.Message;
import dlsms.engine.raft.RaftSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class InboxTest {

    private static final Message VOTE = new Message.Vote(1, false, true);

    private final ManualClock clock = new ManualClock();
    private final Counters counters = new Counters();
    private final Inbox inbox = new Inbox(
            new NodeSettings(
                    new RaftSettings(N1, new TreeSet<>(List.of(N1, N2)), 10, 2, RaftSettings.Limits.DEFAULT),
                    NodeHarness.TICK,
                    NodeHarness.LIMITS),
            clock,
            counters,
            Inbox.WaitMode.NEVER,
            IoThread.NONE);

    /**
     * One-time status events are never dropped. They stay bounded because only the latest per kind and node is kept.
     */
    @Test
    void fullInboxKeepsTheLatestStatusEventPerNode() throws InterruptedException {
        for (int i = 0; i < 10; i++) {
            inbox.offer(N2, VOTE);
            inbox.putStatusUpdate(new Input.PeerLost(N2), Optional.of(N2));
            inbox.putStatusUpdate(new Input.SnapshotSent(N2, i == 9), Optional.of(N2));
        }
        inbox.putStatusUpdate(new Input.PeerLost(N1), Optional.of(N1));
        assertThat(inbox.isEmpty()).isFalse();
        assertThat(inbox.drain(10).subList(0, 3))
                .containsExactly(new Input.PeerLost(N2), new Input.SnapshotSent(N2, true), new Input.PeerLost(N1));
        assertThat(inbox.isEmpty()).isTrue();
    }

    @Test
    void drainOrderIsOwnPromisesThenMessagesThenRequestsThenTick() throws InterruptedException {
        inbox.offer(at -> Optional.of(new Input.Propose(7, at.wallMicros(), new byte[0])));
        inbox.offer(N2, VOTE);
        inbox.addOwnInput(new Input.Received(N1, VOTE));
        clock.advance(NodeHarness.TICK);

        List<Input> inputs = inbox.drain(10);

        assertThat(inputs).hasSize(4);
        assertThat(inputs.get(0)).isEqualTo(new Input.Received(N1, VOTE));
        assertThat(inputs.get(1)).isEqualTo(new Input.Received(N2, VOTE));
        assertThat(inputs.get(2)).isInstanceOf(Input.Propose.class);
        assertThat(inputs.get(3)).isEqualTo(new Input.Tick());
    }

    @Test
    void proposalIsTimestampedWhenItIsDrained() throws InterruptedException {
        inbox.offer(at -> Optional.of(new Input.Propose(7, at.wallMicros(), new byte[0])));
        clock.advance(Duration.ofSeconds(3));

        var proposal = (Input.Propose) inbox.drain(10).getFirst();

        assertThat(proposal.stampMicros()).isEqualTo(clock.wallMicros());
    }

    @Test
    void longPauseProducesASingleTick() throws InterruptedException {
        clock.advance(Duration.ofHours(1));
        assertThat(inbox.drain(10)).containsExactly(new Input.Tick());
        assertThat(inbox.drain(10)).isEmpty();
        clock.advance(NodeHarness.TICK);
        assertThat(inbox.drain(10)).containsExactly(new Input.Tick());
    }

    @Test
    void lateTurnDoesNotShiftTheTickSchedule() throws InterruptedException {
        clock.advance(NodeHarness.TICK.plusMillis(10));
        assertThat(inbox.drain(10)).hasSize(1);
        clock.advance(NodeHarness.TICK.minusMillis(10));
        assertThat(inbox.drain(10)).hasSize(1);
    }

    @Test
    void fullInboxDropsPeerMessagesButNeverOwnPromises() throws InterruptedException {
        for (int i = 0; i < NodeHarness.LIMITS.inboxInputsMax(); i++) {
            assertThat(inbox.offer(N2, VOTE)).isTrue();
            inbox.addOwnInput(new Input.Received(N1, VOTE));
            inbox.addOwnInput(new Input.Received(N1, VOTE));
        }
        assertThat(inbox.offer(N2, VOTE)).isFalse();
        assertThat(counters.snapshot(0, 0).messagesDropped()).isEqualTo(1);
        int own = 2 * NodeHarness.LIMITS.inboxInputsMax();
        assertThat(inbox.drain(NodeHarness.LIMITS.inputsPerTurnMax()))
                .hasSize(own + NodeHarness.LIMITS.inputsPerTurnMax());
        assertThat(inbox.drain(NodeHarness.LIMITS.inputsPerTurnMax())).hasSize(1);
    }

    @Test
    void messageBytesAreLimitedButOneMessageAlwaysFits() throws InterruptedException {
        assertThat(inbox.offer(N2, append(5_000))).isTrue();
        assertThat(inbox.offer(N2, append(10))).isFalse();
        assertThat(inbox.offer(N2, VOTE)).as("has no entries").isTrue();
        inbox.drain(10);
        assertThat(inbox.offer(N2, append(10))).isTrue();
    }

    @Test
    void requestOverTheLimitIsRefused() {
        for (int i = 0; i < NodeHarness.LIMITS.inboxInputsMax(); i++) {
            assertThat(inbox.offer(stamp -> Optional.empty())).isTrue();
        }
        assertThat(inbox.offer(stamp -> Optional.empty())).isFalse();
        assertThat(inbox.offer(N2, VOTE))
                .as("requests don't take messages' room")
                .isTrue();
    }

    @Test
    void closedInboxRefusesAllInput() {
        inbox.close();
        assertThat(inbox.offer(stamp -> Optional.empty())).isFalse();
        assertThat(inbox.offer(N2, VOTE)).isFalse();
    }

    private static Message append(int bytes) {
        var entry = LogEntry.chained(0, new LogPosition(1, 1), LogEntry.Kind.COMMAND, 0, new byte[bytes]);
        return new Message.Append(1, LogPosition.NONE, 0, List.of(entry), 0, 0);
    }
}
