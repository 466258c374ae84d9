package dlsms.core.statemachine;

import dlsms.core.model.LibraryEvent;
import dlsms.core.model.User;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.state.UnusedAccountExpiry;
import dlsms.core.model.value.Behaviour;
import dlsms.core.model.value.UserId;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Publishes to other threads which accounts have been removed and whether any can expire, and collects the accounts
 * that were used on this node. The public methods are thread-safe.
 */
public final class AccountTracker {

    private final BitSet present = new BitSet(); // Guarded by this.
    private final BitSet endedByStaff = new BitSet(); // Guarded by this.
    private final Set<UserId> used = ConcurrentHashMap.newKeySet();
    private int lastUserNumber; // Guarded by this.
    private volatile boolean tracksUse;
    private volatile boolean needsReview;

    synchronized void load(LibraryState state) {
        present.clear();
        endedByStaff.clear();
        state.users().forEach(user -> record(user, true));
        lastUserNumber = state.lastIds().user();
    }

    void onChange(LibraryEvent.Changed change) {
        if (change.record() instanceof User user) {
            synchronized (this) {
                record(user, change.after().isPresent());
                lastUserNumber = Math.max(lastUserNumber, user.number());
            }
        }
    }

    private void record(User user, boolean exists) {
        present.set(user.number(), exists);
        endedByStaff.set(user.number(), user.lifecycle().endedByStaff());
    }

    void publish(LibraryState state) {
        tracksUse = state.accounts().expiringCount() > 0
                || UnusedAccountExpiry.of(state).isPresent();
        needsReview = tracksUse || state.accounts().erasedCount() > 0 && state.has(Behaviour.ACCOUNT_REMOVAL);
    }

    /** Returns whether an account with this number existed and has been removed. */
    public synchronized boolean isRemoved(UserId user) {
        return user.value() >= 1 && user.value() <= lastUserNumber && !present.get(user.value());
    }

    /** Returns whether staff have announced the end of the account. */
    public synchronized boolean isEndedByStaff(UserId user) {
        return endedByStaff.get(user.value());
    }

    /** Returns whether accounts must be reviewed periodically, because some may expire or await removal. */
    public boolean needsReview() {
        return needsReview;
    }

    /** Records a use of the account for {@link #takeUsed}. Repeated uses are recorded once. */
    public void recordUse(UserId user) {
        if (tracksUse) {
            used.add(user);
        }
    }

    /** Removes and returns at most {@code max} of the recently used accounts. */
    public List<UserId> takeUsed(int max) {
        var taken = new ArrayList<UserId>();
        for (var each = used.iterator(); each.hasNext() && taken.size() < max; each.remove()) {
            taken.add(each.next());
        }
        return taken;
    }
}
