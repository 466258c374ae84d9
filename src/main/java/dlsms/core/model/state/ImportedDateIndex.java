package dlsms.core.model.state;

import dlsms.core.model.User;
import dlsms.core.model.value.UserId;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** The accounts that have an imported date, ordered by the next one. Not thread-safe. */
public final class ImportedDateIndex {

    private final TreeSet<Entry> entries =
            new TreeSet<>(Comparator.comparing(Entry::time).thenComparing(Entry::user));

    private record Entry(Instant time, UserId user) {

        static Optional<Entry> of(User user) {
            return user.details().access().importedDates().next().map(time -> new Entry(time, user.id()));
        }
    }

    ImportedDateIndex() {}

    void replace(Optional<User> before, Optional<User> after) {
        before.flatMap(Entry::of).ifPresent(entries::remove);
        after.flatMap(Entry::of).ifPresent(entries::add);
    }

    Optional<Instant> next() {
        return entries.isEmpty()
                ? Optional.empty()
                : Optional.of(entries.first().time());
    }

    /** Returns at most {@code max} users for whom a date has come, earliest first. */
    public List<UserId> due(Instant now, int max) {
        return entries.stream()
                .takeWhile(entry -> !entry.time().isAfter(now))
                .limit(max)
                .map(Entry::user)
                .toList();
    }
}
