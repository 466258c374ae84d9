package dlsms.engine.node;

import dlsms.engine.raft.Input;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.NodeId;
import dlsms.engine.raft.RaftStatus;
import dlsms.engine.time.ClockAgreement;
import dlsms.engine.time.ClockReadings;
import dlsms.engine.time.ClockSlew;
import dlsms.engine.time.Reading;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * This node's clocks. The wall time is not the machine's own, but the time on which a majority of the clocks agree. A
 * follower reads the other clocks too, so that it knows the time when it becomes leader. Thread-safe, except for {@link
 * #tick}.
 */
final class ClusterClock implements Clock {

    /** Whether a majority of the clocks agree. */
    enum Agreed {
        YES,
        /** Too few clocks answered for a majority. */
        UNHEARD,
        /** Enough clocks answered, but they differ too much. */
        APART
    }

    /** @param offMicros how far this machine's wall clock is ahead of the agreed time */
    record Status(Agreed agreed, long offMicros) {}

    private final NodeId self;
    private final Clock own;
    private final Peers peers;
    private final NodeSettings.Clocks limits;
    private final ClockOffsetLog offsetLog;

    // Guarded by this object's lock.
    private final SortedMap<NodeId, PeerClock> others = new TreeMap<>();
    private Membership members = Membership.NONE;

    private volatile Optional<ClockSlew> slew = Optional.empty();
    private volatile Agreed agreed = Agreed.UNHEARD;

    // The fields below are confined to the main loop's thread.
    private long nextNanos;
    private boolean led;
    private Optional<Long> leaderWithoutAgreementSince =
            Optional.empty(); // when this leader began to lack clock agreement

    /** The readings of another node's clock. */
    private static final class PeerClock {
        private final ClockReadings readings;
        private boolean reportsNoTime;
        private boolean agrees;
        private long heardNanos;

        PeerClock(ClockReadings readings) {
            this.readings = readings;
        }

        private String formatOffset(long nowMicros, long ownAheadMicros) {
            return readings.best(nowMicros)
                    .map(reading -> ClockOffsetLog.seconds(reading.aheadMicros() - ownAheadMicros))
                    .orElse("unknown");
        }
    }

    ClusterClock(NodeSettings settings, NodePorts ports) {
        this.self = settings.raft().self();
        this.own = ports.clock();
        this.peers = ports.peers();
        this.limits = settings.clocks();
        this.offsetLog = new ClockOffsetLog(self);
        this.nextNanos = own.nanos();
    }

    @Override
    public long nanos() {
        return own.nanos();
    }

    /** Returns the agreed time, or the machine's own time if no other node has reported its clock. */
    @Override
    public long wallMicros() {
        Optional<ClockSlew> now = slew;
        long micros = micros();
        return now.map(each -> micros + each.aheadMicros(micros)).orElseGet(own::wallMicros);
    }

    Agreed agreed() {
        return agreed;
    }

    Status status() {
        return new Status(agreed, own.wallMicros() - wallMicros());
    }

    /** Returns this node's answer to a peer that reads its clock. */
    Peers.ClockReport report() {
        return new Peers.ClockReport(own.wallMicros(), agreed == Agreed.YES);
    }

    /**
     * Polls the other clocks if due; called at each tick. Returns a leadership transfer if this node is the leader and
     * lacks clock agreement while another node has it.
     */
    Optional<Input> tick(RaftStatus status) {
        boolean leads = status.role() == RaftStatus.RoleName.LEADER;
        boolean begins = leads && !led;
        led = leads;
        boolean hasNewMembers = updateMembers(status.membership().membership());
        if (begins || hasNewMembers || own.nanos() - nextNanos >= 0) {
            nextNanos = own.nanos() + limits.every().toNanos() / (agreed == Agreed.YES ? 1 : 10);
            others().forEach(this::ask);
            agree();
        }
        offsetLog.logIfNeeded(status(), this::clocks);
        return successor(status);
    }

    /**
     * Returns a leadership transfer if this leader has lacked clock agreement for too long. The target is the node with
     * the longest log among those that have agreement.
     */
    private Optional<Input> successor(RaftStatus status) {
        long now = own.nanos();
        if (!led || agreed == Agreed.YES) {
            leaderWithoutAgreementSince = Optional.empty();
            return Optional.empty();
        }
        long since = leaderWithoutAgreementSince.orElse(now);
        leaderWithoutAgreementSince = Optional.of(since);
        if (now - since < limits.patience().toNanos()) {
            return Optional.empty();
        }
        leaderWithoutAgreementSince = Optional.empty(); // if the transfer fails, it is retried later
        return status.peers().stream()
                .filter(peer -> peer.active() && agrees(peer.id()))
                .max(Comparator.comparingLong(RaftStatus.PeerStatus::matchIndex))
                .map(peer -> new Input.Transfer(peer.id()));
    }

    private synchronized boolean agrees(NodeId peer) {
        return Optional.ofNullable(others.get(peer))
                .filter(other -> other.agrees
                        && own.nanos() - other.heardNanos < 2 * limits.every().toNanos())
                .isPresent();
    }

    /** Lists each node's last known offset from this node's clock. */
    private synchronized String clocks() {
        long now = micros();
        long ownAhead = own.wallMicros() - now;
        var text = new StringBuilder(self + "=0");
        others.forEach(
                (id, other) -> text.append(' ').append(id).append('=').append(other.formatOffset(now, ownAhead)));
        return text.toString();
    }

    /** Returns whether the members have changed. */
    private synchronized boolean updateMembers(Membership now) {
        if (now.equals(members)) {
            return false;
        }
        members = now;
        others.keySet().removeIf(id -> !now.isVoter(id));
        for (NodeId voter : now.voters()) {
            if (!voter.equals(self)) {
                others.computeIfAbsent(voter, id -> new PeerClock(new ClockReadings(limits.readings())));
            }
        }
        return true;
    }

    private synchronized List<NodeId> others() {
        return List.copyOf(others.keySet());
    }

    private void ask(NodeId peer) {
        long asked = micros();
        peers.readClock(peer).thenAccept(told -> heard(peer, asked, told));
    }

    private synchronized void heard(NodeId peer, long askedMicros, Optional<Peers.ClockReport> told) {
        PeerClock other = others.get(peer);
        if (other == null) {
            return; // the peer is no longer a voter
        }
        other.reportsNoTime = told.isEmpty();
        other.agrees = told.filter(Peers.ClockReport::agrees).isPresent();
        other.heardNanos = own.nanos();
        told.ifPresent(clock -> other.readings.add(Reading.of(askedMicros, micros(), clock.wallMicros())));
        agree();
    }

    private synchronized void agree() {
        long now = micros();
        var heard = new ArrayList<Reading>();
        int silent = 0;
        for (PeerClock other : others.values()) {
            if (other.reportsNoTime) {
                silent += 1;
            } else {
                other.readings.best(now).ifPresent(heard::add);
            }
        }
        Optional<Reading> mine =
                members.isVoter(self) ? Optional.of(new Reading(now, own.wallMicros() - now, 0)) : Optional.empty();
        var clocks =
                new ClockAgreement.Clocks(mine, heard, silent, members.voters().size());
        Optional<ClockAgreement> agreement =
                ClockAgreement.of(clocks, limits.apartMax().toNanos() / 1_000);
        if (agreement.isPresent()) {
            slew = heard.isEmpty() ? Optional.empty() : follow(agreement.get().aheadMicros(), now);
        }
        agreed = agreement.isPresent() ? Agreed.YES : clocks.isMajority() ? Agreed.APART : Agreed.UNHEARD;
    }

    private Optional<ClockSlew> follow(long aheadMicros, long now) {
        long jumpMicros = limits.apartMax().toNanos() / 1_000;
        return Optional.of(slew.map(before -> before.toward(aheadMicros, now, jumpMicros))
                .orElseGet(() -> ClockSlew.at(aheadMicros, now)));
    }

    private long micros() {
        return own.nanos() / 1_000;
    }
}
