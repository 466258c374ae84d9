package dlsms.core.model.state;

import dlsms.core.model.User;
import dlsms.core.model.value.UserId;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;

/** The accounts that have a certain kind of deadline, ordered by it. Not thread-safe. */
public final class UserDeadlines {

    private final Function<User, Optional<Instant>> deadlineOf;
    private final TreeSet<Entry> entries =
            new TreeSet<>(Comparator.comparing(Entry::time).thenComparing(Entry::user));

    private record Entry(Instant time, UserId user) {}

    UserDeadlines(Function<User, Optional<Instant>> deadlineOf) {
        this.deadlineOf = deadlineOf;
    }

    void add(User user) {
        deadlineOf.apply(user).ifPresent(time -> entries.add(new Entry(time, user.id())));
    }

    void remove(User user) {
        deadlineOf.apply(user).ifPresent(time -> entries.remove(new Entry(time, user.id())));
    }

    /** Recomputes all deadlines. */
    void rebuild(Iterable<User> users) {
        entries.clear();
        users.forEach(this::add);
    }

    Optional<Instant> next() {
        return entries.isEmpty()
                ? Optional.empty()
                : Optional.of(entries.first().time());
    }

    /** Returns at most {@code max} users whose deadline has come, earliest first. */
    public List<UserId> due(Instant now, int max) {
        return entries.stream()
                .takeWhile(entry -> !entry.time().isAfter(now))
                .limit(max)
                .map(Entry::user)
                .toList();
    }
}
