package dlsms.engine.raft;

import dlsms.engine.raft.Message.Append;
import dlsms.engine.raft.Message.AppendRejected;
import dlsms.engine.raft.Message.Appended;
import java.util.List;

/** A leader's main work: accepts proposals, replicates entries and counts acknowledgements (§5.3, §5.4.2). */
final class Replication {

    private static final byte[] EMPTY_COMMAND = {};
    /** A snapshot is sent again if no result of the transfer is known after this many election timeouts. */
    private static final long SNAPSHOT_RETRY_TIMEOUTS = 20;

    private final RaftState state;
    private final RaftLog log;
    private final StepOutput output;
    private final RaftSettings settings;
    private final RoundCounter rounds;
    private boolean isHeartbeatDue;
    // Whether to send peers a new commit index even if there are no entries to send. Once per tick is enough, because
    // no caller waits for this update: the leader answers writes, and followers request the index for reads. Sending it
    // after each commit would double the number of messages.
    private boolean isCommitUpdateDue;
    // Whether entries were appended since the last flush. If so, the leader acknowledges them to itself once they are
    // durable.
    private boolean hasNewEntries;

    Replication(RaftState state, StepOutput output, RoundCounter rounds) {
        this.state = state;
        this.log = state.log();
        this.output = output;
        this.settings = state.settings();
        this.rounds = rounds;
    }

    /** Begins the leader's term with a NOOP entry, which commits the entries of earlier terms (§8, §5.4.2). */
    void beginTerm() {
        append(LogEntry.Kind.NOOP, 0, EMPTY_COMMAND);
        isHeartbeatDue = false;
    }

    /** Appends a new membership, which takes effect immediately (T§4.1). */
    LogPosition appendMembers(Leader leader, Membership members) {
        LogPosition position = append(LogEntry.Kind.MEMBERS, 0, members.encode());
        leader.applyMembership(members, position.index(), state.nowTick());
        return position;
    }

    private LogPosition append(LogEntry.Kind kind, long timestampMicros, byte[] command) {
        var position = new LogPosition(state.term(), log.lastIndex() + 1);
        log.append(new LogEntry(position, kind, timestampMicros, command, 0));
        hasNewEntries = true;
        return position;
    }

    /** Appends a proposal, or reports why it is refused. */
    void onPropose(Input.Propose proposal) {
        if (!(state.role() instanceof Leader leader)) {
            output.addProposalResult(new ProposalResult.NotLeader(proposal.ticket(), state.leader()));
            return;
        }
        boolean exceedsLimit = log.uncommittedBytes() > 0
                && log.uncommittedBytes() + proposal.command().length > settings.uncommittedBytesMax();
        if (state.health() != DiskHealth.GOOD) {
            output.addProposalResult(new ProposalResult.Busy(proposal.ticket(), ProposalResult.Busy.Reason.DISK));
        } else if (leader.transfer().isPresent()) {
            output.addProposalResult(new ProposalResult.Busy(proposal.ticket(), ProposalResult.Busy.Reason.HAND_OVER));
        } else if (exceedsLimit) {
            output.addProposalResult(
                    new ProposalResult.Busy(proposal.ticket(), ProposalResult.Busy.Reason.UNCOMMITTED_BYTES));
        } else {
            LogPosition position = append(LogEntry.Kind.COMMAND, proposal.stampMicros(), proposal.command());
            output.addProposalResult(new ProposalResult.Appended(proposal.ticket(), position));
        }
    }

    void onTick() {
        isCommitUpdateDue = true;
        if (!(state.role() instanceof Leader leader)) {
            return;
        }
        if (!leader.hasActiveMajority(settings.electionTicks(), state.nowTick())) {
            state.stepDown(); // CheckQuorum (T§6.2)
            return;
        }
        isHeartbeatDue |= state.nowTick() % settings.heartbeatTicks() == 0;
        for (Progress peer : leader.peers()) {
            boolean isProbingOrSnapshot =
                    peer.state() == Progress.State.PROBING || peer.state() == Progress.State.SNAPSHOT;
            if (!isProbingOrSnapshot && !peer.isActiveWithin(settings.electionTicks(), state.nowTick())) {
                peer.probeAfter(peer.matchIndex(), false);
            }
            if (isHeartbeatDue) {
                peer.retryEntries(log.isInMemory(peer.nextIndex()));
            }
        }
        if (state.membershipAt().index() <= log.commitIndex()) {
            leader.dropRemovedPeers(state.membershipAt(), settings.electionTicks(), state.nowTick());
        }
    }

    /** Handles an acknowledgement from a peer or from this node's own disk. */
    void onAppended(NodeId from, Appended answer) {
        boolean isCurrent = answer.term() == state.term() && answer.matchIndex() <= log.lastIndex();
        if (!(state.role() instanceof Leader leader) || !isCurrent) {
            return;
        }
        if (from.equals(state.self())) {
            leader.updateOwnMatchIndex(answer.matchIndex());
            return;
        }
        leader.peer(from).ifPresent(peer -> {
            if (peer.recordResponse(answer.disk(), answer.round(), rounds, state.nowTick())) {
                peer.onMatched(answer.matchIndex(), log.base().index());
            }
        });
    }

    /** Handles a rejection: the logs differ before the request's entries, or the peer accepts no entries now. */
    void onRejected(NodeId from, AppendRejected answer) {
        boolean isCurrent = answer.term() == state.term() && !from.equals(state.self());
        if (!(state.role() instanceof Leader leader) || !isCurrent) {
            return;
        }
        leader.peer(from).ifPresent(peer -> {
            if (peer.recordResponse(answer.disk(), answer.round(), rounds, state.nowTick())) {
                backtrack(peer, answer);
            }
        });
    }

    // Handles a rejected Append. Normally the logs differ, and the peer's next index is moved back, a whole term at a
    // time (§5.3). If the peer's hint shows that the logs do match, the rejection instead means that the peer can't
    // store new entries, for example because its disk is full.
    private void backtrack(Progress peer, AppendRejected answer) {
        boolean wasRefused = answer.hint().index() >= answer.rejectedIndex() && log.contains(answer.hint());
        if (wasRefused && peer.state() != Progress.State.SNAPSHOT) {
            peer.onEntriesRefused(answer.hint().index());
        } else if (peer.isCurrentRejection(answer.rejectedIndex())) {
            long previousIndex = Math.min(answer.hint().index(), answer.rejectedIndex() - 1);
            LogPosition probePosition =
                    log.lastPositionAtMost(previousIndex, answer.hint().term());
            peer.onRejected(answer.rejectedIndex(), probePosition.index(), probePosition.equals(answer.hint()));
        }
    }

    /** Sends entries that were read from the disk to each slow follower that waits for them. */
    void onLoaded(List<LogEntry> entries) {
        if (!(state.role() instanceof Leader leader)) {
            return;
        }
        for (Progress peer : leader.peers()) {
            if (peer.state() != Progress.State.LOADING) {
                continue;
            }
            if (entries.isEmpty()) { // the requested entries were compacted
                peer.probeAfter(peer.matchIndex(), false);
                continue;
            }
            peer.finishLoading();
            if (entries.getFirst().index() == peer.nextIndex()) {
                sendEntries(peer, limitToAppendSize(entries));
            }
        }
    }

    // Returns as many entries as fit into one message. A single entry above the limit is sent alone.
    private List<LogEntry> limitToAppendSize(List<LogEntry> entries) {
        long bytes = 0;
        for (int i = 0; i < entries.size(); i++) {
            bytes += entries.get(i).size();
            if (i > 0 && bytes > settings.limits().appendBytesMax()) {
                return entries.subList(0, i);
            }
        }
        return entries;
    }

    /**
     * Handles the end of a snapshot transfer to {@code to}: either the snapshot arrived and the follower must still
     * confirm it, or the transfer failed.
     */
    void onSnapshotSent(NodeId to, boolean arrived) {
        if (state.role() instanceof Leader leader) {
            long delayTicks = (arrived ? 2L : 1L) * settings.electionTicks();
            leader.peer(to).ifPresent(peer -> peer.onSnapshotEnded(state.nowTick() + delayTicks));
        }
    }

    /** Commits the entries that are durable on a majority of the voters. */
    void commit() {
        if (!(state.role() instanceof Leader leader)) {
            return;
        }
        long majorityIndex = leader.majorityIndex();
        // An entry of an earlier term may be stored on a majority and still be overwritten (§5.4.2, figure 8). So only
        // entries of our own term are counted; earlier entries commit along with them.
        if (majorityIndex > log.commitIndex() && log.termAt(majorityIndex) == state.term()) {
            log.commitTo(majorityIndex);
        }
    }

    /** Sends each peer the entries that it lacks. Runs once per step. */
    void flush() {
        if (!(state.role() instanceof Leader leader)) {
            return;
        }
        long commitToReport = isCommitUpdateDue ? log.commitIndex() : 0;
        for (Progress peer : leader.peers()) {
            sendSnapshotIfNeeded(peer);
            boolean hasSentEntries = sendMissingEntries(peer);
            if (!hasSentEntries && (isHeartbeatDue || peer.needsEmptyAppend(commitToReport, rounds.lastRound()))) {
                var append = newAppend(peer, List.of());
                peer.recordAppend(append);
                output.send(peer.id(), append);
            }
        }
        loadForSlowestPeer(leader);
        if (hasNewEntries) {
            output.sendAfterWrite(state.self(), new Appended(state.term(), log.lastIndex(), 0, settings.disk()));
        }
        hasNewEntries = false;
        isHeartbeatDue = false;
        isCommitUpdateDue = false;
    }

    private void sendSnapshotIfNeeded(Progress peer) {
        if (peer.state() != Progress.State.SNAPSHOT && log.isCompacted(peer.nextIndex() - 1)) {
            peer.requireSnapshot();
        }
        if (peer.mayBeginSnapshot(settings.electionTicks(), state.nowTick())) {
            peer.onSnapshotStarted(state.nowTick() + SNAPSHOT_RETRY_TIMEOUTS * settings.electionTicks());
            output.sendSnapshot(peer.id());
        }
    }

    private boolean sendMissingEntries(Progress peer) {
        boolean hasSentEntries = false;
        while (peer.maySendEntries(settings.limits()) && log.isInMemory(peer.nextIndex())) {
            sendEntries(peer, log.slice(peer.nextIndex(), settings.limits().appendBytesMax()));
            hasSentEntries = true;
        }
        return hasSentEntries;
    }

    private void sendEntries(Progress peer, List<LogEntry> entries) {
        long bytes = 0;
        for (LogEntry entry : entries) {
            bytes += entry.size();
        }
        var append = newAppend(peer, entries);
        peer.onEntriesSent(entries.getLast().index(), bytes, append);
        output.send(peer.id(), append);
    }

    private Append newAppend(Progress peer, List<LogEntry> entries) {
        // If the peer's next entry has been compacted, send the log's base as the previous position. The peer's log
        // will match that position once the peer has installed a snapshot.
        long previousIndex = Math.max(peer.nextIndex() - 1, log.base().index());
        return new Append(
                state.term(),
                log.positionAt(previousIndex),
                log.chainHashAt(previousIndex),
                entries,
                log.commitIndex(),
                rounds.lastRound());
    }

    // Requests one disk read per step, for the slowest follower. When that follower catches up with the second slowest,
    // one read serves both.
    private void loadForSlowestPeer(Leader leader) {
        long fromIndex = Long.MAX_VALUE;
        for (Progress peer : leader.peers()) {
            if (needsLoad(peer)) {
                fromIndex = Math.min(fromIndex, peer.nextIndex());
            }
        }
        if (fromIndex == Long.MAX_VALUE) {
            return;
        }
        for (Progress peer : leader.peers()) {
            if (needsLoad(peer) && peer.nextIndex() == fromIndex) {
                peer.startLoading();
            }
        }
        output.requestLogRead(new LogReadRequest(fromIndex, settings.limits().appendBytesMax()));
    }

    private boolean needsLoad(Progress peer) {
        return peer.state() == Progress.State.REPLICATING
                && peer.maySendEntries(settings.limits())
                && peer.nextIndex() <= log.lastIndex()
                && !log.isInMemory(peer.nextIndex());
    }
}
