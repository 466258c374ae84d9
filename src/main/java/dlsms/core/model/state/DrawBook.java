package dlsms.core.model.state;

import dlsms.core.model.BookingRule;
import dlsms.core.model.BookingRules;
import dlsms.core.model.DailyDrawRecord;
import dlsms.core.model.DrawEntry;
import dlsms.core.model.DrawResult;
import dlsms.core.model.Scope;
import dlsms.core.model.value.UserId;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The entries and results of the daily draws. Not thread-safe.
 *
 * <p>The draw for a day takes place when that day opens for reservations. Staff can change this time, so it is computed
 * from the current booking rules instead of being stored.
 */
public final class DrawBook {

    private final LibraryState state;
    private final NavigableMap<Integer, DrawEntry> entries = new TreeMap<>();
    private final Map<UserId, List<DrawEntry>> byUser = new TreeMap<>();
    private final Map<Pool, Map<Integer, DrawEntry>> entriesByAreaDay =
            new TreeMap<>(Comparator.comparing(Pool::day).thenComparing(Pool::area));
    private final NavigableMap<Integer, DrawResult> results = new TreeMap<>();
    private Optional<Instant> cachedNextDue = Optional.empty();

    /** Groups the draw entries for one area and day, which are all drawn at the same time. */
    private record Pool(Scope area, LocalDate day) {

        boolean matches(String branch, LocalDate other) {
            return day.equals(other) && area.branch().equals(branch);
        }
    }

    DrawBook(LibraryState state) {
        this.state = state;
    }

    void put(DailyDrawRecord record) {
        switch (record) {
            case DrawResult result -> results.put(result.number(), result);
            case DrawEntry entry -> {
                entries.put(entry.number(), entry);
                byUser.computeIfAbsent(entry.user(), any -> new ArrayList<>(1)).add(entry);
                entriesByAreaDay
                        .computeIfAbsent(new Pool(entry.area(), entry.day()), any -> {
                            invalidateDrawTimes();
                            return new TreeMap<>();
                        })
                        .put(entry.number(), entry);
            }
        }
    }

    void remove(DailyDrawRecord record) {
        switch (record) {
            case DrawResult result -> results.remove(result.number());
            case DrawEntry entry -> {
                entries.remove(entry.number());
                byUser.get(entry.user()).removeIf(each -> each.number() == entry.number());
                byUser.remove(entry.user(), List.of());
                var pool = new Pool(entry.area(), entry.day());
                entriesByAreaDay.get(pool).remove(entry.number());
                if (entriesByAreaDay.remove(pool, Collections.emptyMap())) {
                    invalidateDrawTimes();
                }
            }
        }
    }

    /** Must be called when rules or time zones change. */
    void invalidateDrawTimes() {
        cachedNextDue = Optional.empty();
    }

    /** Returns the time at which the area's seats are drawn for a day, or empty if they aren't drawn. */
    public Optional<Instant> drawTime(Scope area, LocalDate day) {
        BookingRules rules = rules(area, day);
        return rules.isEnabled(BookingRule.DAILY_DRAW)
                ? rules.releaseTime(state.calendars().at(area), day)
                : Optional.empty();
    }

    /**
     * Returns when the entries for an area and day are drawn, which is when that day opens for reservations. Unlike
     * {@link #drawTime}, this returns a time even if staff have disabled the draw, because entries that already exist
     * must still be drawn.
     */
    public Instant dueTime(Scope area, LocalDate day) {
        return rules(area, day).releaseTime(state.calendars().at(area), day).orElse(Instant.EPOCH);
    }

    private BookingRules rules(Scope area, LocalDate day) {
        return state.rules().at(area, day);
    }

    /** Returns when the next entries are due. */
    public Optional<Instant> nextDueTime() {
        if (cachedNextDue.isEmpty() && !entriesByAreaDay.isEmpty()) {
            cachedNextDue = entriesByAreaDay.keySet().stream()
                    .map(pool -> dueTime(pool.area(), pool.day()))
                    .min(Instant::compareTo);
        }
        return cachedNextDue;
    }

    /** Returns whether any entry is due. */
    public boolean isDue(Instant now) {
        return nextDueTime().isPresent() && !cachedNextDue.get().isAfter(now);
    }

    /** Returns whether entries for the branch and day are due but not drawn yet. */
    public boolean isInProgress(String branch, LocalDate day, Instant now) {
        return dueAreaDays(now).anyMatch(pool -> pool.matches(branch, day));
    }

    /** Returns the next batch of due entries: those of one branch for the earliest day that is due. */
    public List<DrawEntry> dueEntries(Instant now) {
        List<Pool> due = dueAreaDays(now).toList();
        List<DrawEntry> dueEntries = new ArrayList<>();
        due.stream()
                .filter(pool -> pool.matches(
                        due.getFirst().area().branch(), due.getFirst().day()))
                .forEach(pool -> dueEntries.addAll(entriesByAreaDay.get(pool).values()));
        return dueEntries;
    }

    private Stream<Pool> dueAreaDays(Instant now) {
        return entriesByAreaDay.keySet().stream()
                .filter(pool -> !dueTime(pool.area(), pool.day()).isAfter(now));
    }

    /** Counts the active entries that have not been drawn yet. */
    public int countWaiting(String branch, LocalDate day) {
        return (int) entriesByAreaDay.keySet().stream()
                .filter(pool -> pool.matches(branch, day))
                .flatMap(pool -> entriesByAreaDay.get(pool).values().stream())
                .filter(DrawEntry::isActive)
                .count();
    }

    /** Returns the days for which a branch has entries or a result, in order. */
    public List<LocalDate> drawDays(String branch) {
        return Stream.concat(
                        entriesByAreaDay.keySet().stream()
                                .filter(pool -> pool.area().branch().equals(branch))
                                .map(Pool::day),
                        results()
                                .filter(result -> result.branch().equals(branch))
                                .map(DrawResult::day))
                .distinct()
                .sorted()
                .toList();
    }

    public Optional<DrawEntry> entry(int number) {
        return Optional.ofNullable(entries.get(number));
    }

    /** Returns the user's entries, including stopped ones, ordered by day. */
    public List<DrawEntry> entriesOf(UserId user) {
        return byUser.getOrDefault(user, List.of()).stream()
                .sorted(Comparator.comparing(DrawEntry::day))
                .toList();
    }

    /** Returns all entries, ordered by number. */
    public Collection<DrawEntry> entries() {
        return Collections.unmodifiableCollection(entries.values());
    }

    public int size() {
        return entries.size();
    }

    /**
     * Returns the result so far of the branch's draw for the day. If there is none yet, returns an empty result with a
     * new record number.
     */
    public DrawResult result(String branch, LocalDate day) {
        return results()
                .filter(each -> each.day().equals(day) && each.branch().equals(branch))
                .findFirst()
                .orElseGet(
                        () -> new DrawResult(results.isEmpty() ? 1 : results.lastKey() + 1, branch, day, List.of(), 0));
    }

    public Stream<DrawResult> results() {
        return results.values().stream();
    }

    /** Returns the entries and then the results, each ordered by number. */
    public Stream<DailyDrawRecord> all() {
        return Stream.concat(entries.values().stream(), results());
    }
}
