package dlsms.engine.node;

import dlsms.engine.port.Peers;
import dlsms.engine.raft.NodeId;
import dlsms.engine.raft.RaftStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks whether a majority of the voters is reachable. The majority counts as lost if too few voters were connected,
 * and no leader was known, for {@link #GRACE_ELECTION_TIMEOUTS} consecutive election timeouts. An election or a short
 * network failure therefore doesn't count. The main loop calls {@link #update}; any thread may call {@link
 * #latestMajority}.
 */
final class MajorityMonitor {

    private static final Logger LOG = LoggerFactory.getLogger(MajorityMonitor.class);

    /** The number of minimum election timeouts after which the majority counts as lost. */
    static final int GRACE_ELECTION_TIMEOUTS = 3;

    private final Peers peers;
    private final int graceTicks;
    private int ticksWithoutMajority;
    private volatile Majority latestMajority;

    MajorityMonitor(NodeSettings settings, Peers peers, RaftStatus status) {
        this.peers = peers;
        this.graceTicks = GRACE_ELECTION_TIMEOUTS * settings.raft().electionTicks();
        this.latestMajority = countConnectedVoters(status, false);
    }

    /**
     * Updates the majority; called at each tick. Counts ticks rather than time, so that a pause of this process is
     * ignored.
     */
    void update(RaftStatus status) {
        Majority majority = countConnectedVoters(status, false);
        boolean lacksMajority = status.leader().isEmpty() && majority.answering() < majority.needed();
        ticksWithoutMajority = lacksMajority ? Math.min(ticksWithoutMajority + 1, graceTicks) : 0;
        if (ticksWithoutMajority == graceTicks) {
            majority = countConnectedVoters(status, true);
        }
        boolean wasLost = latestMajority.lost();
        latestMajority = majority;
        if (majority.lost() && !wasLost) {
            LOG.warn(
                    "event=majority-lost node={} away={} why=\"{}: nothing can be written until more run\"",
                    status.self(),
                    String.join(",", majority.away()),
                    majority.describe());
        } else if (wasLost && !majority.lost()) {
            LOG.info("event=majority-returned node={} answering={}", status.self(), majority.answering());
        }
    }

    /** Returns the majority as of the last tick. Thread-safe. */
    Majority latestMajority() {
        return latestMajority;
    }

    private Majority countConnectedVoters(RaftStatus status, boolean isLost) {
        SortedSet<NodeId> voters = status.membership().membership().voters();
        List<String> disconnected = new ArrayList<>();
        for (NodeId voter : voters) {
            if (!voter.equals(status.self()) && !peers.isConnected(voter)) {
                disconnected.add(voter.value());
            }
        }
        return new Majority(
                voters.size() - disconnected.size(),
                voters.size() / 2 + 1,
                voters.size(),
                List.copyOf(disconnected),
                isLost);
    }
}
