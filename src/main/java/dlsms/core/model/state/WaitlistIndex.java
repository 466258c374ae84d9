package dlsms.core.model.state;

import dlsms.core.model.Offer;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.WaitlistMark;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.model.value.WaitlistId;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The waitlist, with one queue per seat, area and branch. Entries for a specific seat take precedence over entries for
 * its area, and entries for an area over entries for its branch.
 */
public final class WaitlistIndex {

    private static final Comparator<WaitlistEntry> BY_OFFER_EXPIRY = Comparator.comparing(
                    (WaitlistEntry entry) -> entry.offer().orElseThrow().until())
            .thenComparing(WaitlistEntry::id);

    private static final Comparator<WaitlistEntry> QUEUE_ORDER =
            Comparator.comparing((WaitlistEntry entry) -> !entry.isDisplaced()).thenComparing(WaitlistEntry::id);

    private final TreeMap<WaitlistId, WaitlistEntry> entries = new TreeMap<>();
    private final TreeMap<UserId, TreeMap<WaitlistId, WaitlistEntry>> byUser = new TreeMap<>();
    private final TreeMap<SeatId, WaitQueue> queuesBySeat = new TreeMap<>();
    private final TreeMap<Scope, WaitQueue> queuesByPlace = new TreeMap<>(); // an area or a whole branch
    private final TreeSet<WaitlistEntry> offers = new TreeSet<>(BY_OFFER_EXPIRY);
    private final TreeMap<SeatId, List<WaitlistEntry>> offersBySeat = new TreeMap<>();
    private final TreeSet<WaitlistEntry> expiringEntries = new TreeSet<>(
            Comparator.comparing((WaitlistEntry entry) -> entry.end().orElseThrow())
                    .thenComparing(WaitlistEntry::id));
    private final TreeSet<WaitlistEntry> byDueTime = new TreeSet<>(
            Comparator.comparing((WaitlistEntry entry) -> entry.dueTime().orElseThrow())
                    .thenComparing(WaitlistEntry::id));
    private final TreeMap<SeatId, List<WaitlistEntry>> turnsBySeat = new TreeMap<>();
    private int periodEntryCount;
    private int otherEntryCount; // waiting without a period
    private int deadlineCount; // offers that can expire

    /** Adds the entry, or replaces the entry with the same id. */
    void put(WaitlistEntry entry) {
        remove(entry.id());
        entries.put(entry.id(), entry);
        count(entry, 1);
        if (entry.requirements().isPresent() && entry.offer().isEmpty()) {
            expiringEntries.add(entry);
        }
        entry.dueTime().ifPresent(_ -> byDueTime.add(entry));
        entry.turn().ifPresent(turn -> turnsBySeat.merge(turn.seat(), List.of(entry), WaitlistIndex::merged));
        byUser.computeIfAbsent(entry.user(), user -> new TreeMap<>()).put(entry.id(), entry);
        entry.offer().ifPresent(offer -> {
            offers.add(entry);
            offersBySeat.merge(offer.seat(), List.of(entry), WaitlistIndex::merged);
        });
        if (entry.notified().isEmpty()) {
            entry.seat()
                    .map(seat -> queuesBySeat.computeIfAbsent(seat, key -> new WaitQueue()))
                    .orElseGet(() -> queuesByPlace.computeIfAbsent(placeOf(entry), key -> new WaitQueue()))
                    .add(entry);
        }
    }

    void remove(WaitlistId id) {
        get(id).ifPresent(entry -> {
            entries.remove(id);
            entry.requirements().ifPresent(any -> expiringEntries.remove(entry));
            entry.dueTime().ifPresent(_ -> byDueTime.remove(entry));
            entry.turn()
                    .ifPresent(
                            turn -> turnsBySeat.computeIfPresent(turn.seat(), (_, before) -> without(before, entry)));
            count(entry, -1);
            entry.offer().ifPresent(offer -> {
                offers.remove(entry);
                offersBySeat.computeIfPresent(offer.seat(), (seat, before) -> without(before, entry));
            });
            byUser.get(entry.user()).remove(id);
            byUser.computeIfPresent(entry.user(), (user, remaining) -> remaining.isEmpty() ? null : remaining);
            entry.seat()
                    .ifPresentOrElse(
                            seat -> removeFromQueue(queuesBySeat, seat, entry),
                            () -> removeFromQueue(queuesByPlace, placeOf(entry), entry));
        });
    }

    private void count(WaitlistEntry entry, int change) {
        if (entry.notified().isPresent()) {
            deadlineCount += entry.offer().flatMap(Offer::deadline).isPresent() ? change : 0;
        } else if (entry.requestedPeriod().isPresent()) {
            periodEntryCount += change;
        } else {
            otherEntryCount += change;
        }
    }

    Optional<WaitlistEntry> get(WaitlistId id) {
        return Optional.ofNullable(entries.get(id));
    }

    public Collection<WaitlistEntry> all() {
        return Collections.unmodifiableCollection(entries.values());
    }

    List<WaitlistEntry> of(UserId user) {
        return List.copyOf(byUser.getOrDefault(user, new TreeMap<>()).values());
    }

    /**
     * Returns the branch's entries that are waiting or have an offer, ordered by id.
     *
     * @param after only entries with higher ids are returned
     */
    List<WaitlistEntry> inBranch(String branch, WaitlistId after, int max) {
        return entries.tailMap(after, false).values().stream()
                .filter(entry -> entry.branch().equals(branch)
                        && (entry.notified().isEmpty() || entry.offer().isPresent()))
                .limit(max)
                .toList();
    }

    /** Returns the entries whose offer has expired by {@code now}, earliest first. */
    public List<WaitlistEntry> expiredOffers(Instant now, int max) {
        return offers.stream()
                .takeWhile(entry -> !entry.offer().orElseThrow().until().isAfter(now))
                .limit(max)
                .toList();
    }

    /** Returns the entries that have an open offer of the seat, ordered by id. */
    List<WaitlistEntry> offersOf(SeatId seat) {
        return offersBySeat.getOrDefault(seat, List.of());
    }

    /** Returns the entries whose users have a {@link WaitlistMark.Turn} at the seat, ordered by id. */
    public List<WaitlistEntry> turnsAt(SeatId seat) {
        return turnsBySeat.getOrDefault(seat, List.of());
    }

    /** Returns the times for which the seat has a turn, or an offer that has not been passed on. */
    public Stream<Slot> exclusivelyOfferedSlots(SeatId seat) {
        Stream<Slot> offered = offersOf(seat).stream()
                .flatMap(entry -> entry.offer().stream())
                .filter(offer -> !offer.isPassedOn())
                .map(Offer::slot);
        return Stream.concat(
                offered,
                turnsAt(seat).stream().map(entry -> entry.turn().orElseThrow().slot()));
    }

    /** Returns whether anybody has to answer an offer by a deadline. */
    boolean hasOfferDeadlines() {
        return deadlineCount > 0;
    }

    private static List<WaitlistEntry> merged(List<WaitlistEntry> entries, List<WaitlistEntry> added) {
        return Stream.concat(entries.stream(), added.stream())
                .sorted(Comparator.comparing(WaitlistEntry::id))
                .toList();
    }

    private static List<WaitlistEntry> without(List<WaitlistEntry> entries, WaitlistEntry removed) {
        List<WaitlistEntry> remaining =
                entries.stream().filter(each -> !each.id().equals(removed.id())).toList();
        return remaining.isEmpty() ? null : remaining;
    }

    /** Returns when the next offer expires. */
    Optional<Instant> nextOfferExpiry() {
        return offers.isEmpty() ? Optional.empty() : offers.first().offer().map(Offer::until);
    }

    /** Returns when the next entry expires, or its mark is due. */
    Optional<Instant> nextDueTime() {
        return byDueTime.isEmpty() ? Optional.empty() : byDueTime.first().dueTime();
    }

    /** Returns the entries whose {@link WaitlistEntry#dueTime} has come, earliest first. */
    public List<WaitlistEntry> dueEntries(Instant now, int max) {
        return byDueTime.stream()
                .takeWhile(entry -> !entry.dueTime().orElseThrow().isAfter(now))
                .limit(max)
                .toList();
    }

    Optional<Instant> nextExpiry() {
        return expiringEntries.isEmpty()
                ? Optional.empty()
                : expiringEntries.first().end();
    }

    /**
     * Returns the entries with requirements whose period has ended. Used only without {@code WAITLIST_TIMERS}.
     */
    public List<WaitlistEntry> expiredEntries(Instant now, int max) {
        return expiringEntries.stream()
                .takeWhile(entry -> !entry.end().orElseThrow().isAfter(now))
                .limit(max)
                .toList();
    }

    int size() {
        return entries.size();
    }

    /** Returns the oldest waiting entry for the seat, or else for its area, or else for its branch. */
    public Optional<WaitlistEntry> findOldest(Seat seat) {
        return queuesFor(seat)
                .flatMap(queue -> queue.oldest().stream())
                .findFirst()
                .flatMap(this::get);
    }

    /** Returns the seat's first waiting entry that requests any time, or a moment within {@code freedSlot}. */
    public Optional<WaitlistEntry> oldestMatching(Seat seat, Slot freedSlot, Predicate<WaitlistEntry> eligibility) {
        Predicate<WaitlistId> ids = id -> eligibility.test(entries.get(id));
        return queuesFor(seat)
                .flatMap(queue -> queue.oldestMatching(freedSlot, ids).stream())
                .findFirst()
                .flatMap(this::get);
    }

    /** Returns whether any waiting entry requests a period with a start and an end. */
    public boolean hasPeriodEntries() {
        return periodEntryCount > 0;
    }

    /** Returns whether any waiting entry is for a moment or for any time. */
    public boolean hasEntriesWithoutPeriod() {
        return otherEntryCount > 0;
    }

    /** Returns whether anybody is waiting for exactly this seat. */
    public boolean hasEntriesForSeat(SeatId seat) {
        return queuesBySeat.containsKey(seat);
    }

    /**
     * Returns whether anybody is waiting for any seat of the area or its branch, for a period that overlaps {@code
     * freedSlot}.
     *
     * @param spanFilter selects the periods to consider
     */
    public boolean hasEntriesForArea(Scope area, Slot freedSlot, Predicate<Slot> spanFilter) {
        return Stream.of(area, new Scope(area.branch(), ""))
                .flatMap(place -> Optional.ofNullable(queuesByPlace.get(place)).stream())
                .anyMatch(queue -> !queue.findOverlapping(freedSlot, spanFilter).isEmpty());
    }

    /**
     * Returns the oldest entry whose requested period overlaps {@code freedSlot}. Displaced users come first.
     *
     * <p>Normally the seat's queue is searched first, then the area's, then the branch's. However, if any matching
     * entry comes from a draw or a request for any seat, the three queues are searched as one. Otherwise a later user
     * could overtake that entry by asking for a specific seat or area.
     *
     * @param isFree tests whether the seat is available for a whole period
     * @param eligibility filters for eligible entries; each is tried only if the previous filters matched no entry
     */
    public Optional<WaitlistEntry> findOldestForPeriod(
            Seat seat, Slot freedSlot, Predicate<Slot> isFree, List<Predicate<WaitlistEntry>> eligibility) {
        List<List<TreeSet<WaitlistId>>> separateQueues = queuesFor(seat)
                .map(queue -> queue.findOverlapping(freedSlot, isFree).stream()
                        .filter(ids -> entries.get(ids.first()).accepts(seat))
                        .toList())
                .toList();
        List<TreeSet<WaitlistId>> mergedQueue =
                separateQueues.stream().flatMap(List::stream).toList();
        List<List<TreeSet<WaitlistId>>> queues = mergedQueue.stream()
                        .anyMatch(ids -> entries.get(ids.first()).requirements().isPresent())
                ? List.of(mergedQueue)
                : separateQueues;
        return eligibility.stream()
                .flatMap(each -> queues.stream().flatMap(ids -> findOldest(ids, each).stream()))
                .findFirst();
    }

    /** Returns the oldest matching entry. Merges the sets lazily and stops at the first match. */
    private Optional<WaitlistEntry> findOldest(List<TreeSet<WaitlistId>> all, Predicate<WaitlistEntry> eligibility) {
        var queueHeads = new TreeMap<WaitlistEntry, TreeSet<WaitlistId>>(QUEUE_ORDER);
        all.forEach(ids -> queueHeads.put(entries.get(ids.first()), ids));
        while (!queueHeads.isEmpty()) {
            var first = queueHeads.pollFirstEntry();
            WaitlistEntry entry = first.getKey();
            if (eligibility.test(entry)) {
                return Optional.of(entry);
            }
            Optional.ofNullable(first.getValue().higher(entry.id()))
                    .ifPresent(id -> queueHeads.put(entries.get(id), first.getValue()));
        }
        return Optional.empty();
    }

    /**
     * Returns the entry's position in its queue, from 1.
     *
     * @param entry an entry that has not been notified
     */
    int position(WaitlistEntry entry, int max) {
        return entry.seat()
                .map(queuesBySeat::get)
                .orElseGet(() -> queuesByPlace.get(placeOf(entry)))
                .position(entry, max);
    }

    private static Scope placeOf(WaitlistEntry entry) {
        return new Scope(entry.branch(), entry.area());
    }

    /** Returns the queues of the seat, its area and its branch, in that order. */
    private Stream<WaitQueue> queuesFor(Seat seat) {
        return Stream.of(
                        Optional.ofNullable(queuesBySeat.get(seat.id())),
                        Optional.ofNullable(queuesByPlace.get(new Scope(seat.branch(), seat.area()))),
                        Optional.ofNullable(queuesByPlace.get(new Scope(seat.branch(), ""))))
                .flatMap(Optional::stream);
    }

    private static <K> void removeFromQueue(TreeMap<K, WaitQueue> queuesByKey, K key, WaitlistEntry entry) {
        queuesByKey.computeIfPresent(key, (sameKey, waiting) -> {
            waiting.remove(entry);
            return waiting.isEmpty() ? null : waiting;
        });
    }
}
