package dlsms.engine.node;

import dlsms.engine.port.Clock;
import dlsms.engine.port.NodePorts;
import dlsms.engine.port.Peers;
import dlsms.engine.raft.Input;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.NodeId;
import dlsms.engine.raft.RaftStatus;
import dlsms.engine.time.ClockAgreement;
import dlsms.engine.time.ClockReading;
import dlsms.engine.time.ClockReadings;
import dlsms.engine.time.ClockSlew;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * This node's monotonic clock and wall clock. The wall time is the time on which a majority of the voters' clocks
 * agree, rather than this machine's own time. Followers also poll the other nodes' clocks, so that a new leader already
 * knows the agreed time. Thread-safe, except for {@link #tick}.
 *
 * <p>The agreed time follows a correction by one second every 20 seconds, or at once if it is over a minute off. An
 * unreachable node's last reading counts for an hour.
 */
final class ClusterClock implements Clock {

    /** Whether a majority of the clocks agree. */
    enum AgreementState {
        YES,
        /** Too few clocks answered for a majority. */
        UNHEARD,
        /** Enough clocks answered, but they differ too much. */
        APART
    }

    /** @param offsetMicros how far this machine's wall clock is ahead of the agreed time */
    record Status(AgreementState agreed, long offsetMicros) {}

    private final NodeId self;
    private final Clock localClock;
    private final Peers peers;
    private final NodeSettings.ClockSync limits;
    private final ClockOffsetLog offsetLog;

    // Guarded by this object's lock.
    private final SortedMap<NodeId, PeerClock> otherVoters = new TreeMap<>();
    private Membership members = Membership.NONE;

    private volatile Optional<ClockSlew> slew = Optional.empty();
    private volatile AgreementState agreementState = AgreementState.UNHEARD;

    // The fields below are confined to the main loop's thread.
    private long nextPollNanos;
    private boolean wasLeader;
    private Optional<Long> leaderWithoutAgreementSince =
            Optional.empty(); // since when this leader has had no clock agreement

    /** The readings of another node's clock. */
    private static final class PeerClock {
        private final ClockReadings readings;
        private boolean hasAgreement;
        private long lastReportNanos;

        PeerClock(ClockReadings readings) {
            this.readings = readings;
        }

        private String formatOffset(long nowMicros, long ownAheadMicros) {
            return readings.best(nowMicros)
                    .map(reading -> ClockOffsetLog.formatSeconds(reading.offsetMicros() - ownAheadMicros))
                    .orElse("unknown");
        }
    }

    ClusterClock(NodeSettings settings, NodePorts ports) {
        this.self = settings.raft().self();
        this.localClock = ports.clock();
        this.peers = ports.peers();
        this.limits = settings.clockSync();
        this.offsetLog = new ClockOffsetLog(self);
        this.nextPollNanos = localClock.nanos();
    }

    @Override
    public long nanos() {
        return localClock.nanos();
    }

    /** Returns the agreed time, or the machine's own time if no other node has reported its clock. */
    @Override
    public long wallMicros() {
        Optional<ClockSlew> now = slew;
        long micros = monotonicMicros();
        return now.map(each -> micros + each.offsetMicros(micros)).orElseGet(localClock::wallMicros);
    }

    AgreementState agreementState() {
        return agreementState;
    }

    Status status() {
        return new Status(agreementState, localClock.wallMicros() - wallMicros());
    }

    /** Returns this node's answer to a peer that reads its clock. */
    Peers.ClockReport report() {
        return new Peers.ClockReport(localClock.wallMicros(), agreementState == AgreementState.YES);
    }

    /**
     * Polls the other nodes' clocks if a poll is due; called at each tick. Returns a leadership transfer if this node
     * is the leader and can't determine the agreed time, but another node can.
     */
    Optional<Input> tick(RaftStatus status) {
        boolean isLeader = status.role() == RaftStatus.RoleName.LEADER;
        boolean becameLeader = isLeader && !wasLeader;
        wasLeader = isLeader;
        boolean hasNewMembers = updateMembers(status.membership().membership());
        if (becameLeader || hasNewMembers || localClock.nanos() - nextPollNanos >= 0) {
            nextPollNanos = localClock.nanos() + pollIntervalNanos(isLeader);
            otherVoters().forEach(this::poll);
            updateAgreement();
        }
        offsetLog.logIfNeeded(status(), this::describeClocks);
        return transferIfNoAgreement(status);
    }

    // A follower stamps no entries, and polls at once when it becomes the leader, so older readings suffice.
    private long pollIntervalNanos(boolean isLeader) {
        long nanos = limits.pollInterval().toNanos();
        if (agreementState != AgreementState.YES) {
            return nanos / 10;
        }
        return isLeader ? nanos : 5 * nanos;
    }

    /**
     * Returns a leadership transfer if this leader has been unable to determine the agreed time for too long. Of the
     * nodes that know the agreed time, the one with the longest log is chosen.
     */
    private Optional<Input> transferIfNoAgreement(RaftStatus status) {
        long now = localClock.nanos();
        if (!wasLeader || agreementState == AgreementState.YES) {
            leaderWithoutAgreementSince = Optional.empty();
            return Optional.empty();
        }
        long since = leaderWithoutAgreementSince.orElse(now);
        leaderWithoutAgreementSince = Optional.of(since);
        if (now - since < limits.agreementTimeout().toNanos()) {
            return Optional.empty();
        }
        leaderWithoutAgreementSince = Optional.empty(); // if the transfer fails, it is retried later
        return status.peers().stream()
                .filter(peer -> peer.active() && hasAgreement(peer.id()))
                .max(Comparator.comparingLong(RaftStatus.PeerStatus::matchIndex))
                .map(peer -> new Input.Transfer(peer.id()));
    }

    private synchronized boolean hasAgreement(NodeId peer) {
        return Optional.ofNullable(otherVoters.get(peer))
                .filter(peerClock -> peerClock.hasAgreement
                        && localClock.nanos() - peerClock.lastReportNanos
                                < 2 * limits.pollInterval().toNanos())
                .isPresent();
    }

    /** Lists each node's last known offset from this node's clock. */
    private synchronized String describeClocks() {
        long now = monotonicMicros();
        long ownOffsetMicros = localClock.wallMicros() - now;
        var text = new StringBuilder(self + "=0");
        otherVoters.forEach((id, peerClock) ->
                text.append(' ').append(id).append('=').append(peerClock.formatOffset(now, ownOffsetMicros)));
        return text.toString();
    }

    /** Updates the set of voters whose clocks are polled. Returns whether the membership has changed. */
    private synchronized boolean updateMembers(Membership now) {
        if (now.equals(members)) {
            return false;
        }
        members = now;
        otherVoters.keySet().removeIf(id -> !now.isVoter(id));
        for (NodeId voter : now.voters()) {
            if (!voter.equals(self)) {
                otherVoters.computeIfAbsent(voter, id -> new PeerClock(new ClockReadings(limits.readings())));
            }
        }
        return true;
    }

    private synchronized List<NodeId> otherVoters() {
        return List.copyOf(otherVoters.keySet());
    }

    private void poll(NodeId peer) {
        long requestMicros = monotonicMicros();
        peers.readClock(peer).thenAccept(report -> onClockReport(peer, requestMicros, report));
    }

    private synchronized void onClockReport(NodeId peer, long sentMicros, Peers.ClockReport report) {
        PeerClock peerClock = otherVoters.get(peer);
        if (peerClock == null) {
            return; // the peer is no longer a voter
        }
        peerClock.hasAgreement = report.agrees();
        peerClock.lastReportNanos = localClock.nanos();
        peerClock.readings.add(ClockReading.of(sentMicros, monotonicMicros(), report.wallMicros()));
        updateAgreement();
    }

    private synchronized void updateAgreement() {
        long now = monotonicMicros();
        var peerReadings = new ArrayList<ClockReading>();
        for (PeerClock peerClock : otherVoters.values()) {
            peerClock.readings.best(now).ifPresent(peerReadings::add);
        }
        Optional<ClockReading> ownReading = members.isVoter(self)
                ? Optional.of(new ClockReading(now, localClock.wallMicros() - now, 0))
                : Optional.empty();
        var clocks = new ClockAgreement.Clocks(
                ownReading, peerReadings, members.voters().size());
        Optional<ClockAgreement> agreement =
                ClockAgreement.of(clocks, limits.skewMax().toNanos() / 1_000);
        if (agreement.isPresent()) {
            slew = peerReadings.isEmpty()
                    ? Optional.empty()
                    : slewToward(agreement.get().offsetMicros(), now);
        }
        agreementState = agreement.isPresent()
                ? AgreementState.YES
                : clocks.isMajority() ? AgreementState.APART : AgreementState.UNHEARD;
    }

    private Optional<ClockSlew> slewToward(long targetOffsetMicros, long now) {
        long jumpThresholdMicros = limits.skewMax().toNanos() / 1_000;
        return Optional.of(slew.map(before -> before.toward(targetOffsetMicros, now, jumpThresholdMicros))
                .orElseGet(() -> ClockSlew.at(targetOffsetMicros, now)));
    }

    private long monotonicMicros() {
        return localClock.nanos() / 1_000;
    }
}
