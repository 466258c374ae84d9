package dlsms.engine.raft;

import java.util.ArrayList;
import java.util.List;

/**
 * The memberships in the log, starting with the membership in effect at the log's base. The newest takes precedence
 * (T§4.1).
 */
final class MembershipHistory {

    private final ArrayList<MembershipAt> inLog = new ArrayList<>(); // in log order; never empty

    /** @param restored the memberships read from disk; empty if the membership has never changed */
    MembershipHistory(Membership founders, List<MembershipAt> restored) {
        if (restored.isEmpty() || restored.getFirst().index() > 0) {
            inLog.add(new MembershipAt(0, founders));
        }
        for (MembershipAt each : restored) {
            append(each);
        }
    }

    /** Returns the membership in effect, whether or not it is committed. */
    MembershipAt current() {
        return inLog.getLast();
    }

    /** Returns the membership in effect at {@code index}, which must not be before the log's base. */
    Membership effectiveAt(long index) {
        int last = inLog.size() - 1;
        while (last > 0 && inLog.get(last).index() > index) {
            last--;
        }
        return inLog.get(last).membership();
    }

    void append(MembershipAt newer) {
        if (!inLog.isEmpty() && newer.index() <= current().index()) {
            throw new IllegalArgumentException("members change at " + newer.index() + ", but at "
                    + current().index() + " before that");
        }
        inLog.add(newer);
    }

    /** Removes the memberships at or after {@code index}, so that the previous one applies again (T§4.1). */
    void truncateFrom(long index) {
        while (inLog.size() > 1 && current().index() >= index) {
            inLog.removeLast();
        }
    }

    /** Drops memberships that are no longer needed because the log now begins after {@code baseIndex}. */
    void compactTo(long baseIndex) {
        while (inLog.size() > 1 && inLog.get(1).index() <= baseIndex) {
            inLog.removeFirst();
        }
    }

    /** Replaces all memberships after a snapshot replaced the log. */
    void resetTo(MembershipAt installed) {
        inLog.clear();
        inLog.add(installed);
    }
}
