package dlsms.engine.raft;

import dlsms.engine.raft.Message.Append;
import dlsms.engine.raft.Message.AppendRejected;
import dlsms.engine.raft.Message.Appended;
import java.util.List;

/** A follower's side of AppendEntries (§5.3). */
final class AppendHandler {

    private final RaftState state;
    private final StepOutput outbox;
    private long leaderTerm; // the leader's term to which the next two fields belong
    private long matchedIndex; // up to here this log is known to equal that leader's log
    private long saidCommitted; // commit index that the leader reported with a read; this log may not reach it yet
    private long heardCommitIndex; // greatest commit index reported by any leader; never goes back

    AppendHandler(RaftState state, StepOutput outbox) {
        this.state = state;
        this.outbox = outbox;
    }

    /** @throws LogDivergedException if this log and the leader's log have different histories at the same position */
    void onAppend(NodeId leader, Append append) {
        if (append.term() < state.term()) {
            outbox.promise(leader, rejection(append.previous().index(), LogPosition.NONE, 0));
            return;
        }
        if (!isWhole(append)) {
            return; // no leader sends such a request, so it is ignored
        }
        state.heardLeader(leader);
        heardCommitIndex = Math.max(heardCommitIndex, append.leaderCommit());
        // Compacted entries are committed, so the leader's log has the same ones.
        LogPosition previous = append.previous();
        if (!state.log().compacted(previous.index()) && !state.log().contains(previous)) {
            reject(leader, append);
            return;
        }
        checkChain(previous, append.previousChain());
        long stored = store(append.entries());
        long lastMatched = previous.index() + stored;
        matched(append.term(), lastMatched);
        // leaderCommit alone is not enough: after this request's last entry this log may hold entries of another leader
        // (§5.3).
        state.log().commitTo(Math.min(Math.max(append.leaderCommit(), saidCommitted), lastMatched));
        if (stored < append.entries().size()) {
            LogPosition here = state.log().positionAt(lastMatched);
            outbox.promise(leader, rejection(previous.index(), here, append.round()));
            return;
        }
        // Acknowledges only what this request covers, not the end of this log, which may be truncated later.
        outbox.promise(leader, appended(lastMatched, append.round()));
    }

    private Appended appended(long matchIndex, long round) {
        return new Appended(state.term(), matchIndex, round, state.settings().disk());
    }

    private AppendRejected rejection(long rejectedIndex, LogPosition hint, long round) {
        return new AppendRejected(
                state.term(), rejectedIndex, hint, round, state.settings().disk());
    }

    // Whether the indexes have no gap, and the terms neither decrease nor exceed the leader's term.
    private static boolean isWhole(Append append) {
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
        LogPosition hint = state.log().lastAtMost(previous.index(), previous.term());
        outbox.promise(leader, rejection(previous.index(), hint, append.round()));
    }

    // Position and term can agree (Log Matching) while the bytes differ, for example after a bit flip on one of the
    // disks.
    private void checkChain(LogPosition position, long chain) {
        long here = state.log().chainAt(position.index());
        if (chain != 0 && here != 0 && here != chain) {
            throw new LogDivergedException(
                    "the rolling hash up to " + position + " is not the leader's: one of the logs is corrupt");
        }
    }

    // Truncates the log only at a conflicting entry, because a delayed or repeated request may end before entries that
    // are already acknowledged. Returns how many of the entries the log now has: all, unless the disk is full. A full
    // disk still accepts a NOOP: it is small, there is one for each election, and without it a new leader can neither
    // commit nor serve reads.
    private int store(List<LogEntry> entries) {
        RaftLog log = state.log();
        int stored = 0;
        for (LogEntry entry : entries) {
            if (!log.compacted(entry.index()) && !log.contains(entry.position())) {
                if (state.health() == DiskHealth.FULL && entry.kind() != LogEntry.Kind.NOOP) {
                    return stored;
                }
                if (entry.index() <= log.lastIndex()) {
                    log.cutFrom(entry.index());
                }
                log.append(entry);
            }
            stored++;
        }
        return stored;
    }

    long heardCommitIndex() {
        return heardCommitIndex;
    }

    private void matched(long term, long index) {
        leaderOf(term);
        matchedIndex = Math.max(matchedIndex, index);
    }

    private void leaderOf(long term) {
        if (leaderTerm != term) {
            leaderTerm = term;
            matchedIndex = 0;
            saidCommitted = 0;
        }
    }

    /**
     * Installs a complete snapshot, unless this log already has its last entry. Then the log is kept, because
     * acknowledged entries may follow (§7).
     */
    void onSnapshot(SnapshotMeta meta) {
        LogPosition last = meta.base().position();
        if (state.role() instanceof Leader || last.index() <= state.log().commitIndex()) {
            return;
        }
        if (last.term() > state.term()) {
            state.adopt(last.term());
        }
        if (state.log().contains(last)) {
            checkChain(last, meta.base().chain());
            state.log().commitTo(last.index());
            return;
        }
        if (!(state.role() instanceof RaftRole.Follower)) {
            state.stepDown();
        }
        state.log().install(meta);
        outbox.install(meta);
        matched(state.term(), last.index()); // the entry is committed, so every leader from its term on has it
        state.leader().ifPresent(leader -> outbox.promise(leader, appended(last.index(), 0)));
    }

    /**
     * Commits up to {@code index}, which the leader of this term reported as committed. Entries that are not yet known
     * to equal the leader's are committed as soon as they are.
     */
    void learnCommit(long index) {
        leaderOf(state.term());
        saidCommitted = Math.max(saidCommitted, index);
        state.log().commitTo(Math.min(saidCommitted, matchedIndex));
    }
}
