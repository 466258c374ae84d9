package dlsms.core.model.state;

import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Reservation;
import dlsms.core.model.StateRecord;
import dlsms.core.model.User;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.value.UserId;
import java.util.Map;
import java.util.TreeMap;

/**
 * The state as it would be after some changes to reservations. It copies only what these change, and never writes to
 * the original. It is valid until the original changes. Not thread-safe.
 *
 * <p>Three views still show the original: {@link LibraryState#seatIndex}, {@link LibraryState#accounts} and the
 * searches for an account by anything but its number. A draft has no {@link LibraryState#timetable}.
 */
public final class StateDraft {

    private final LibraryState original;
    private final Map<UserId, User> changedUsers = new TreeMap<>();
    private final LibraryState state;

    public StateDraft(LibraryState original) {
        this.original = original;
        this.state = new LibraryState(original, changedUsers);
    }

    /** Returns the state for reading. Change it only through {@link #apply}. */
    public LibraryState state() {
        return state;
    }

    /** @throws IllegalArgumentException unless the event changes a reservation, an account or a waitlist entry */
    public void apply(LibraryEvent event) {
        StateRecord record = event.recordChange()
                .flatMap(LibraryEvent.Changed::after)
                .orElseThrow(() -> new IllegalArgumentException("a draft can only add and update records"));
        if (record instanceof Reservation) {
            state.apply(event);
        } else if (record instanceof User user) {
            changedUsers.put(user.id(), user);
        } else if (record instanceof WaitlistEntry) {
            if (state.waitlist() == original.waitlist()) {
                state.copyWaitlist();
            }
            state.apply(event);
        } else {
            throw new IllegalArgumentException(
                    "a draft can't change a " + record.getClass().getSimpleName());
        }
    }
}
