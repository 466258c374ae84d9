package dlsms.engine.node;

import dlsms.engine.raft.NodeId;
import dlsms.engine.raft.RaftStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks whether a majority of the voters can be reached. It counts as lost if too few voters have been connected, and
 * no leader was known, for {@link #PATIENCE} election timeouts in a row. An election or a short network failure doesn't
 * count. The loop's thread calls {@link #look}; any thread may call {@link #last}.
 */
final class MajorityWatch {

    private static final Logger LOG = LoggerFactory.getLogger(MajorityWatch.class);

    /** Election timeouts of the shortest length. */
    static final int PATIENCE = 3;

    private final Peers peers;
    private final int patienceTicks;
    private int ticksWithout;
    private volatile Majority last;

    MajorityWatch(NodeSettings settings, Peers peers, RaftStatus status) {
        this.peers = peers;
        this.patienceTicks = PATIENCE * settings.raft().electionTicks();
        this.last = count(status, false);
    }

    /** Called at each tick. It counts ticks instead of time, because a stopped process has not waited. */
    void look(RaftStatus status) {
        Majority now = count(status, false);
        boolean without = status.leader().isEmpty() && now.answering() < now.needed();
        ticksWithout = without ? Math.min(ticksWithout + 1, patienceTicks) : 0;
        if (ticksWithout == patienceTicks) {
            now = count(status, true);
        }
        boolean wasLost = last.lost();
        last = now;
        if (now.lost() && !wasLost) {
            LOG.warn(
                    "event=majority-lost node={} away={} why=\"{}: nothing can be written until more run\"",
                    status.self(),
                    String.join(",", now.away()),
                    now.sentence());
        } else if (wasLost && !now.lost()) {
            LOG.info("event=majority-returned node={} answering={}", status.self(), now.answering());
        }
    }

    /** The result of the last tick. Any thread. */
    Majority last() {
        return last;
    }

    private Majority count(RaftStatus status, boolean lost) {
        SortedSet<NodeId> voters = status.membership().membership().voters();
        List<String> away = new ArrayList<>();
        for (NodeId voter : voters) {
            if (!voter.equals(status.self()) && !peers.isConnected(voter)) {
                away.add(voter.value());
            }
        }
        return new Majority(voters.size() - away.size(), voters.size() / 2 + 1, voters.size(), List.copyOf(away), lost);
    }
}
