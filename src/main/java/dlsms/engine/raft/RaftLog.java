package dlsms.engine.raft;

import java.util.ArrayList;
import java.util.List;

/**
 * The in-memory part of the log (§5.3): the terms of all entries, and the newest entries in full (the suffix). The
 * suffix always contains every uncommitted entry. It also contains the last committed entry, whose rolling hash is
 * needed if the entry after it is replaced.
 */
final class RaftLog {

    private final TermRuns terms;
    private final MembershipHistory memberships;
    private LogBase base; // the position before the oldest entry on disk
    private final ArrayList<LogEntry> suffix;
    private long evictedIndex; // index of the entry before the in-memory suffix; at least the base index
    private long evictedChainHash; // rolling hash at evictedIndex; 0 if unknown
    private long commitIndex; // never decreases
    private long deliveredIndex; // last entry that was returned for applying; at most commitIndex
    private long firstUnwrittenIndex = Long.MAX_VALUE; // first index that must still be written to disk
    private long suffixBytes;
    private long uncommittedBytes;
    private List<LogEntry> cachedSlice = List.of(); // cached, because all up-to-date followers get the same entries

    /** @throws IllegalArgumentException if the restored parts don't form one log */
    RaftLog(Membership founders, RecoveredState recoveredState) {
        base = recoveredState.base();
        terms = new TermRuns(base.position(), recoveredState.terms());
        memberships = new MembershipHistory(founders, recoveredState.memberships());
        suffix = new ArrayList<>(recoveredState.suffix());
        evictedIndex = suffix.isEmpty() ? base.index() : suffix.getFirst().index() - 1;
        evictedChainHash = evictedIndex == base.index() ? base.chain() : 0;
        commitIndex = recoveredState.appliedIndex();
        deliveredIndex = commitIndex;
        validate(recoveredState);
        for (LogEntry entry : suffix) {
            suffixBytes += entry.size();
            uncommittedBytes += entry.index() > commitIndex ? entry.size() : 0;
        }
    }

    private void validate(RecoveredState recoveredState) {
        boolean hasGap = evictedIndex > base.index() && evictedIndex >= commitIndex;
        if (lastIndex() < commitIndex || evictedIndex < base.index() || commitIndex < base.index() || hasGap) {
            throw new IllegalArgumentException("the restored entries " + (evictedIndex + 1) + ".." + lastIndex()
                    + " don't reach from " + base.position() + " to the applied one, " + commitIndex);
        }
        if (suffix.isEmpty() && !terms.lastRunStart().equals(base.position())) {
            throw new IllegalArgumentException("the restored terms and entries disagree on whether the log is empty");
        }
        if (memberships.current().index() > lastIndex()) {
            throw new IllegalArgumentException(
                    "members change at " + memberships.current().index() + ", but the log ends at " + lastIndex());
        }
        for (int i = 0; i < suffix.size(); i++) {
            LogPosition position = suffix.get(i).position();
            if (position.index() != evictedIndex + 1 + i || terms.termAt(position.index()) != position.term()) {
                throw new IllegalArgumentException("the restored entries have a gap or another term at " + position);
            }
        }
    }

    long lastIndex() {
        return evictedIndex + suffix.size();
    }

    LogPosition lastPosition() {
        return suffix.isEmpty() ? base.position() : suffix.getLast().position();
    }

    long lastChainHash() {
        return suffix.isEmpty() ? base.chain() : suffix.getLast().chain();
    }

    /** Returns the position before the oldest entry on disk. */
    LogBase base() {
        return base;
    }

    /**
     * Returns whether the entry at {@code index} was compacted. Such an entry is committed, so it matches every
     * leader's log.
     */
    boolean isCompacted(long index) {
        return index < base.index();
    }

    /** Returns the newest membership in the log, whether or not it is committed. */
    MembershipAt membership() {
        return memberships.current();
    }

    long commitIndex() {
        return commitIndex;
    }

    /** Returns the total size of the entries after {@link #commitIndex}. */
    long uncommittedBytes() {
        return uncommittedBytes;
    }

    /** Returns the newest membership that is known to be committed. */
    Membership committedMembership() {
        return memberships.effectiveAt(commitIndex);
    }

    /**
     * Returns whether the position is that of an entry in the log or of the log's base (the consistency check of §5.3).
     */
    boolean contains(LogPosition position) {
        return !isCompacted(position.index())
                && position.index() <= lastIndex()
                && termAt(position.index()) == position.term();
    }

    /** Returns the term of an entry in the log; 0 at index 0. */
    long termAt(long index) {
        return isInMemory(index) ? entryAt(index).term() : terms.termAt(index);
    }

    /** Returns the position of an entry in the log. */
    LogPosition positionAt(long index) {
        return isInMemory(index) ? entryAt(index).position() : new LogPosition(terms.termAt(index), index);
    }

    /** Returns the rolling hash up to {@code index}; 0 if it isn't in memory, and before the first entry. */
    long chainHashAt(long index) {
        if (isInMemory(index)) {
            return entryAt(index).chain();
        }
        if (index == base.index()) {
            return base.chain();
        }
        return index == evictedIndex ? evictedChainHash : 0;
    }

    /**
     * Returns the last position whose index is at most {@code index} and whose term is at most {@code term}; NONE if
     * that is before the base.
     */
    LogPosition lastPositionAtMost(long index, long term) {
        return terms.lastAtMost(Math.min(index, lastIndex()), term);
    }

    /** Returns whether the entry at {@code index} is in memory. */
    boolean isInMemory(long index) {
        return index > evictedIndex && index <= lastIndex();
    }

    private LogEntry entryAt(long index) {
        return suffix.get((int) (index - evictedIndex - 1));
    }

    /**
     * Returns in-memory entries starting at {@code fromIndex}: at least one, and more as long as they fit into {@code
     * bytesMax}.
     */
    List<LogEntry> slice(long fromIndex, int bytesMax) {
        if (!cachedSlice.isEmpty() && cachedSlice.getFirst().index() == fromIndex) {
            return cachedSlice;
        }
        int from = (int) (fromIndex - evictedIndex - 1);
        int to = from + 1;
        long bytes = suffix.get(from).size();
        while (to < suffix.size() && bytes + suffix.get(to).size() <= bytesMax) {
            bytes += suffix.get(to).size();
            to++;
        }
        cachedSlice = List.copyOf(suffix.subList(from, to));
        return cachedSlice;
    }

    /** Appends an entry, recomputing its rolling hash for this log. */
    void append(LogEntry entry) {
        var rehashedEntry = entry.rehashAfter(lastChainHash());
        suffix.add(rehashedEntry);
        terms.append(rehashedEntry.position());
        if (rehashedEntry.kind() == LogEntry.Kind.MEMBERS) {
            memberships.append(new MembershipAt(rehashedEntry.index(), Membership.decode(rehashedEntry.command())));
        }
        suffixBytes += rehashedEntry.size();
        uncommittedBytes += rehashedEntry.size();
        markUnwritten(rehashedEntry.index());
    }

    /**
     * Removes the entry at {@code index} and all later entries (§5.3).
     *
     * @throws IllegalStateException if a committed entry would be removed
     */
    void truncateFrom(long index) {
        if (index <= commitIndex) {
            throw new IllegalStateException(
                    "a leader's entry conflicts at " + index + ", but " + commitIndex + " is committed here");
        }
        List<LogEntry> tail = suffix.subList((int) (index - evictedIndex - 1), suffix.size());
        for (LogEntry entry : tail) {
            suffixBytes -= entry.size();
            uncommittedBytes -= entry.size();
        }
        tail.clear();
        terms.truncateFrom(index);
        memberships.truncateFrom(index);
        markUnwritten(index);
    }

    private void markUnwritten(long index) {
        firstUnwrittenIndex = Math.min(firstUnwrittenIndex, index);
        cachedSlice = List.of();
    }

    /** Commits up to {@code index}, which must be in the log. The commit index never decreases. */
    void commitTo(long index) {
        while (commitIndex < index) {
            commitIndex++;
            uncommittedBytes -= entryAt(commitIndex).size();
        }
    }

    /** Returns the entries that changed since the last call and must be made durable. */
    List<LogEntry> takeUnwritten() {
        if (firstUnwrittenIndex == Long.MAX_VALUE) {
            return List.of();
        }
        List<LogEntry> changed = copyRange(firstUnwrittenIndex, lastIndex());
        firstUnwrittenIndex = Long.MAX_VALUE;
        return changed;
    }

    /** Returns the entries that were committed since the last call and must be applied. */
    List<LogEntry> takeCommitted() {
        if (deliveredIndex == commitIndex) {
            return List.of();
        }
        List<LogEntry> committed = copyRange(deliveredIndex + 1, commitIndex);
        deliveredIndex = commitIndex;
        return committed;
    }

    private List<LogEntry> copyRange(long from, long to) {
        return List.copyOf(suffix.subList((int) (from - evictedIndex - 1), (int) (to - evictedIndex)));
    }

    /**
     * Evicts the oldest applied entries from memory if they exceed {@code entriesMax} or {@code bytesMax}. Evicts down
     * to three quarters of the limit, so that the remaining entries are rarely shifted.
     */
    void evict(long bytesMax, int entriesMax) {
        if (!exceedsMemoryLimit(bytesMax, entriesMax)) {
            return;
        }
        int count = 0;
        while (exceedsMemoryLimit(bytesMax - bytesMax / 4, entriesMax - entriesMax / 4)
                && evictedIndex + 1 < deliveredIndex) {
            LogEntry oldest = suffix.get(count);
            suffixBytes -= oldest.size();
            evictedChainHash = oldest.chain();
            evictedIndex++;
            count++;
        }
        suffix.subList(0, count).clear();
    }

    private boolean exceedsMemoryLimit(long bytesMax, int entriesMax) {
        return suffixBytes - uncommittedBytes > bytesMax || deliveredIndex - evictedIndex > entriesMax;
    }

    /**
     * Records that the entries up to {@code newBase} were deleted from disk. A base older than the current one is
     * ignored.
     *
     * @throws IllegalArgumentException if that position was not yet returned for applying, or is not in the log
     */
    void compactTo(LogBase newBase) {
        if (newBase.index() <= base.index()) {
            return;
        }
        if (newBase.index() > deliveredIndex || !contains(newBase.position())) {
            throw new IllegalArgumentException(
                    "compacted to " + newBase.position() + ", but applied is " + positionAt(deliveredIndex));
        }
        base = newBase;
        terms.compactTo(newBase.position());
        memberships.compactTo(newBase.index());
        if (newBase.index() > evictedIndex) {
            List<LogEntry> removed = suffix.subList(0, (int) (newBase.index() - evictedIndex));
            for (LogEntry entry : removed) {
                suffixBytes -= entry.size();
            }
            removed.clear();
            evictedIndex = newBase.index();
            evictedChainHash = newBase.chain();
            cachedSlice = List.of();
        }
    }

    /** Replaces the whole log by a snapshot, because the log has another history or ends before the snapshot (§7). */
    void install(SnapshotMeta meta) {
        base = meta.base();
        terms.resetTo(base.position());
        memberships.resetTo(meta.membership());
        suffix.clear();
        suffixBytes = 0;
        uncommittedBytes = 0;
        evictedIndex = base.index();
        evictedChainHash = base.chain();
        commitIndex = base.index();
        deliveredIndex = base.index();
        firstUnwrittenIndex = Long.MAX_VALUE;
        cachedSlice = List.of();
    }
}
