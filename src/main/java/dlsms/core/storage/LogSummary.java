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
 * @param termStarts the position of the first entry of each term in the log, in order
 * @param memberships the newest membership at or before the base and all later ones, in order
 */
record LogSummary(LogBase base, long lastIndex, List<LogPosition> termStarts, List<MembershipAt> memberships) {

    static final LogSummary EMPTY = new LogSummary(LogBase.NONE, 0, List.of(), List.of());

    /** Returns the newest membership; empty if no initial membership has been stored. */
    Optional<MembershipAt> membership() {
        return memberships.isEmpty() ? Optional.empty() : Optional.of(memberships.getLast());
    }

    /**
     * Returns the term of the entry at {@code index}. For an index at or before the log's base, returns the base's
     * term.
     */
    long termAt(long index) {
        if (index <= base.index()) {
            return base.position().term();
        }
        if (!termStarts.isEmpty() && index >= termStarts.getLast().index()) {
            return termStarts.getLast().term(); // fast path: each append asks for the last entry's term
        }
        int position = Collections.binarySearch(
                termStarts, new LogPosition(0, index), Comparator.comparingLong(LogPosition::index));
        int termStart = position >= 0 ? position : -position - 2;
        return termStart < 0
                ? base.position().term()
                : termStarts.get(termStart).term();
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
        long firstIndex = entries.getFirst().index();
        if (firstIndex <= base.index() || firstIndex > lastIndex + 1) {
            throw new IllegalArgumentException(
                    entries.getFirst() + " is no continuation of the log from " + base.index() + " to " + lastIndex);
        }
        return truncatedFrom(firstIndex).extendedBy(entries);
    }

    private LogSummary truncatedFrom(long index) {
        if (index > lastIndex) {
            return this;
        }
        return new LogSummary(
                base,
                index - 1,
                termStarts.stream()
                        .filter(termStart -> termStart.index() < index)
                        .toList(),
                memberships.stream().filter(each -> each.index() < index).toList());
    }

    private LogSummary extendedBy(List<LogEntry> entries) {
        var newTerms = new ArrayList<LogPosition>();
        var newMemberships = new ArrayList<MembershipAt>();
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
                newMemberships.add(new MembershipAt(entry.index(), Membership.decode(entry.command())));
            }
            index = entry.index();
            term = entry.term();
        }
        return new LogSummary(base, index, concat(termStarts, newTerms), concat(memberships, newMemberships));
    }

    // Concatenates two lists. Returns {@code old} itself if nothing is added, as in most appends, so that callers can
    // skip comparing the lists.
    private static <T> List<T> concat(List<T> old, List<T> additions) {
        if (additions.isEmpty()) {
            return old;
        }
        var all = new ArrayList<>(old);
        all.addAll(additions);
        return List.copyOf(all);
    }

    /** Returns the summary without the entries up to and including {@code newBase}, which is in the log. */
    LogSummary compactedTo(LogBase newBase) {
        var remainingTerms = new ArrayList<LogPosition>();
        if (newBase.index() < lastIndex) {
            remainingTerms.add(new LogPosition(termAt(newBase.index() + 1), newBase.index() + 1));
        }
        termStarts.stream()
                .filter(termStart -> termStart.index() > newBase.index() + 1)
                .forEach(remainingTerms::add);
        return new LogSummary(newBase, lastIndex, List.copyOf(remainingTerms), membershipsFrom(newBase.index()));
    }

    private List<MembershipAt> membershipsFrom(long index) {
        int newestPosition = 0;
        for (int position = 0; position < memberships.size(); position++) {
            newestPosition = memberships.get(position).index() <= index ? position : newestPosition;
        }
        return memberships.subList(newestPosition, memberships.size());
    }

    /** Returns the summary with {@code founders} as the members before the first entry. */
    LogSummary withFounders(Membership founders) {
        var all = new ArrayList<MembershipAt>();
        all.add(new MembershipAt(0, founders));
        all.addAll(memberships);
        return new LogSummary(base, lastIndex, termStarts, List.copyOf(all));
    }

    /** @throws CorruptDataException if the parts are inconsistent */
    void validate() {
        LogPosition previous = LogPosition.NONE;
        for (LogPosition termStart : termStarts) {
            if (termStart.term() <= previous.term() || termStart.index() <= previous.index()) {
                throw new CorruptDataException("term " + termStart.term() + " begins at index " + termStart.index()
                        + ", but term " + previous.term() + " at index " + previous.index());
            }
            previous = termStart;
        }
        boolean isConsistent = termStarts.isEmpty()
                ? lastIndex == base.index()
                : termStarts.getFirst().index() == base.index() + 1
                        && termStarts.getFirst().term() >= base.position().term()
                        && previous.index() <= lastIndex;
        if (!isConsistent) {
            throw new CorruptDataException("the log goes from " + base.index() + " to " + lastIndex
                    + ", which does not fit its terms " + termStarts);
        }
        if (!memberships.isEmpty() && memberships.getLast().index() > lastIndex) {
            throw new CorruptDataException("members changed at entry "
                    + memberships.getLast().index() + ", but the log ends at entry " + lastIndex);
        }
    }
}
