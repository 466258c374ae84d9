package dlsms.core.model.state;

import dlsms.core.model.EmailedEntry;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The calendar entries that emails have created. Not thread-safe. */
public final class EmailedEntries {

    private final SortedMap<EmailedEntry.Key, EmailedEntry> byKey = new TreeMap<>();
    private final SortedSet<EmailedEntry> byExpiry =
            new TreeSet<>(Comparator.comparing(EmailedEntry::keptUntil).thenComparing(EmailedEntry::key));

    public void put(EmailedEntry entry) {
        remove(entry.key());
        byKey.put(entry.key(), entry);
        byExpiry.add(entry);
    }

    void remove(EmailedEntry.Key key) {
        Optional.ofNullable(byKey.remove(key)).ifPresent(byExpiry::remove);
    }

    public boolean contains(EmailedEntry.Key key) {
        return byKey.containsKey(key);
    }

    public Stream<EmailedEntry> expiredAt(Instant now) {
        return byExpiry.stream().takeWhile(entry -> entry.keptUntil().isBefore(now));
    }

    /** Returns all entries, ordered by key. */
    public Collection<EmailedEntry> all() {
        return byKey.values();
    }
}
