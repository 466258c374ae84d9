package dlsms.engine.node;

import static dlsms.engine.node.NodeHarness.N1;
import static dlsms.engine.node.NodeHarness.N2;
import static dlsms.engine.node.NodeHarness.N3;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.engine.port.Deadline;
import dlsms.engine.raft.Envelope;
import dlsms.engine.raft.LogPosition;
import dlsms.engine.raft.Message;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests when a node asks for the confirmation of batched reads. The heartbeat interval is two ticks. */
class ReadBatchingTest {

    private static final NodeSettings.Limits WIDE = new NodeSettings.Limits(100, 10_000, 5, 100, 5_000, 30, 200);
    private static final ReadLevel BATCHED = new ReadLevel.Batched();

    private final NodeHarness follower = new NodeHarness(WIDE, N1, N2, N3);

    @BeforeEach
    void followN2() {
        heartbeat();
    }

    @Test
    void loneReadIsConfirmedAtOnce() {
        confirmLoneRead();

        follower.ticks(2);
        heartbeat();
        follower.tick();
        read(BATCHED);

        assertThat(requests()).hasSize(2);
    }

    @Test
    void closelyFollowingReadsShareOneRequestAtTheNextHeartbeat() {
        confirmLoneRead();
        var second = read(BATCHED);
        follower.tick();
        var third = read(BATCHED);
        follower.tick();
        assertThat(requests()).hasSize(1);

        heartbeat();
        assertThat(requests()).hasSize(2);
        assertThat(List.of(second, third)).noneMatch(CompletableFuture::isDone);

        grant(requests().getLast());
        assertThat(List.of(second, third)).allMatch(ReadBatchingTest::hasValue);
    }

    @Test
    void readIsNotAnsweredByARoundThatBeganBeforeIt() {
        var first = read(BATCHED);
        var second = read(BATCHED);
        follower.tick();
        heartbeat();

        grant(requests().getFirst());
        assertThat(hasValue(first)).isTrue();
        assertThat(second).isNotDone();

        grant(requests().getLast());
        assertThat(hasValue(second)).isTrue();
    }

    @Test
    void readsWaitAtMostATickLongerThanTheHeartbeatInterval() {
        confirmLoneRead();
        read(BATCHED);
        follower.ticks(2);
        assertThat(requests()).hasSize(1);

        follower.tick();

        assertThat(requests()).hasSize(2);
    }

    @Test
    void fullBatchDoesNotWait() {
        confirmLoneRead();
        for (int i = 0; i < WIDE.inputsPerTurnMax(); i++) {
            assertThat(requests()).hasSize(1);
            read(BATCHED);
        }

        assertThat(requests()).hasSize(2);
    }

    @Test
    void otherReadsNeverWait() {
        confirmLoneRead();
        read(BATCHED);

        for (int i = 0; i < 3; i++) {
            var read = read(new ReadLevel.Linearizable());
            grant(requests().getLast());
            assertThat(hasValue(read)).isTrue();
        }
    }

    /** Otherwise they would make the node refuse other reads, and apply each batch of entries separately. */
    @Test
    void readsThatWaitForTheirBatchDoNotCountAsLoad() {
        confirmLoneRead();
        read(BATCHED);
        follower.tick();
        assertThat(follower.node.counters().readsWaiting()).isZero();

        heartbeat();

        assertThat(follower.node.pressure().reads())
                .satisfies(queue -> assertThat(queue.waiting()).isEqualTo(1))
                .satisfies(queue -> assertThat(queue.longestWaitNanos()).isZero());
    }

    @Test
    void singleNodeAnswersEachReadAtOnce() {
        var single = new NodeHarness(WIDE, N1);
        single.ticks(30);

        for (int i = 0; i < 3; i++) {
            var read = single.node.read(BATCHED, () -> true, Deadline.in(Duration.ofMinutes(1), single.clock));
            single.node.advance();
            assertThat(hasValue(read)).isTrue();
        }
    }

    @Test
    void waitingReadsFailWhenTheNodeCloses() {
        confirmLoneRead();
        var waiting = read(BATCHED);

        follower.node.close();

        assertThat(waiting).isCompletedWithValueMatching(ReadResult.NotConfirmed.class::isInstance);
    }

    @Test
    void sentMessagesAreCounted() {
        confirmLoneRead();

        assertThat(follower.node.counters().messagesSent()).isEqualTo(2); // an acknowledgement and a request
    }

    private void confirmLoneRead() {
        var read = read(BATCHED);
        grant(requests().getLast());
        assertThat(hasValue(read)).isTrue();
    }

    private CompletableFuture<ReadResult<Boolean>> read(ReadLevel level) {
        var read = follower.node.read(level, () -> true, Deadline.in(Duration.ofMinutes(1), follower.clock));
        follower.node.advance();
        return read;
    }

    private void heartbeat() {
        follower.appendFromN2(1, LogPosition.NONE, List.of(), 0);
    }

    private void grant(Message.ReadRequest request) {
        follower.node.receive(N2, new Message.ReadGranted(1, request.round(), 0));
        follower.node.advance();
    }

    /** Returns the requests for a read index, without repetitions. */
    private List<Message.ReadRequest> requests() {
        return follower.sent.stream()
                .map(Envelope::message)
                .filter(Message.ReadRequest.class::isInstance)
                .map(Message.ReadRequest.class::cast)
                .distinct()
                .toList();
    }

    private static boolean hasValue(CompletableFuture<ReadResult<Boolean>> read) {
        return read.isDone() && read.join() instanceof ReadResult.Value;
    }
}
