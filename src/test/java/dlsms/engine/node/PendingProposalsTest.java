package dlsms.engine.node;

import static dlsms.engine.node.NodeHarness.N1;
import static dlsms.engine.node.NodeHarness.N2;
import static dlsms.engine.node.NodeHarness.N3;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.engine.port.Answer;
import dlsms.engine.port.AppliedProposal;
import dlsms.engine.port.Deadline;
import dlsms.engine.port.ProposalOutcome;
import dlsms.engine.raft.LogEntry;
import dlsms.engine.raft.LogPosition;
import dlsms.engine.raft.Message;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Checks that each proposal gets exactly one correct answer by its deadline. */
class PendingProposalsTest {

    private static final Duration LONG = Duration.ofMinutes(1);
    private static final LogPosition FIRST = new LogPosition(1, 1);

    @Test
    void committedProposalIsAnsweredWithItsPosition() {
        var rig = new NodeHarness(N1, N2, N3).elected();
        var answer = rig.propose("a", LONG);
        rig.node.advance();
        assertThat(answer).isNotDone();
        rig.appendedAtN2(2);

        assertThat(answer.join())
                .isInstanceOfSatisfying(
                        AppliedProposal.class,
                        applied -> assertThat(applied.position()).isEqualTo(new LogPosition(1, 2)));
    }

    @Test
    void proposalWithoutALeaderIsRefusedAtItsDeadline() {
        var rig = new NodeHarness(N1, N2, N3);
        var answer = rig.propose("a", Duration.ofMillis(60));
        rig.tick();
        rig.tick();
        assertThat(answer).isNotDone();
        rig.tick();
        assertThat(answer.join()).isInstanceOf(ProposalOutcome.Refused.class);
    }

    /** Expired proposals must not accumulate in memory during hours without a leader. */
    @Test
    void expiredProposalIsGarbageCollected() {
        var rig = new NodeHarness(N1, N2, N3);
        WeakReference<byte[]> forgotten = proposedInVain(rig);
        rig.ticks(3);
        assertThat(rig.node.counters().proposalsWaiting()).isZero();
        await().until(() -> {
            System.gc();
            return forgotten.get() == null;
        });
    }

    private static WeakReference<byte[]> proposedInVain(NodeHarness rig) {
        byte[] command = NodeHarness.bytes("a");
        rig.node.propose(command, Deadline.in(Duration.ofMillis(60), rig.clock));
        return new WeakReference<>(command);
    }

    @Test
    void waitingProposalsAreForwardedInOrder() {
        var rig = new NodeHarness(new NodeSettings.Limits(100, 10_000, 100, 100, 10_000, 3, 200), N1, N2, N3);
        for (int i = 0; i < 50; i++) {
            rig.propose("" + i, LONG);
        }
        rig.appendFromN2(1, LogPosition.NONE, List.of(), 0);

        assertThat(rig.forwards)
                .extracting(NodeHarness.Forward::command)
                .isEqualTo(IntStream.range(0, 50).mapToObj(i -> "" + i).toList());
    }

    @Test
    void waitingProposalIsForwardedAsSoonAsThereIsALeader() {
        var rig = new NodeHarness(N1, N2, N3);
        var answer = rig.propose("a", LONG);
        rig.appendFromN2(1, LogPosition.NONE, List.of(), 0);

        assertThat(rig.forwards).hasSize(1);
        assertThat(rig.forwards.getFirst().leader()).isEqualTo(N2);
        rig.forwards.getFirst().answer().complete(new AppliedProposal(FIRST, new Answer.Encoded(new byte[0])));
        assertThat(answer.join()).isInstanceOf(AppliedProposal.class);
    }

    @Test
    void uncommittedProposalHasAnUnknownOutcomeAtItsDeadline() {
        var rig = new NodeHarness(N1, N2, N3).elected();
        var answer = rig.propose("a", Duration.ofMillis(60));
        for (int i = 0; i < 3; i++) {
            rig.tick();
        }
        assertThat(answer.join()).isInstanceOf(ProposalOutcome.Unknown.class);
    }

    /** A proposal that was reported as refused must never take effect. */
    @Test
    void proposalThatExpiredInTheInboxIsNeverAppended() {
        var limits = new NodeSettings.Limits(100, 1_000, 1, 100, 500, 3, 200);
        var rig = new NodeHarness(limits, N1, N2, N3).elected();
        rig.propose("first", LONG);
        rig.propose("second", LONG);
        var late = rig.propose("late", Duration.ofMillis(1));
        rig.tick();
        assertThat(late.join()).isInstanceOf(ProposalOutcome.Refused.class);
        rig.tick();
        rig.tick();
        rig.tick();

        assertThat(rig.node.status().last().index()).as("NOOP, first, second").isEqualTo(3);
    }

    /** A turn may take longer than a tick, which delays the check for expired deadlines. */
    @Test
    void proposalThatExpiredDuringALongTurnIsNeverAppended() {
        var rig = new NodeHarness(N1).elected();
        var late = rig.propose("late", Duration.ofMillis(10));
        rig.clock.advance(Duration.ofMillis(20));
        rig.node.advance();
        rig.ticks(2);

        assertThat(late.join()).isInstanceOf(ProposalOutcome.Refused.class);
        assertThat(rig.state.commands()).isEmpty();
        assertThat(rig.node.counters().proposalsWaiting()).isZero();
    }

    @Test
    void abandonedProposalIsNotAppended() {
        var rig = new NodeHarness(N1).elected();
        var gone = new AtomicBoolean();
        var abandoned = rig.node.propose(NodeHarness.bytes("abandoned"), Deadline.in(LONG, rig.clock, gone::get));
        var other = rig.propose("other", LONG);
        gone.set(true);
        rig.ticks(3);

        assertThat(other.join()).isInstanceOf(AppliedProposal.class);
        assertThat(abandoned.join()).isInstanceOf(ProposalOutcome.Refused.class);
        assertThat(rig.state.commands()).containsExactly("other");
        assertThat(rig.node.counters().proposalsWaiting()).isZero();
    }

    /** An appended proposal may be applied whether or not its caller is still waiting. */
    @Test
    void proposalAbandonedAfterBeingAppendedIsStillApplied() {
        var rig = new NodeHarness(N1, N2, N3).elected();
        var gone = new AtomicBoolean();
        rig.node.propose(NodeHarness.bytes("abandoned"), Deadline.in(LONG, rig.clock, gone::get));
        rig.node.advance();
        gone.set(true);
        rig.ticks(3);
        rig.appendedAtN2(2);

        assertThat(rig.state.commands()).containsExactly("abandoned");
    }

    /** A forwarded proposal has passed admission at another node, but the leader may still refuse it. */
    @Test
    void overloadedLeaderRefusesForwardedProposalsAndNewCallers() {
        var limits = new NodeSettings.Limits(100_000, 1_000, 10, 100_000, 1_000_000, 3, 200);
        var rig = new NodeHarness(limits, N1, N2, N3).elected();
        for (int i = 0; i < NodeSettings.AdmissionLimits.DEFAULT.waitingInitial(); i++) {
            assertThat(rig.proposeHere("x", LONG)).isNotDone();
        }
        var busy = new ProposalOutcome.Busy("proposalWaitMillisMax", 150);
        assertThat(rig.proposeHere("x", LONG).join()).isEqualTo(busy);
        assertThat(rig.node.checkProposalAdmission()).contains(busy);
        assertThat(rig.node.checkReadAdmission()).isEmpty();
        assertThat(rig.propose("of the cluster itself", LONG)).isNotDone();
        rig.clock.advance(Duration.ofSeconds(2));

        var queue = rig.node.pressure().proposals();
        assertThat(queue.waiting()).isEqualTo(queue.waitingMax() + 1);
        assertThat(queue.longestWaitNanos()).isEqualTo(Duration.ofSeconds(2).toNanos());
        assertThat(rig.node.pressure().refused()).containsEntry("proposalWaitMillisMax", 2L);
    }

    @Test
    void alreadyExpiredProposalIsRefused() {
        var rig = new NodeHarness(N1).elected();
        assertThat(rig.propose("a", Duration.ZERO).join()).isInstanceOf(ProposalOutcome.Refused.class);
    }

    /** A proposal forwarded by another node is refused. A local caller's proposal is forwarded to the new leader. */
    @Test
    void overwrittenProposalIsRefusedIfForwardedAndRetriedIfLocal() {
        var rig = new NodeHarness(N1, N2, N3).elected();
        var forwardedHere = rig.proposeHere("theirs", LONG);
        var own = rig.propose("own", LONG);
        rig.node.advance();
        rig.appendedAtN2(1);

        long chain =
                LogEntry.chained(0, FIRST, LogEntry.Kind.NOOP, 0, new byte[0]).chain();
        var noop = LogEntry.chained(chain, new LogPosition(2, 2), LogEntry.Kind.NOOP, 0, new byte[0]);
        rig.appendFromN2(2, FIRST, List.of(noop), 1);
        assertThat(forwardedHere).as("not yet sure").isNotDone();
        var next = LogEntry.chained(noop.chain(), new LogPosition(2, 3), LogEntry.Kind.NOOP, 0, new byte[0]);
        rig.appendFromN2(2, noop.position(), List.of(next), 3);

        assertThat(forwardedHere.join()).isInstanceOf(ProposalOutcome.Refused.class);
        assertThat(own).isNotDone();
        rig.tick();
        assertThat(rig.forwards).singleElement().satisfies(forward -> {
            assertThat(forward.command()).isEqualTo("own");
            forward.answer().complete(new ProposalOutcome.Busy("uncommittedBytesMax", 320));
        });
        assertThat(own.join()).isEqualTo(new ProposalOutcome.Busy("uncommittedBytesMax", 320));
        assertThat(rig.node.pressure().refused()).containsEntry("leader", 1L);
    }

    /** In an idle cluster, no other entry may be committed at the proposal's index for a long time. */
    @Test
    void truncatedProposalIsRetriedAfterANewTermCommits() {
        var rig = new NodeHarness(N1, N2, N3).elected();
        rig.propose("first", LONG);
        var forwardedHere = rig.proposeHere("theirs", LONG);
        rig.propose("own", LONG);
        rig.node.advance();

        long chain =
                LogEntry.chained(0, FIRST, LogEntry.Kind.NOOP, 0, new byte[0]).chain();
        var noop = LogEntry.chained(chain, new LogPosition(2, 2), LogEntry.Kind.NOOP, 0, new byte[0]);
        rig.appendFromN2(2, FIRST, List.of(noop), 1);
        rig.tick();
        assertThat(forwardedHere).as("another leader may still commit it").isNotDone();
        assertThat(rig.forwards).isEmpty();
        rig.appendFromN2(2, noop.position(), List.of(), 2);
        rig.tick();

        assertThat(forwardedHere).isCompletedWithValueMatching(ProposalOutcome.Refused.class::isInstance);
        assertThat(rig.forwards).extracting(NodeHarness.Forward::command).containsExactly("first", "own");
    }

    @Test
    void leadersFullDiskDoesNotCountAsOverload() {
        var rig = new NodeHarness(N1, N2, N3);
        rig.appendFromN2(1, LogPosition.NONE, List.of(), 0);
        var own = rig.propose("own", LONG);
        rig.tick();

        rig.forwards.getFirst().answer().complete(new ProposalOutcome.Busy("disk-reserve", 2_000));

        assertThat(own.join()).isEqualTo(new ProposalOutcome.Busy("disk-reserve", 2_000));
        assertThat(rig.node.pressure().refused().getOrDefault("leader", 0L)).isZero();
    }

    @Test
    void forwardedProposalIsRetriedAfterARefusalButNotAfterAnUnknownOutcome() {
        var rig = new NodeHarness(N1, N2, N3);
        rig.appendFromN2(1, LogPosition.NONE, List.of(), 0);
        var answer = rig.propose("a", LONG);
        rig.forwards.getFirst().answer().complete(new ProposalOutcome.Refused("not yet"));
        rig.tick();
        assertThat(rig.forwards).hasSize(2);
        assertThat(answer).isNotDone();
        rig.forwards.getLast().answer().complete(new ProposalOutcome.Unknown("the link broke"));
        rig.tick();

        assertThat(answer.join()).isEqualTo(new ProposalOutcome.Unknown("the link broke"));
        assertThat(rig.forwards).hasSize(2);
    }

    /** The old leader may hang, so its callers must not be kept waiting until their deadlines. */
    @Test
    void proposalSentToAFormerLeaderFailsFastWithAnUnknownOutcome() {
        var rig = new NodeHarness(N1, N2, N3);
        rig.appendFromN2(1, LogPosition.NONE, List.of(), 0);
        var answer = rig.propose("a", LONG);
        rig.node.receive(N3, new Message.Append(2, LogPosition.NONE, 0, List.of(), 0, 0));
        for (int i = 0; i < 9; i++) {
            rig.tick();
        }
        assertThat(answer).isNotDone();
        rig.tick();
        rig.tick();
        assertThat(answer.join()).isInstanceOf(ProposalOutcome.Unknown.class);
    }

    @Test
    void forwardedProposalIsRefusedByANonLeader() {
        var rig = new NodeHarness(N1, N2, N3);
        assertThat(rig.proposeHere("a", LONG).join()).isInstanceOf(ProposalOutcome.Refused.class);
    }

    @Test
    void proposalDuringALeadershipTransferWaitsForTheNextLeader() {
        var rig = new NodeHarness(N1, N2, N3).elected();
        rig.appendedAtN2(1);
        rig.node.transfer(N2);
        var own = rig.propose("own", LONG);
        var theirs = rig.proposeHere("theirs", LONG);
        rig.node.advance();
        assertThat(theirs.join()).isInstanceOf(ProposalOutcome.Refused.class);
        assertThat(own).isNotDone();
        rig.appendFromN2(2, FIRST, List.of(), 1);

        assertThat(rig.forwards)
                .singleElement()
                .satisfies(forward -> assertThat(forward.leader()).isEqualTo(N2));
    }

    @Test
    void busyAnswerNamesTheExceededLimit() {
        var rig = new NodeHarness(N1, N2, N3);
        assertThat(rig.propose("x".repeat(201), LONG).join()).isEqualTo(new ProposalOutcome.Busy("commandBytesMax"));
        rig.propose("x".repeat(200), LONG);
        rig.propose("x".repeat(200), LONG);
        assertThat(rig.propose("x".repeat(200), LONG).join())
                .isEqualTo(new ProposalOutcome.Busy("proposalsBytesMax", 150));
        rig.propose("x", LONG);
        assertThat(rig.propose("x", LONG).join()).isEqualTo(new ProposalOutcome.Busy("proposalsMax", 150));
        assertThat(rig.node.pressure().refused())
                .containsEntry("commandBytesMax", 1L)
                .containsEntry("proposalsBytesMax", 1L)
                .containsEntry("proposalsMax", 1L)
                .containsEntry("inboxInputsMax", 0L);
    }

    @Test
    void proposalIsRefusedAsBusyWhenTheInboxIsFull() {
        var limits = new NodeSettings.Limits(2, 1_000, 3, 100, 500, 3, 200);
        var rig = new NodeHarness(limits, N1).elected();
        rig.propose("a", LONG);
        rig.propose("b", LONG);
        assertThat(rig.propose("c", LONG).join()).isEqualTo(new ProposalOutcome.Busy("inboxInputsMax", 150));
        rig.node.advance();
        assertThat(rig.propose("d", LONG)).isNotDone();
    }

    @Test
    void closingAnswersAppendedProposalsAsUnknownAndRefusesTheRest() {
        var rig = new NodeHarness(new NodeSettings.Limits(10, 1_000, 1, 10, 500, 3, 200), N1, N2, N3).elected();
        var appended = rig.propose("appended", LONG);
        rig.node.advance();
        var inInbox = rig.propose("in the inbox", LONG);
        rig.node.close();

        assertThat(appended.join()).isInstanceOf(ProposalOutcome.Unknown.class);
        assertThat(inInbox.join()).isInstanceOf(ProposalOutcome.Refused.class);
        CompletableFuture<ProposalOutcome> after = rig.propose("after", LONG);
        assertThat(after.join()).isInstanceOf(ProposalOutcome.Refused.class);
        assertThat(rig.node.stopped()).isCompleted();
    }
}
