package dlsms.core.statemachine;

import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.User;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.state.UnusedAccounts;
import dlsms.core.seat.value.Behaviour;
import dlsms.core.seat.value.UserId;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Publishes to other threads which accounts have been removed and whether any can expire, and collects the accounts
 * that were used on this node. The public methods are thread-safe.
 */
public final class AccountWatch {

    private final BitSet present = new BitSet(); // Guarded by this.
    private final BitSet endedByStaff = new BitSet(); // Guarded by this.
    private final Set<UserId> used = ConcurrentHashMap.newKeySet();
    private int lastNumber; // Guarded by this.
    private volatile boolean countsUse;
    private volatile boolean needsReview;

    synchronized void load(SeatState state) {
        present.clear();
        endedByStaff.clear();
        state.users().forEach(user -> record(user, true));
        lastNumber = state.lastIds().user();
    }

    void happens(SeatEvent.Changed change) {
        if (change.record() instanceof User user) {
            synchronized (this) {
                record(user, change.after().isPresent());
                lastNumber = Math.max(lastNumber, user.number());
            }
        }
    }

    private void record(User user, boolean exists) {
        present.set(user.number(), exists);
        endedByStaff.set(user.number(), user.life().endedByStaff());
    }

    void publish(SeatState state) {
        countsUse = state.accounts().ending() > 0 || UnusedAccounts.of(state).isPresent();
        needsReview = countsUse || state.accounts().erased() > 0 && state.has(Behaviour.ACCOUNT_REMOVAL);
    }

    /** Returns whether an account with this number existed and has been removed. */
    public synchronized boolean isRemoved(UserId user) {
        return user.value() >= 1 && user.value() <= lastNumber && !present.get(user.value());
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
    public void use(UserId user) {
        if (countsUse) {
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
