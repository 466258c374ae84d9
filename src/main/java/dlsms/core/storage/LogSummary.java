package dlsms.core.storage;

import dlsms.core.codec.CorruptDataException;
import dlsms.engine.raft.LogBase;
import dlsms.engine.raft.LogEntry;
import dlsms.engine.raft.LogPosition;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.MembershipAt;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A summary of the log's bounds, terms and memberships, which avoids reading the log itself. Immutable: each write
 * creates a new summary, which is used as soon as the write is durable.
 *
 * @param base position before the oldest entry
 * @param lastIndex index of the newest entry, or of the base if the log is empty
 * @param terms the position of the first entry of each term in the log, in order
 * @param memberships the newest membership at or before the base and all later ones, in order
 */
record LogSummary(LogBase base, long lastIndex, List<LogPosition> terms, List<MembershipAt> memberships) {

    static final LogSummary EMPTY = new LogSummary(LogBase.NONE, 0, List.of(), List.of());

    /** Returns the newest membership; empty if no initial membership has been stored. */
    Optional<MembershipAt> membership() {
        return memberships.isEmpty() ? Optional.empty() : Optional.of(memberships.getLast());
    }

    /** Returns the term at {@code index}; the base's term at the base and before it. */
    long termAt(long index) {
        if (index <= base.index()) {
            return base.position().term();
        }
        if (!terms.isEmpty() && index >= terms.getLast().index()) {
            return terms.getLast().term(); // fast path: each append asks for the last entry's term
        }
        int at = Collections.binarySearch(
                terms, new LogPosition(0, index), Comparator.comparingLong(LogPosition::index));
        int run = at >= 0 ? at : -at - 2;
        return run < 0 ? base.position().term() : terms.get(run).term();
    }

    /**
     * Returns the summary after appending {@code entries}. Existing entries at or after the first new index are
     * truncated.
     *
     * @throws IllegalArgumentException if there would be a gap, a compacted index or a decreasing term
     */
    LogSummary withAppended(List<LogEntry> entries) {
        if (entries.isEmpty()) {
            return this;
        }
        long first = entries.getFirst().index();
        if (first <= base.index() || first > lastIndex + 1) {
            throw new IllegalArgumentException(
                    entries.getFirst() + " is no continuation of the log from " + base.index() + " to " + lastIndex);
        }
        return truncatedFrom(first).extendedBy(entries);
    }

    private LogSummary truncatedFrom(long index) {
        if (index > lastIndex) {
            return this;
        }
        return new LogSummary(
                base,
                index - 1,
                terms.stream().filter(run -> run.index() < index).toList(),
                memberships.stream().filter(each -> each.index() < index).toList());
    }

    private LogSummary extendedBy(List<LogEntry> entries) {
        var newTerms = new ArrayList<LogPosition>();
        var changed = new ArrayList<MembershipAt>();
        long index = lastIndex;
        long term = termAt(lastIndex);
        for (LogEntry entry : entries) {
            if (entry.index() != index + 1 || entry.term() < term) {
                throw new IllegalArgumentException(entry + " can't follow " + term + "." + index);
            }
            if (entry.term() > term || index == base.index()) {
                newTerms.add(entry.position());
            }
            if (entry.kind() == LogEntry.Kind.MEMBERS) {
                changed.add(new MembershipAt(entry.index(), Membership.decode(entry.command())));
            }
            index = entry.index();
            term = entry.term();
        }
        return new LogSummary(base, index, concat(terms, newTerms), concat(memberships, changed));
    }

    // Concatenates two lists. Returns {@code old} itself if nothing is added, as in most appends, so that callers can
    // skip comparing the lists.
    private static <T> List<T> concat(List<T> old, List<T> more) {
        if (more.isEmpty()) {
            return old;
        }
        var all = new ArrayList<>(old);
        all.addAll(more);
        return List.copyOf(all);
    }

    /** Returns the summary without the entries up to and including {@code newBase}, which is in the log. */
    LogSummary compactedTo(LogBase newBase) {
        var remaining = new ArrayList<LogPosition>();
        if (newBase.index() < lastIndex) {
            remaining.add(new LogPosition(termAt(newBase.index() + 1), newBase.index() + 1));
        }
        terms.stream().filter(run -> run.index() > newBase.index() + 1).forEach(remaining::add);
        return new LogSummary(newBase, lastIndex, List.copyOf(remaining), membershipsFrom(newBase.index()));
    }

    private List<MembershipAt> membershipsFrom(long index) {
        int newest = 0;
        for (int at = 0; at < memberships.size(); at++) {
            newest = memberships.get(at).index() <= index ? at : newest;
        }
        return memberships.subList(newest, memberships.size());
    }

    /** Returns the summary with {@code founders} as the members before the first entry. */
    LogSummary withFounders(Membership founders) {
        var all = new ArrayList<MembershipAt>();
        all.add(new MembershipAt(0, founders));
        all.addAll(memberships);
        return new LogSummary(base, lastIndex, terms, List.copyOf(all));
    }

    /** @throws CorruptDataException if the parts are inconsistent */
    void validate() {
        LogPosition before = LogPosition.NONE;
        for (LogPosition run : terms) {
            if (run.term() <= before.term() || run.index() <= before.index()) {
                throw new CorruptDataException("term " + run.term() + " begins at index " + run.index() + ", but term "
                        + before.term() + " at index " + before.index());
            }
            before = run;
        }
        boolean isConsistent = terms.isEmpty()
                ? lastIndex == base.index()
                : terms.getFirst().index() == base.index() + 1
                        && terms.getFirst().term() >= base.position().term()
                        && before.index() <= lastIndex;
        if (!isConsistent) {
            throw new CorruptDataException("the log goes from " + base.index() + " to " + lastIndex
                    + ", which does not fit its terms " + terms);
        }
        if (!memberships.isEmpty() && memberships.getLast().index() > lastIndex) {
            throw new CorruptDataException("members changed at entry "
                    + memberships.getLast().index() + ", but the log ends at entry " + lastIndex);
        }
    }
}
