package dlsms.engine.raft;

import java.util.ArrayDeque;
import java.util.Locale;

/** A leader's replication progress and flow control state for one peer (§5.3: nextIndex and matchIndex). */
final class Progress {

    enum State {
        /** The last matching index is unknown. The leader sends one Append at a time to find it. */
        PROBING,
        /** The last matching index is known. Appends are pipelined, up to the in-flight limits. */
        REPLICATING,
        /** Like REPLICATING, but the next entries are no longer in memory and are being read from the disk. */
        LOADING,
        /** The peer refuses entries because its disk is full. Each heartbeat retries with some entries. */
        REFUSING,
        /**
         * The log no longer has the peer's next entries. The peer waits for a snapshot, or hasn't yet confirmed one.
         */
        SNAPSHOT
    }

    private record InflightAppend(long lastIndex, long bytes) {}

    private static final long UNKNOWN_DISK_ID = -1;

    private Member member; // as described by the current membership
    private boolean isRemoved; // removed from the membership, but still sent messages until it learns of its removal
    private long removalCommitTick = Long.MAX_VALUE;
    private long diskId = UNKNOWN_DISK_ID; // id of the disk from which the peer last answered
    // The round that the leader started after the peer answered with an unexpected disk id; 0 if no such check is
    // pending. The new id is accepted only from an answer to this round or a later one.
    private long diskCheckRound;
    private State state = State.PROBING;
    private long matchIndex; // last index known to be durable on the peer's disk
    private long nextIndex; // the next entry to send; always greater than matchIndex
    private boolean isProbeDue = true; // the probe has not been sent yet
    private boolean probeLikelyMatches = true; // the probe will probably match, so it may carry entries
    private final ArrayDeque<InflightAppend> inflight = new ArrayDeque<>();
    private long inflightBytes;
    private long lastResponseTick;
    private long sentCommitIndex;
    private long sentRound;
    private boolean isSnapshotInFlight;
    private long nextSnapshotTick; // no snapshot starts before this tick

    Progress(Member member, long nextIndex, long nowTick) {
        this.member = member;
        this.nextIndex = nextIndex;
        this.lastResponseTick = nowTick;
    }

    NodeId id() {
        return member.id();
    }

    Member member() {
        return member;
    }

    State state() {
        return state;
    }

    long matchIndex() {
        return matchIndex;
    }

    long nextIndex() {
        return nextIndex;
    }

    /** Returns whether the peer has ever answered this leader. */
    boolean hasAnswered() {
        return diskId != UNKNOWN_DISK_ID;
    }

    /** Returns the id of the disk from which the peer last answered; negative if it has never answered. */
    long diskId() {
        return diskId;
    }

    /** Updates the peer's description from the current membership. */
    void updateMember(Member updated) {
        member = updated;
        isRemoved = false;
        removalCommitTick = Long.MAX_VALUE;
    }

    /** Marks the peer as removed from the membership. */
    void markRemoved() {
        isRemoved = true;
    }

    boolean isRemoved() {
        return isRemoved;
    }

    /**
     * Returns whether the leader may stop sending to this removed member: the member was notified that its removal at
     * {@code index} is committed, or {@code ticks} have passed since the commit.
     */
    boolean mayBeDropped(long index, int ticks, long nowTick) {
        removalCommitTick = Math.min(removalCommitTick, nowTick);
        return (matchIndex >= index && sentCommitIndex >= index) || nowTick - removalCommitTick >= ticks;
    }

    /** Returns whether the peer counts towards majorities: it is a voter and answers from its recorded disk. */
    boolean countsForQuorum() {
        return !isRemoved
                && member.isVoter()
                && (diskId == UNKNOWN_DISK_ID || member.disk() == 0 || member.disk() == diskId);
    }

    /**
     * Returns the peer's match index for computing the commit index, or 0 if the peer doesn't count towards majorities.
     */
    long quorumMatchIndex() {
        return countsForQuorum() ? matchIndex : 0;
    }

    /**
     * Records an answer from the peer.
     *
     * <p>An unexpected disk id can mean that the peer's disk was replaced, so that all entries that the peer
     * acknowledged are lost. But it can also come from an old, delayed message. To tell the two cases apart, the leader
     * starts a new round and accepts the id only from an answer to that round.
     *
     * @param round the round that the answer echoes
     * @return false if the answer must be ignored until the disk id is confirmed
     */
    boolean recordResponse(long responseDiskId, long round, RoundCounter rounds, long nowTick) {
        long known = diskId == UNKNOWN_DISK_ID ? member.disk() : diskId;
        boolean isOtherDisk = known > 0 && known != responseDiskId;
        if (isOtherDisk && (diskCheckRound == 0 || round < diskCheckRound)) {
            diskCheckRound = diskCheckRound == 0 ? rounds.nextRound() : diskCheckRound;
            return false;
        }
        if (diskId != UNKNOWN_DISK_ID && diskId != responseDiskId) {
            matchIndex = 0;
            probeAfter(nextIndex - 1, false);
        }
        diskId = responseDiskId;
        diskCheckRound = 0;
        lastResponseTick = nowTick;
        return true;
    }

    boolean isActiveWithin(int ticks, long nowTick) {
        return nowTick - lastResponseTick < ticks;
    }

    /** Returns whether an Append with entries may be sent now. */
    boolean maySendEntries(RaftSettings.Limits limits) {
        return switch (state) {
            case PROBING -> isProbeDue && probeLikelyMatches;
            case REPLICATING ->
                inflight.isEmpty()
                        || (inflight.size() < limits.inflightMessagesMax()
                                && inflightBytes < limits.inflightBytesMax());
            case REFUSING -> isProbeDue;
            case LOADING, SNAPSHOT -> false;
        };
    }

    /** Returns whether an empty Append is due: as a probe, to report the commit index, or for a read round. */
    boolean needsEmptyAppend(long commitIndex, long round) {
        return switch (state) {
            case PROBING -> isProbeDue || round > sentRound;
            case REPLICATING, LOADING, REFUSING ->
                round > sentRound || Math.min(commitIndex, nextIndex - 1) > sentCommitIndex;
            case SNAPSHOT -> round > sentRound;
        };
    }

    /** Records that an Append with entries was sent. */
    void onEntriesSent(long lastIndex, long bytes, Message.Append append) {
        recordAppend(append);
        if (state == State.REPLICATING) {
            nextIndex = lastIndex + 1;
            inflight.addLast(new InflightAppend(lastIndex, bytes));
            inflightBytes += bytes;
        }
    }

    /** Records that an Append was sent, with or without entries. */
    void recordAppend(Message.Append append) {
        isProbeDue = false;
        sentCommitIndex = Math.max(sentCommitIndex, Math.min(append.leaderCommit(), lastIndexOf(append)));
        sentRound = Math.max(sentRound, append.round());
    }

    private static long lastIndexOf(Message.Append append) {
        return append.previous().index() + append.entries().size();
    }

    /**
     * Records that the peer's log is durable and matches up to {@code index}. The leader's log begins after {@code
     * baseIndex}.
     */
    void onMatched(long index, long baseIndex) {
        boolean acceptsEntries = index >= nextIndex;
        matchIndex = Math.max(matchIndex, index);
        while (!inflight.isEmpty() && inflight.peekFirst().lastIndex() <= index) {
            inflightBytes -= inflight.removeFirst().bytes();
        }
        boolean known = switch (state) {
            case PROBING -> index >= nextIndex - 1;
            case REFUSING -> acceptsEntries;
            case SNAPSHOT -> matchIndex >= baseIndex;
            case REPLICATING, LOADING -> false;
        };
        if (known) {
            state = State.REPLICATING;
        }
        nextIndex = Math.max(nextIndex, matchIndex + 1);
    }

    /**
     * Returns whether a rejection of {@code rejectedIndex} is current, rather than the answer to an outdated request.
     */
    boolean isCurrentRejection(long rejectedIndex) {
        return switch (state) {
            case PROBING -> rejectedIndex == nextIndex - 1;
            case REPLICATING, LOADING -> rejectedIndex >= matchIndex && rejectedIndex < nextIndex;
            // Ignore rejections in these states. For a REFUSING peer the leader already knows the last matching index.
            // For a SNAPSHOT peer it already knows that a snapshot is needed.
            case REFUSING, SNAPSHOT -> false;
        };
    }

    /**
     * Handles a current rejection by probing again at {@code probeIndex}. {@code likelyMatches} is true if the logs are
     * known to have matched at that index when the peer answered.
     */
    void onRejected(long rejectedIndex, long probeIndex, boolean likelyMatches) {
        if (state == State.PROBING && rejectedIndex == matchIndex) {
            matchIndex = Math.min(matchIndex, probeIndex); // a replaced disk loses acknowledged entries
        }
        probeAfter(probeIndex, likelyMatches);
    }

    /** Probes again at {@code index}, or at matchIndex if that is later. */
    void probeAfter(long index, boolean likelyMatches) {
        resetTo(State.PROBING, index);
        isProbeDue = true;
        probeLikelyMatches = likelyMatches;
        sentCommitIndex = 0;
    }

    private void resetTo(State newState, long index) {
        state = newState;
        nextIndex = Math.max(index, matchIndex) + 1;
        inflight.clear();
        inflightBytes = 0;
    }

    /** Records that the peer's log matches up to {@code index}, but that the peer refused the entries after it. */
    void onEntriesRefused(long index) {
        resetTo(State.REFUSING, index);
        isProbeDue = false;
    }

    /** Makes the next heartbeat retry the entries that the peer refused. */
    void retryEntries(boolean inMemory) {
        if (state == State.REFUSING) {
            isProbeDue = true;
            state = inMemory ? state : State.REPLICATING; // the entries must be read from the disk first
        }
    }

    void startLoading() {
        state = State.LOADING;
    }

    void finishLoading() {
        state = State.REPLICATING;
    }

    /** Records that the peer needs a snapshot, because its next entries were compacted. */
    void requireSnapshot() {
        resetTo(State.SNAPSHOT, nextIndex - 1);
        nextSnapshotTick = isSnapshotInFlight ? 0 : nextSnapshotTick;
        isSnapshotInFlight = false;
    }

    /** Returns whether a snapshot transfer should start now. After each transfer there is a delay before the next. */
    boolean mayBeginSnapshot(int electionTicks, long nowTick) {
        // Wait until the peer has answered this leader; its disk id is unknown before then. Otherwise the peer might
        // send its acknowledgement of the snapshot to an earlier leader.
        boolean awaitsSnapshot = state == State.SNAPSHOT && !isRemoved && diskId != UNKNOWN_DISK_ID;
        return awaitsSnapshot && nowTick >= nextSnapshotTick && isActiveWithin(electionTicks, nowTick);
    }

    /** Records that a snapshot was requested. If no result is reported by {@code retryTick}, it is requested again. */
    void onSnapshotStarted(long retryTick) {
        isSnapshotInFlight = true;
        nextSnapshotTick = retryTick;
    }

    /**
     * Records that the snapshot transfer has completed or failed. The next transfer starts no earlier than {@code
     * nextTick}.
     */
    void onSnapshotEnded(long nextTick) {
        if (isSnapshotInFlight) {
            isSnapshotInFlight = false;
            nextSnapshotTick = nextTick;
        }
    }

    RaftStatus.PeerStatus status(int electionTicks, long nowTick) {
        boolean active = isActiveWithin(electionTicks, nowTick);
        return new RaftStatus.PeerStatus(
                id(), matchIndex, nextIndex, active, state.name().toLowerCase(Locale.ROOT));
    }
}
