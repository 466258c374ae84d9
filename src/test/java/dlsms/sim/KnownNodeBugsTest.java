package dlsms.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Outcome;
import dlsms.engine.port.AppliedProposal;
import dlsms.engine.raft.HardState;
import dlsms.sim.SimulatedNetwork.Link;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Regression tests for bugs of other Raft implementations that involve a disk, a crash or a whole node. {@code
 * KnownRaftBugsTest} covers the pure Raft bugs and explains the numbers. All invariants are checked throughout.
 */
class KnownNodeBugsTest {

    // Verified to fail with COMMITTED_ON_MAJORITY if SimulatedDisk.write defers the log batch until the next sync.
    @Test
    void bug3AcknowledgedWritesSurviveAClusterWidePowerFailure() {
        ControlledCluster scene = ControlledCluster.of(5, 3, Fault.POWER_CUT);
        for (int number = 1; number <= 20; number++) {
            scene.write(scene.leader(), ControlledCluster.register("r" + number, "S" + number));
        }

        scene.all().forEach(SimulatedNode::crash);
        scene.all().forEach(SimulatedNode::start);
        scene.write(scene.leader(), ControlledCluster.register("after", "after"));
        scene.awaitApplied(scene.all());

        assertThat(scene.all()).allMatch(node -> ControlledCluster.userCount(node) == 21);
    }

    // Verified to fail if SimulatedLogStore.append writes the term before the crash point and the vote after it.
    @Test
    void bug4TermAndVoteAreStoredAtomically() {
        for (CrashPoint point : CrashPoint.TURN_POINTS) {
            ControlledCluster scene = ControlledCluster.of(3, 4);
            SimulatedNode leader = scene.leader();
            SimulatedNode voter = scene.allBut(leader).getFirst();
            scene.write(leader, ControlledCluster.register("r1", "S1"));
            scene.awaitApplied(scene.all());
            HardState before = scene.disk(voter).hardState();

            leader.crash();
            voter.crashAt(point, () -> {});
            scene.await("the end of the voter", () -> !voter.isUp());

            HardState after = scene.disk(voter).hardState();
            boolean voted = after.term() > before.term() && after.vote().isPresent();
            assertThat(after.equals(before) || voted)
                    .as("%s: %s, then %s", point, before, after)
                    .isTrue();
        }
    }

    // Verified to fail with COMMITTED_ON_MAJORITY if SimulatedDisk.checkIntact truncates the log at a bad checksum.
    @Test
    void bug7NodeWithACorruptLogCausesNoDataLossOnOtherNodes() {
        ControlledCluster scene = ControlledCluster.of(3, 7);
        SimulatedNode leader = scene.leader();
        SimulatedNode sick = scene.allBut(leader).getFirst();
        SimulatedNode away = scene.allBut(leader, sick).getFirst();
        scene.isolate(away);
        scene.write(leader, ControlledCluster.register("r1", "S1"));
        scene.await(
                "both hold it",
                () -> scene.disk(sick).last().equals(scene.disk(leader).last()));

        scene.disk(sick).damage();
        sick.crash();
        leader.crash();
        scene.heal();
        sick.start();
        scene.advance(10 * ControlledCluster.ELECTION_MICROS);

        assertThat(sick.isUp()).isFalse();
        assertThat(away.observe().isLeader()).isFalse();
        leader.start();
        scene.write(scene.leader(), ControlledCluster.register("r1", "S1"));
        assertThat(ControlledCluster.userCount(scene.leader())).isEqualTo(1);
    }

    // Verified to fail with COMMITTED_ON_MAJORITY if Leader.majorityIndex counts only the leader's own disk.
    @Test
    void bug13PausedLeaderDecidesNothingAfterResuming() {
        ControlledCluster scene = ControlledCluster.of(3, 13);
        SimulatedNode paused = scene.leader();
        paused.pauseUntil(scene.world().timeline().nowMicros() + 20 * ControlledCluster.ELECTION_MICROS);
        SimulatedNode leader = scene.leaderAmong(scene.allBut(paused));
        scene.write(leader, ControlledCluster.register("r1", "S1"));
        long committed = scene.world().invariants().highestCommitted();

        // On resuming, the node still believes that it is the leader, and its timers have expired.
        var expiry = paused.proposeHere(ControlledCluster.register("expiry", "expired"), 1_000);
        var read = scene.read(paused);
        scene.await("answers", () -> expiry.isDone() && read.isDone());

        assertThat(expiry.join()).isNotInstanceOf(AppliedProposal.class);
        assertThat(ControlledCluster.userCount(leader)).isEqualTo(1);
        assertThat(scene.world().invariants().highestCommitted()).isGreaterThanOrEqualTo(committed);
        scene.awaitApplied(scene.all());
        assertThat(ControlledCluster.userCount(paused)).isEqualTo(1);
    }

    // Verified to fail if SimulatedNode.tick keeps sending the leader's heartbeats while its disk hangs.
    @Test
    void bug14LeaderWithAHangingDiskIsReplacedAndRejoins() {
        ControlledCluster scene = ControlledCluster.of(5, 14);
        SimulatedNode sick = scene.leader();
        long term = scene.term(sick);
        sick.diskFaults().hang(30_000_000);
        scene.propose(sick, ControlledCluster.register("r1", "S1"));
        long before = scene.world().timeline().nowMicros();

        SimulatedNode next = scene.leaderAmong(scene.allBut(sick));
        scene.write(next, ControlledCluster.register("r2", "S2"));

        assertThat(scene.world().timeline().nowMicros() - before).isLessThan(3 * ControlledCluster.ELECTION_MICROS);
        assertThat(scene.term(next)).isGreaterThan(term);
        scene.awaitApplied(scene.all());
        assertThat(sick.observe().incarnation()).isEqualTo(1);
    }

    // Verified to fail by applying a request twice if SimulatedDisk.snapshot omits the request ids.
    @Test
    void bug26SnapshotIncludesTheRequestIds() {
        ControlledCluster scene = ControlledCluster.of(3, 26, Fault.SHORT_LOGS);
        SimulatedNode leader = scene.leader();
        SimulatedNode away = scene.allBut(leader).getFirst();
        away.crash();
        byte[] request = ControlledCluster.register("r1", "S1");
        Outcome first = scene.write(leader, request);
        for (int number = 2; number <= 90; number++) {
            scene.write(leader, ControlledCluster.register("r" + number, "S" + number));
        }
        scene.await("a short log", () -> scene.disk(leader).base().index() > 10);

        away.start();
        scene.awaitApplied(scene.all());
        assertThat(scene.disk(away).base().index()).as("by a snapshot").isGreaterThan(10);
        leader.transfer(away.id());
        scene.await("the hand-over", () -> away.observe().isLeader());

        assertThat(scene.write(away, request)).isEqualTo(first);
        assertThat(ControlledCluster.userCount(away)).isEqualTo(90);
    }

    // Verified to fail if SimulatedDisk.write stores the applied index separately, after the state.
    @Test
    void bug27AppliedIndexIsStoredAtomicallyWithTheState() {
        for (long seed = 1; seed <= 20; seed++) {
            ControlledCluster scene = ControlledCluster.of(3, seed, Fault.POWER_CUT);
            SimulatedNode node = scene.allBut(scene.leader()).getFirst();
            for (int number = 1; number <= 5; number++) {
                scene.write(scene.leader(), ControlledCluster.register("r" + number, "S" + number));
            }
            node.crashAt(CrashPoint.AFTER_APPLY, () -> {});
            scene.write(scene.leader(), ControlledCluster.register("last", "last"));
            scene.await("the crash", () -> !node.isUp());

            node.start();

            // EQUAL_STATES checks that reapplying entries to the recovered state gives the same state.
            scene.awaitApplied(scene.all());
            assertThat(ControlledCluster.userCount(node)).isEqualTo(6);
        }
    }

    // Verified to fail if SimulatedNode.startOn gives the starting node its previous disk.
    @Test
    void nodeThatLostItsDiskCatchesUpWhileTheClusterStaysAvailable() {
        ControlledCluster scene = ControlledCluster.of(3, 1, Fault.SHORT_LOGS);
        SimulatedNode leader = scene.leader();
        SimulatedNode lost = scene.allBut(leader).getFirst();
        for (int number = 1; number <= 80; number++) {
            scene.write(leader, ControlledCluster.register("r" + number, "S" + number));
        }
        lost.crash();
        new DiskFaults(scene.world(), scene.world().faultSampler().random()).replace(lost.id());
        lost.start();
        long number = scene.disk(lost).number();

        scene.await(
                "its vote counts again",
                () -> scene.world().invariants().committedMembership().isVoterOnDisk(lost.id(), number));
        scene.write(leader, ControlledCluster.register("after", "after"));
        scene.awaitApplied(scene.all());
        assertThat(ControlledCluster.userCount(lost)).isEqualTo(81);
    }

    // Verified to fail if CheckQuorum is removed from Replication.onTick, because the old leader never steps down.
    @Test
    void bug15MajorityElectsALeaderAlthoughOneNodeStillReachesTheOldLeader() {
        ControlledCluster scene = ControlledCluster.of(5, 15);
        SimulatedNode old = scene.leader();
        List<SimulatedNode> others = scene.allBut(old);
        SimulatedNode hearing = others.getFirst();
        for (SimulatedNode other : others) {
            scene.world().network().cut(new Link(other.id(), old.id()));
            if (other != hearing) {
                scene.world().network().cut(new Link(old.id(), other.id()));
            }
        }

        SimulatedNode next = scene.leaderAmong(others);
        scene.write(next, ControlledCluster.register("r1", "S1"));

        scene.await("the old one has given up", () -> !old.observe().isLeader());
    }
}
