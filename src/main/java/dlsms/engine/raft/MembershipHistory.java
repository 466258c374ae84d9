package dlsms.engine.raft;

import java.util.ArrayList;
import java.util.List;

/**
 * The memberships in the log, starting with the membership in effect at the log's base. The newest takes precedence
 * (T§4.1).
 */
final class MembershipHistory {

    private final ArrayList<MembershipAt> memberships = new ArrayList<>(); // in log order; never empty

    /** @param restored the memberships read from disk; empty if the membership has never changed */
    MembershipHistory(Membership founders, List<MembershipAt> restored) {
        if (restored.isEmpty() || restored.getFirst().index() > 0) {
            memberships.add(new MembershipAt(0, founders));
        }
        for (MembershipAt each : restored) {
            append(each);
        }
    }

    /** Returns the membership in effect, whether or not it is committed. */
    MembershipAt current() {
        return memberships.getLast();
    }

    /** Returns the membership in effect at {@code index}, which must not be before the log's base. */
    Membership effectiveAt(long index) {
        int last = memberships.size() - 1;
        while (last > 0 && memberships.get(last).index() > index) {
            last--;
        }
        return memberships.get(last).membership();
    }

    void append(MembershipAt newMembership) {
        if (!memberships.isEmpty() && newMembership.index() <= current().index()) {
            throw new IllegalArgumentException("members change at " + newMembership.index() + ", but at "
                    + current().index() + " before that");
        }
        memberships.add(newMembership);
    }

    /** Removes the memberships at or after {@code index}, so that the previous one applies again (T§4.1). */
    void truncateFrom(long index) {
        while (memberships.size() > 1 && current().index() >= index) {
            memberships.removeLast();
        }
    }

    /** Drops memberships that are no longer needed because the log now begins after {@code baseIndex}. */
    void compactTo(long baseIndex) {
        while (memberships.size() > 1 && memberships.get(1).index() <= baseIndex) {
            memberships.removeFirst();
        }
    }

    /** Replaces all memberships after a snapshot replaced the log. */
    void resetTo(MembershipAt installed) {
        memberships.clear();
        memberships.add(installed);
    }
}
