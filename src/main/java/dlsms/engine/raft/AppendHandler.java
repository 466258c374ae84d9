package dlsms.engine.raft;

import dlsms.engine.raft.Message.Append;
import dlsms.engine.raft.Message.AppendRejected;
import dlsms.engine.raft.Message.Appended;
import java.util.List;

/** A follower's side of AppendEntries (§5.3). */
final class AppendHandler {

    private final RaftState state;
    private final StepOutput output;
    private long leaderTerm; // the term to which matchedIndex and reportedCommitIndex belong
    private long matchedIndex; // this node's log is known to match the leader's up to this index
    private long
            reportedCommitIndex; // commit index that the leader reported with a read; this log may not reach it yet
    private long knownCommitIndex; // greatest commit index reported by any leader; never decreases

    AppendHandler(RaftState state, StepOutput output) {
        this.state = state;
        this.output = output;
    }

    /** @throws LogDivergedException if this log and the leader's log have different histories at the same position */
    void onAppend(NodeId leader, Append append) {
        if (append.term() < state.term()) {
            output.sendAfterWrite(leader, newRejection(append.previous().index(), LogPosition.NONE, 0));
            return;
        }
        if (!isWellFormed(append)) {
            return; // a correct leader never sends such a request, so it is ignored
        }
        state.onLeaderContact(leader);
        knownCommitIndex = Math.max(knownCommitIndex, append.leaderCommit());
        // Compacted entries are committed, so they always match the leader's log.
        LogPosition previous = append.previous();
        if (!state.log().isCompacted(previous.index()) && !state.log().contains(previous)) {
            reject(leader, append);
            return;
        }
        verifyChainHash(previous, append.previousChain());
        long storedCount = storeEntries(append.entries());
        long lastMatchedIndex = previous.index() + storedCount;
        recordMatch(append.term(), lastMatchedIndex);
        // Commit no further than the last entry of this request. Later entries in this log may come from another leader
        // (§5.3).
        state.log().commitTo(Math.min(Math.max(append.leaderCommit(), reportedCommitIndex), lastMatchedIndex));
        if (storedCount < append.entries().size()) {
            LogPosition local = state.log().positionAt(lastMatchedIndex);
            output.sendAfterWrite(leader, newRejection(previous.index(), local, append.round()));
            return;
        }
        // Acknowledge only the entries that this request covers. Later local entries may still be truncated.
        output.sendAfterWrite(leader, newAcknowledgement(lastMatchedIndex, append.round()));
    }

    private Appended newAcknowledgement(long matchIndex, long round) {
        return new Appended(state.term(), matchIndex, round, state.settings().disk());
    }

    private AppendRejected newRejection(long rejectedIndex, LogPosition hint, long round) {
        return new AppendRejected(
                state.term(), rejectedIndex, hint, round, state.settings().disk());
    }

    // Checks that the indexes are consecutive, and that the terms neither decrease nor exceed the leader's term.
    private static boolean isWellFormed(Append append) {
        LogPosition before = append.previous();
        for (LogEntry entry : append.entries()) {
            if (entry.index() != before.index() + 1 || entry.term() < before.term()) {
                return false;
            }
            before = entry.position();
        }
        return before.term() <= append.term();
    }

    private void reject(NodeId leader, Append append) {
        LogPosition previous = append.previous();
        if (previous.index() <= state.log().commitIndex()) {
            throw new LogDivergedException("leader " + leader + " of term " + append.term() + " has " + previous
                    + ", but here " + state.log().positionAt(previous.index()) + " is committed");
        }
        LogPosition hint = state.log().lastPositionAtMost(previous.index(), previous.term());
        output.sendAfterWrite(leader, newRejection(previous.index(), hint, append.round()));
    }

    // Compares the rolling hashes. Index and term can match (Log Matching) while the bytes differ, for example after a
    // bit flip on one of the disks.
    private void verifyChainHash(LogPosition position, long leaderHash) {
        long local = state.log().chainHashAt(position.index());
        if (leaderHash != 0 && local != 0 && local != leaderHash) {
            throw new LogDivergedException(
                    "the rolling hash up to " + position + " is not the leader's: one of the logs is corrupt");
        }
    }

    // Appends the entries and returns how many of them are now in the log. That is all of them, unless the disk is
    // full.
    //
    // The log is truncated only at an entry that conflicts with the request. If the log is merely longer than the
    // request, the extra entries are kept: the request may have been delayed, and this node may already have
    // acknowledged them.
    //
    // A NOOP is accepted even on a full disk, because a new leader needs it before it can commit or serve reads. NOOPs
    // are small, and there is only one per election.
    private int storeEntries(List<LogEntry> entries) {
        RaftLog log = state.log();
        int storedCount = 0;
        for (LogEntry entry : entries) {
            if (!log.isCompacted(entry.index()) && !log.contains(entry.position())) {
                if (state.health() == DiskHealth.FULL && entry.kind() != LogEntry.Kind.NOOP) {
                    return storedCount;
                }
                if (entry.index() <= log.lastIndex()) {
                    log.truncateFrom(entry.index());
                }
                log.append(entry);
            }
            storedCount++;
        }
        return storedCount;
    }

    long knownCommitIndex() {
        return knownCommitIndex;
    }

    private void recordMatch(long term, long index) {
        resetIfNewTerm(term);
        matchedIndex = Math.max(matchedIndex, index);
    }

    private void resetIfNewTerm(long term) {
        if (leaderTerm != term) {
            leaderTerm = term;
            matchedIndex = 0;
            reportedCommitIndex = 0;
        }
    }

    /**
     * Installs a complete snapshot, unless this log already contains the snapshot's last entry. In that case the log is
     * kept, because acknowledged entries may follow (§7).
     */
    void onSnapshot(SnapshotMeta meta) {
        LogPosition last = meta.base().position();
        if (state.role() instanceof Leader || last.index() <= state.log().commitIndex()) {
            return;
        }
        if (last.term() > state.term()) {
            state.adoptTerm(last.term());
        }
        if (state.log().contains(last)) {
            verifyChainHash(last, meta.base().chain());
            state.log().commitTo(last.index());
            return;
        }
        if (!(state.role() instanceof RaftRole.Follower)) {
            state.stepDown();
        }
        state.log().install(meta);
        output.requestInstall(meta);
        recordMatch(state.term(), last.index()); // committed, so every leader from its term on has this entry
        state.leader().ifPresent(leader -> output.sendAfterWrite(leader, newAcknowledgement(last.index(), 0)));
    }

    /**
     * Commits up to {@code index}, which the current leader reported as committed. Each entry is committed only once it
     * is known to match the leader's log.
     */
    void onLeaderCommit(long index) {
        resetIfNewTerm(state.term());
        reportedCommitIndex = Math.max(reportedCommitIndex, index);
        state.log().commitTo(Math.min(reportedCommitIndex, matchedIndex));
    }
}
