package dlsms.engine.node;

import static dlsms.engine.node.NodeHarness.N1;
import static dlsms.engine.node.NodeHarness.N2;
import static dlsms.engine.node.NodeHarness.N3;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dlsms.engine.port.Deadline;
import dlsms.engine.raft.Envelope;
import dlsms.engine.raft.LogEntry;
import dlsms.engine.raft.LogPosition;
import dlsms.engine.raft.Message;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class PendingReadsTest {

    private static final Duration LONG = Duration.ofMinutes(1);

    @Test
    void linearizableReadWaitsForTheStateToReachTheLeadersIndex() {
        var rig = new NodeHarness(N1, N2, N3);
        rig.appendFromN2(1, LogPosition.NONE, List.of(), 0);
        var read = read(rig, new ReadLevel.Linearizable(), LONG);
        rig.node.advance();
        grant(rig, 1);
        assertThat(read).as("confirmed, but not applied").isNotDone();
        var entry = LogEntry.chained(0, new LogPosition(1, 1), LogEntry.Kind.COMMAND, 0, NodeHarness.bytes("a"));
        rig.appendFromN2(1, LogPosition.NONE, List.of(entry), 1);

        assertThat(read.join()).isEqualTo(new ReadResult.Value<>(List.of("a"), 1));
    }

    @Test
    void readsInTheSameTurnShareOneReadRequest() {
        var rig = new NodeHarness(N1, N2, N3);
        rig.appendFromN2(1, LogPosition.NONE, List.of(), 0);
        rig.clearRecorded();
        var first = read(rig, new ReadLevel.Linearizable(), LONG);
        var second = read(rig, new ReadLevel.Linearizable(), LONG);
        rig.node.advance();
        assertThat(rig.sent)
                .singleElement()
                .satisfies(each -> assertThat(each.message()).isInstanceOf(Message.ReadRequest.class));
        grant(rig, 0);

        assertThat(first).isCompleted();
        assertThat(second).isCompleted();
    }

    @Test
    void readWithAMinimumIndexWaitsOnlyForThatIndex() {
        var rig = new NodeHarness(N1, N2, N3);
        var atOnce = read(rig, new ReadLevel.AtLeast(0), LONG);
        var later = read(rig, new ReadLevel.AtLeast(1), LONG);
        rig.node.advance();
        assertThat(atOnce.join()).isEqualTo(new ReadResult.Value<>(List.of(), 0));
        assertThat(later).isNotDone();
        var entry = LogEntry.chained(0, new LogPosition(1, 1), LogEntry.Kind.COMMAND, 0, NodeHarness.bytes("a"));
        rig.appendFromN2(1, LogPosition.NONE, List.of(entry), 1);

        assertThat(later.join()).isEqualTo(new ReadResult.Value<>(List.of("a"), 1));
    }

    @Test
    void failedReadIsRetriedUntilItsDeadline() {
        var rig = new NodeHarness(N1, N2, N3);
        rig.appendFromN2(1, LogPosition.NONE, List.of(), 0);
        var read = read(rig, new ReadLevel.Linearizable(), LONG);
        rig.node.advance();
        // A new term begins, so any answer from the previous term no longer counts.
        rig.appendFromN2(2, LogPosition.NONE, List.of(), 0);
        assertThat(read).isNotDone();
        rig.clearRecorded();
        rig.tick();
        rig.tick();
        assertThat(rig.sent).anySatisfy(each -> assertThat(each.message()).isInstanceOf(Message.ReadRequest.class));
        grant(rig, 0);

        assertThat(read.join()).isInstanceOf(ReadResult.Value.class);
    }

    @Test
    void unconfirmedReadFailsAtItsDeadline() {
        var rig = new NodeHarness(N1, N2, N3);
        var read = read(rig, new ReadLevel.Linearizable(), Duration.ofMillis(60));
        var behind = read(rig, new ReadLevel.AtLeast(9), Duration.ofMillis(60));
        for (int i = 0; i < 3; i++) {
            rig.tick();
        }
        assertThat(read.join()).isInstanceOf(ReadResult.NotConfirmed.class);
        assertThat(behind.join()).isInstanceOf(ReadResult.NotConfirmed.class);
        assertThat(rig.node.counters().readsWaiting()).isZero();
    }

    @Test
    void abandonedReadSendsNoRequest() {
        var rig = new NodeHarness(N1, N2, N3);
        rig.appendFromN2(1, LogPosition.NONE, List.of(), 0);
        rig.clearRecorded();
        var read = rig.node.read(
                new ReadLevel.Linearizable(), rig.state::commands, Deadline.in(LONG, rig.clock, () -> true));
        rig.node.advance();

        assertThat(read.join()).isInstanceOf(ReadResult.NotConfirmed.class);
        assertThat(rig.sent).isEmpty();
        assertThat(rig.node.counters().readsWaiting()).isZero();
    }

    /** A caller may wait for a made-up index that is never reached. */
    @Test
    void expiredReadIsGarbageCollected() {
        var rig = new NodeHarness(N1, N2, N3);
        WeakReference<?> forgotten = readOfNoIndex(rig);
        rig.ticks(3);
        assertThat(rig.node.counters().readsWaiting()).isZero();
        await().until(() -> {
            System.gc();
            return forgotten.get() == null;
        });
    }

    private static WeakReference<?> readOfNoIndex(NodeHarness rig) {
        List<byte[]> query = List.of(new byte[1]);
        rig.node.read(
                new ReadLevel.AtLeast(999_999_999_999_999_999L),
                () -> query.size(),
                Deadline.in(Duration.ofMillis(60), rig.clock));
        rig.node.advance();
        return new WeakReference<>(query.getFirst());
    }

    @Test
    void excessReadIsRefusedAsBusyAndClosingFailsPendingReads() {
        var rig = new NodeHarness(N1, N2, N3);
        var waiting = List.of(
                read(rig, new ReadLevel.Linearizable(), LONG),
                read(rig, new ReadLevel.Linearizable(), LONG),
                read(rig, new ReadLevel.Linearizable(), LONG));
        assertThat(read(rig, new ReadLevel.Linearizable(), LONG).join())
                .isEqualTo(new ReadResult.Busy<>("readsMax", 150));
        rig.node.advance();
        rig.node.close();

        assertThat(waiting).allSatisfy(read -> assertThat(read.join()).isInstanceOf(ReadResult.NotConfirmed.class));
        assertThat(read(rig, new ReadLevel.AtLeast(0), LONG).join()).isInstanceOf(ReadResult.NotConfirmed.class);
    }

    @Test
    void exceptionInAQueryFailsOnlyThatRead() {
        var rig = new NodeHarness(N1).elected();
        var read = rig.node.read(new ReadLevel.AtLeast(0), () -> List.of().getFirst(), Deadline.in(LONG, rig.clock));
        rig.node.advance();

        assertThatThrownBy(read::join).hasCauseInstanceOf(java.util.NoSuchElementException.class);
        assertThat(rig.propose("a", LONG)).isNotDone();
        rig.node.advance();
    }

    private static CompletableFuture<ReadResult<List<String>>> read(
            NodeHarness rig, ReadLevel level, Duration timeout) {
        return rig.node.read(level, rig.state::commands, Deadline.in(timeout, rig.clock));
    }

    /** Simulates n2 granting the latest read request at the given index. */
    private static void grant(NodeHarness rig, long index) {
        var request = rig.sent.stream()
                .map(Envelope::message)
                .filter(Message.ReadRequest.class::isInstance)
                .map(Message.ReadRequest.class::cast)
                .reduce((first, second) -> second)
                .orElseThrow();
        rig.node.receive(N2, new Message.ReadGranted(request.term(), request.round(), index));
        rig.node.advance();
    }
}
