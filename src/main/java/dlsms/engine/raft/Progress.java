package dlsms.engine.raft;

import java.util.ArrayDeque;
import java.util.Locale;

/** What a leader knows about the log of one peer (§5.3: nextIndex and matchIndex), and how fast it may send to it. */
final class Progress {

    enum State {
        /** It is unknown where the logs agree. One Append at a time is sent to find out. */
        PROBING,
        /** It is known where the logs agree. Appends are sent without waiting for answers, within the window. */
        REPLICATING,
        /** Like REPLICATING, but the next entries are no longer in memory and are being read from the disk. */
        LOADING,
        /** The peer accepts no entries, because its disk is full. Each heartbeat carries some entries to try again. */
        REFUSING,
        /**
         * The log no longer has the peer's next entries. The peer waits for a snapshot, or hasn't yet confirmed one.
         */
        SNAPSHOT
    }

    private record Sent(long lastIndex, long bytes) {}

    private static final long UNKNOWN = -1;

    private Member member; // the member as the membership in force describes it
    private boolean departed; // removed from the membership; messages are sent until it knows that
    private long departedTick = Long.MAX_VALUE;
    private long disk = UNKNOWN; // the disk from which it answered last
    // an answer to this round or a later one is needed to accept another disk; 0 if none was asked for
    private long diskRound;
    private State state = State.PROBING;
    private long matchIndex; // durable on that disk
    private long nextIndex; // the next entry to send; always greater than matchIndex
    private boolean probeOwed = true; // the probe has not been sent yet
    private boolean probeLikely = true; // the probe will probably match, so it may carry entries
    private final ArrayDeque<Sent> inflight = new ArrayDeque<>();
    private long inflightBytes;
    private long heardTick;
    private long sentCommitIndex;
    private long sentRound;
    private boolean snapshotUnderWay;
    private long snapshotTick; // no snapshot starts before this tick

    Progress(Member member, long nextIndex, long nowTick) {
        this.member = member;
        this.nextIndex = nextIndex;
        this.heardTick = nowTick;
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

    /** Whether it has ever answered this leader. */
    boolean hasAnswered() {
        return disk != UNKNOWN;
    }

    /** The disk from which it answered last; negative if it has never answered. */
    long disk() {
        return disk;
    }

    /** Takes over its description from the membership in force. */
    void becomes(Member named) {
        member = named;
        departed = false;
        departedTick = Long.MAX_VALUE;
    }

    /** Marks it as removed from the membership in force. */
    void departs() {
        departed = true;
    }

    boolean departed() {
        return departed;
    }

    /**
     * Whether nothing needs to be sent to this removed member any more: it was told that the entry at {@code index},
     * which removes it, is committed, or {@code ticks} have passed since then.
     */
    boolean hasGone(long index, int ticks, long nowTick) {
        departedTick = Math.min(departedTick, nowTick);
        return (matchIndex >= index && sentCommitIndex >= index) || nowTick - departedTick >= ticks;
    }

    /** Whether it counts for majorities: it is a voter and answers from the disk that the membership names. */
    boolean counts() {
        return !departed && member.isVoter() && (disk == UNKNOWN || member.disk() == 0 || member.disk() == disk);
    }

    /** The index that counts for commits; 0 if this member doesn't count. */
    long countedIndex() {
        return counts() ? matchIndex : 0;
    }

    /**
     * Records an answer from a disk. If the disk is not the known one, everything that the known one acknowledged is
     * lost. But the answer may also be an old message that was delayed. So the member is asked again in a new round,
     * and only an answer to that round is accepted. Returns false if this answer is not accepted; then only the new
     * round has begun.
     *
     * @param round the round that is answered
     */
    boolean heard(long fromDisk, long round, Rounds rounds, long nowTick) {
        long known = disk == UNKNOWN ? member.disk() : disk;
        boolean other = known > 0 && known != fromDisk;
        if (other && (diskRound == 0 || round < diskRound)) {
            diskRound = diskRound == 0 ? rounds.next() : diskRound;
            return false;
        }
        if (disk != UNKNOWN && disk != fromDisk) {
            matchIndex = 0;
            probeAfter(nextIndex - 1, false);
        }
        disk = fromDisk;
        diskRound = 0;
        heardTick = nowTick;
        return true;
    }

    boolean activeWithin(int ticks, long nowTick) {
        return nowTick - heardTick < ticks;
    }

    /** Whether an Append with entries may be sent now. */
    boolean mayCarryEntries(RaftSettings.Limits limits) {
        return switch (state) {
            case PROBING -> probeOwed && probeLikely;
            case REPLICATING ->
                inflight.isEmpty()
                        || (inflight.size() < limits.inflightMessagesMax()
                                && inflightBytes < limits.inflightBytesMax());
            case REFUSING -> probeOwed;
            case LOADING, SNAPSHOT -> false;
        };
    }

    /**
     * Whether an Append must be sent even without entries: as a probe, to report the commit index, or for a read round.
     */
    boolean owesWord(long commitIndex, long round) {
        return switch (state) {
            case PROBING -> probeOwed || round > sentRound;
            case REPLICATING, LOADING, REFUSING ->
                round > sentRound || Math.min(commitIndex, nextIndex - 1) > sentCommitIndex;
            case SNAPSHOT -> round > sentRound;
        };
    }

    /** Records that an Append with entries was sent. */
    void sent(long lastIndex, long bytes, Message.Append append) {
        said(append);
        if (state == State.REPLICATING) {
            nextIndex = lastIndex + 1;
            inflight.addLast(new Sent(lastIndex, bytes));
            inflightBytes += bytes;
        }
    }

    /** Records that any Append was sent. */
    void said(Message.Append append) {
        probeOwed = false;
        sentCommitIndex = Math.max(sentCommitIndex, Math.min(append.leaderCommit(), coveredBy(append)));
        sentRound = Math.max(sentRound, append.round());
    }

    private static long coveredBy(Message.Append append) {
        return append.previous().index() + append.entries().size();
    }

    /**
     * Records that its log is durable and agrees up to {@code index}. The leader's log begins after {@code baseIndex}.
     */
    void matched(long index, long baseIndex) {
        boolean takes = index >= nextIndex;
        matchIndex = Math.max(matchIndex, index);
        while (!inflight.isEmpty() && inflight.peekFirst().lastIndex() <= index) {
            inflightBytes -= inflight.removeFirst().bytes();
        }
        boolean known = switch (state) {
            case PROBING -> index >= nextIndex - 1;
            case REFUSING -> takes;
            case SNAPSHOT -> matchIndex >= baseIndex;
            case REPLICATING, LOADING -> false;
        };
        if (known) {
            state = State.REPLICATING;
        }
        nextIndex = Math.max(nextIndex, matchIndex + 1);
    }

    /**
     * Whether a rejection of {@code rejectedIndex} is new information: it is not outdated, and it answers the current
     * probe.
     */
    boolean isNews(long rejectedIndex) {
        return switch (state) {
            case PROBING -> rejectedIndex == nextIndex - 1;
            case REPLICATING, LOADING -> rejectedIndex >= matchIndex && rejectedIndex < nextIndex;
            // The peer either has the requested position or lacks everything, so the rejection only shows that it
            // answers.
            case REFUSING, SNAPSHOT -> false;
        };
    }

    /**
     * Handles a new rejection: probes again at {@code agreeingIndex}. {@code likely} is true if the logs certainly
     * agreed there when the peer answered.
     */
    void rejected(long rejectedIndex, long agreeingIndex, boolean likely) {
        if (state == State.PROBING && rejectedIndex == matchIndex) {
            matchIndex = Math.min(matchIndex, agreeingIndex); // its disk was replaced, so acknowledged entries are lost
        }
        probeAfter(agreeingIndex, likely);
    }

    /** Probes again at {@code index}, or at matchIndex if that is later. */
    void probeAfter(long index, boolean likely) {
        goBackTo(State.PROBING, index);
        probeOwed = true;
        probeLikely = likely;
        sentCommitIndex = 0;
    }

    private void goBackTo(State next, long index) {
        state = next;
        nextIndex = Math.max(index, matchIndex) + 1;
        inflight.clear();
        inflightBytes = 0;
    }

    /** The peer's log agrees up to {@code index}, but it accepted no entries after that. */
    void refused(long index) {
        goBackTo(State.REFUSING, index);
        probeOwed = false;
    }

    /** Makes a heartbeat carry entries again for a peer that refused them. */
    void askAgain(boolean inMemory) {
        if (state == State.REFUSING) {
            probeOwed = true;
            state = inMemory ? state : State.REPLICATING; // the entries must be read from the disk first
        }
    }

    void loading() {
        state = State.LOADING;
    }

    void loaded() {
        state = State.REPLICATING;
    }

    /** Its next entries are no longer in the log. */
    void needsSnapshot() {
        goBackTo(State.SNAPSHOT, nextIndex - 1);
        snapshotTick = snapshotUnderWay ? 0 : snapshotTick;
        snapshotUnderWay = false;
    }

    /** Whether a snapshot should be started now. There is a pause after one was sent or broke off. */
    boolean mayBeginSnapshot(int electionTicks, long nowTick) {
        // It must have answered in this term first. Then it won't acknowledge the snapshot to an earlier leader.
        boolean waits = state == State.SNAPSHOT && !departed && disk != UNKNOWN;
        return waits && nowTick >= snapshotTick && activeWithin(electionTicks, nowTick);
    }

    /** A snapshot was requested. If no result is reported by {@code againTick}, it is requested again. */
    void snapshotBegins(long againTick) {
        snapshotUnderWay = true;
        snapshotTick = againTick;
    }

    /**
     * The snapshot arrived and the follower's confirmation is awaited, or the transfer broke off. The next one starts
     * at {@code nextTick} at the earliest.
     */
    void snapshotEnded(long nextTick) {
        if (snapshotUnderWay) {
            snapshotUnderWay = false;
            snapshotTick = nextTick;
        }
    }

    RaftStatus.PeerStatus status(int electionTicks, long nowTick) {
        boolean active = activeWithin(electionTicks, nowTick);
        return new RaftStatus.PeerStatus(
                id(), matchIndex, nextIndex, active, state.name().toLowerCase(Locale.ROOT));
    }
}
