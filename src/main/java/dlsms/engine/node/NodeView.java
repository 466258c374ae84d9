package dlsms.engine.node;

import dlsms.engine.raft.DiskHealth;
import dlsms.engine.raft.Member;
import dlsms.engine.raft.RaftStatus;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The status of a node for operators, without Raft's types: {@link RaftStatus} plus the condition of state and disk.
 *
 * @param role follower, pre_candidate, candidate or leader
 * @param lastTerm the term of the entry at {@code lastIndex}
 * @param lastChain rolling hash of the log up to {@code lastIndex}
 * @param peers the replication progress of the other nodes; empty unless this node is the leader
 */
public record NodeView(
        String self,
        String role,
        Optional<String> leader,
        long term,
        long lastTerm,
        long lastIndex,
        long lastChain,
        long commitIndex,
        long appliedIndex,
        List<PeerView> peers,
        MembersView members,
        DiskView disk,
        ClockView clock,
        Majority majority) {

    /**
     * The replication progress of a peer.
     *
     * @param state probing, replicating, loading (from disk), refusing (its disk is full) or snapshot
     */
    public record PeerView(String id, long matchIndex, long nextIndex, boolean active, String state) {}

    /**
     * The members according to the newest membership in this node's log.
     *
     * @param index index of the membership's log entry; 0 for the founding members
     * @param committed false while the change is under way and can still be undone
     * @param members the members, by name
     */
    public record MembersView(long index, boolean committed, List<MemberView> members) {}

    /**
     * A member of the cluster.
     *
     * @param address address of the peer port, {@code HOST:PORT}; empty if unknown
     * @param role voter, learner or returning (lost its disk, and votes again when it has caught up)
     * @param disk id of its data folder; 0 if not known yet
     */
    public record MemberView(String id, String address, String role, long disk) {}

    /**
     * The condition of the disk and the log.
     *
     * @param health good, full (no new data is accepted) or sick (a write failed or took too long)
     * @param logBase index of the last entry that was deleted from the log; 0 if none
     * @param logBytes approximate size of the entries in the log
     * @param snapshotSent last index of the newest snapshot that this node delivered; 0 if none since startup
     * @param snapshotInstalled last index of the newest snapshot that this node installed; 0 if none since startup
     */
    public record DiskView(String health, long logBase, long logBytes, long snapshotSent, long snapshotInstalled) {}

    /**
     * The state of the clock agreement.
     *
     * @param agreed yes (a majority of the clocks agree), unheard (too few clocks answered) or apart (the clocks differ
     *     too much)
     * @param offsetMicros how far this machine's clock is ahead of the last agreed time
     */
    public record ClockView(String agreed, long offsetMicros) {}

    static ClockView toClockView(ClusterClock.Status status) {
        return new ClockView(lowerCaseName(status.agreed()), status.offsetMicros());
    }

    static NodeView of(RaftStatus status, long appliedIndex, DiskView disk, ClockView clock, Majority majority) {
        return new NodeView(
                status.self().value(),
                lowerCaseName(status.role()),
                status.leader().map(leader -> leader.value()),
                status.term(),
                status.last().term(),
                status.last().index(),
                status.lastChain(),
                status.commitIndex(),
                appliedIndex,
                status.peers().stream().map(NodeView::toPeerView).toList(),
                toMembersView(status),
                disk,
                clock,
                majority);
    }

    static DiskView toDiskView(DiskHealth health, RaftStatus status, long logBytes, SnapshotCoordinator snapshots) {
        return new DiskView(
                lowerCaseName(health),
                status.base().index(),
                logBytes,
                snapshots.sentIndex(),
                snapshots.installedIndex());
    }

    private static PeerView toPeerView(RaftStatus.PeerStatus peer) {
        return new PeerView(peer.id().value(), peer.matchIndex(), peer.nextIndex(), peer.active(), peer.state());
    }

    private static MembersView toMembersView(RaftStatus status) {
        long index = status.membership().index();
        return new MembersView(
                index,
                index <= status.commitIndex(),
                status.membership().membership().members().stream()
                        .map(NodeView::toMemberView)
                        .toList());
    }

    private static MemberView toMemberView(Member member) {
        return new MemberView(member.id().value(), member.address(), lowerCaseName(member.role()), member.disk());
    }

    private static String lowerCaseName(Enum<?> name) {
        return name.name().toLowerCase(Locale.ROOT);
    }
}
