package dlsms.service;

import static dlsms.service.UseCaseCalls.failure;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.core.codec.CommandCodec;
import dlsms.core.model.Actor;
import dlsms.core.model.Outcome;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.UserId;
import dlsms.core.statemachine.CommandAnswer;
import dlsms.engine.node.NodeSettings;
import dlsms.engine.port.AppliedProposal;
import dlsms.engine.port.Deadline;
import dlsms.engine.port.Peers;
import dlsms.engine.port.ProposalOutcome;
import dlsms.engine.raft.Envelope;
import dlsms.engine.raft.LogPosition;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.Message;
import dlsms.engine.raft.NodeId;
import dlsms.feature.cluster.WriteProbe;
import dlsms.net.gate.CallerAddress;
import dlsms.tier.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests when a follower retries a forwarded command, depending on the leader's response. */
class ForwardingTest {

    private static final Actor STAFF = new Actor(new UserId(0), Role.STAFF, "operator");
    private static final NodeId LEADER = new NodeId("n2");
    private static final LogPosition PLACE = new LogPosition(1, 7);
    private static final ProposalOutcome LINK_BROKE = new ProposalOutcome.Unknown("the link broke");
    private static final ProposalOutcome NOT_TAKEN = new ProposalOutcome.Refused("it no longer leads");
    private static final ProposalOutcome DONE =
            new AppliedProposal(PLACE, new CommandAnswer(new Outcome.Executed("x"), PLACE));

    @TempDir
    private Path folder;

    private final FarLeader leader = new FarLeader();
    private final ScheduledExecutorService heart = Executors.newSingleThreadScheduledExecutor();
    private final AtomicBoolean isLeaderUp = new AtomicBoolean(true);
    private TestNode one;

    @BeforeEach
    void start() {
        one = TestNode.oneOfThree(folder, leader);
        var heartbeat = new Message.Append(1, LogPosition.NONE, 0, List.of(), 0, 0);
        heart.scheduleAtFixedRate(
                () -> {
                    if (isLeaderUp.get()) {
                        one.node().receive(LEADER, heartbeat);
                    }
                },
                0,
                10,
                TimeUnit.MILLISECONDS);
        await().until(() -> one.node().leader().isPresent());
    }

    @AfterEach
    void stop() {
        heart.shutdownNow();
        one.close();
    }

    @Test
    void commandNotAcceptedByTheLeaderIsRetried() {
        leader.will(NOT_TAKEN, NOT_TAKEN, DONE);

        assertThat(submit("")).isEqualTo(new WriteProbe.CommittedProbe("x", 7, 1, "n2"));
        assertThat(leader.forwarded).hasSize(3);
    }

    @Test
    void commandWithAnUnknownOutcomeIsRetriedIfItHasARequestId() {
        leader.will(LINK_BROKE, DONE);

        assertThat(submit("probe-1").text()).isEqualTo("x");
        assertThat(leader.forwarded)
                .hasSize(2)
                .allMatch(command -> CommandCodec.decode(command).requestId().equals("probe-1"));
    }

    @Test
    void unknownOutcomeIsReportedIfThereIsNoRequestId() {
        leader.will(LINK_BROKE, DONE);

        assertThat(failure(() -> submit("")))
                .isEqualTo(new Failure.Unavailable(Failure.Reason.OUTCOME_UNKNOWN, "the link broke"));
        assertThat(leader.forwarded).hasSize(1);
    }

    @Test
    void commandIsNotRetriedOnABusyLeader() {
        leader.will(new ProposalOutcome.Busy("proposalsMax", 320), DONE);

        assertThat(failure(() -> submit("probe-2"))).isEqualTo(new Failure.Busy("proposalsMax", 320));
        assertThat(leader.forwarded).hasSize(1);
    }

    @Test
    void unknownOutcomeStaysUnknownAfterARefusedRetry() {
        var unknown = Failure.Reason.OUTCOME_UNKNOWN;
        leader.will(LINK_BROKE, new ProposalOutcome.Busy("proposalsMax", 320));
        assertThat(failure(() -> submit("probe-3")))
                .isInstanceOfSatisfying(
                        Failure.Unavailable.class,
                        why -> assertThat(why.reason()).isEqualTo(unknown));

        leader.will(LINK_BROKE);
        leader.andThenAlways(NOT_TAKEN);
        var call = new Call(STAFF, "probe-4", Duration.ofMillis(500), Call.Freshness.LINEARIZABLE);
        assertThat(failure(() -> one.upkeep.probe().submit(call, "x", "")))
                .isInstanceOfSatisfying(
                        Failure.Unavailable.class,
                        why -> assertThat(why.reason()).isEqualTo(unknown));
    }

    @Test
    void cancelledCallIsNotRetriedAgain() {
        leader.andThenAlways(NOT_TAKEN);
        var call = new Call(
                STAFF,
                "",
                Duration.ofHours(1),
                Call.Freshness.LINEARIZABLE,
                () -> leader.forwarded.size() >= 3,
                CallerAddress.UNKNOWN);

        assertThat(failure(() -> one.upkeep.probe().submit(call, "x", ""))).isInstanceOf(Failure.Unavailable.class);
        assertThat(leader.forwarded).hasSize(3);
    }

    /** Each waiting call has a virtual thread, so the limit on proposals also bounds their memory. */
    @Test
    @Tier.All
    void tenThousandCallsWaitForALeaderAndFurtherOnesAreRefused() {
        int waitingMax = NodeSettings.Limits.DEFAULT.proposalsMax();
        int surplusCount = 500;
        int overshootMax = Runtime.getRuntime().availableProcessors() - 1; // the limit is checked without a lock
        leader.andThenAlways(DONE);
        isLeaderUp.set(false);
        await().until(() -> one.node().leader().isEmpty());

        List<CompletableFuture<String>> calls = IntStream.range(0, waitingMax + surplusCount)
                .mapToObj(number ->
                        new Call(STAFF, "probe " + number, Duration.ofMinutes(5), Call.Freshness.LINEARIZABLE))
                .map(call -> UseCaseCalls.start(
                        () -> one.upkeep.probe().submit(call, "x", "").text()))
                .toList();
        await().until(() -> calls.stream().filter(CompletableFuture::isDone).count() >= surplusCount - overshootMax);
        Map<Boolean, List<CompletableFuture<String>>> byDone =
                calls.stream().collect(Collectors.partitioningBy(CompletableFuture::isDone));
        isLeaderUp.set(true);

        assertThat(byDone.get(true))
                .allSatisfy(
                        call -> assertThat(failure(() -> Blocking.await(call))).isInstanceOf(Failure.Busy.class));
        assertThat(byDone.get(false))
                .hasSizeBetween(9_900, waitingMax + overshootMax)
                .allSatisfy(call -> assertThat(call.join()).isEqualTo("x"));
    }

    private WriteProbe.CommittedProbe submit(String requestId) {
        var call = new Call(STAFF, requestId, Duration.ofSeconds(10), Call.Freshness.LINEARIZABLE);
        return one.upkeep.probe().submit(call, "x", "");
    }

    /** A fake leader that returns scripted outcomes in order. */
    private static final class FarLeader implements Peers {

        private final Deque<ProposalOutcome> answers = new ArrayDeque<>();
        private Optional<ProposalOutcome> always = Optional.empty();
        private final List<byte[]> forwarded = Collections.synchronizedList(new ArrayList<>());

        void andThenAlways(ProposalOutcome last) {
            synchronized (answers) {
                always = Optional.of(last);
            }
        }

        void will(ProposalOutcome... next) {
            synchronized (answers) {
                answers.addAll(List.of(next));
            }
        }

        @Override
        public void send(List<Envelope> messages) {
            // Raft messages are dropped.
        }

        @Override
        public CompletableFuture<ProposalOutcome> forward(NodeId to, byte[] command, Deadline deadline) {
            forwarded.add(command);
            synchronized (answers) {
                return CompletableFuture.completedFuture(
                        always.isPresent() && answers.isEmpty() ? always.get() : answers.removeFirst());
            }
        }

        @Override
        public CompletableFuture<ClockReport> readClock(NodeId peer) {
            return new CompletableFuture<>();
        }

        @Override
        public void sendSnapshot(NodeId to) {}

        @Override
        public void updateMembers(Membership membership) {}
    }
}
