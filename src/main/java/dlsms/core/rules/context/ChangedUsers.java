package dlsms.core.rules.context;

import dlsms.core.model.User;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.UserId;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The accounts that the current decision has changed, but whose changes aren't applied to the state yet. */
public final class ChangedUsers {

    private final SortedMap<UserId, User> users = new TreeMap<>();

    public void put(User user) {
        users.put(user.id(), user);
    }

    /** Returns the account with the decision's changes, if it has any. */
    public Optional<User> find(LibraryState state, UserId id) {
        return Optional.ofNullable(users.get(id)).or(() -> state.user(id));
    }
}
