package dlsms.feature.notices;

import dlsms.core.model.PersonalNotice;
import dlsms.core.model.value.NoticeId;
import dlsms.core.model.value.UserId;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The notices that {@link NoticeList} has read. Only {@link #newestFirst(UserId)} may be called without its lock. */
final class NoticeCache {

    private final Deque<AtomicReference<PersonalNotice>> oldestFirst = new ArrayDeque<>();
    private final Map<UserId, Deque<AtomicReference<PersonalNotice>>> newestFirstByUser = new ConcurrentHashMap<>();

    private record Key(NoticeId id, UserId user) {

        static Key of(PersonalNotice notice) {
            return new Key(notice.id(), notice.user());
        }
    }

    void add(PersonalNotice notice) {
        var cached = new AtomicReference<>(notice);
        oldestFirst.addLast(cached);
        newestFirstByUser
                .computeIfAbsent(notice.user(), _ -> new ConcurrentLinkedDeque<>())
                .addFirst(cached);
    }

    /**
     * Reads the reasons again, because an erasure may have removed some. An entry that is no longer stored loses its
     * reason.
     *
     * @param noticesAt reads the notices of a log entry
     */
    void refreshReasons(LongFunction<List<PersonalNotice>> noticesAt) {
        oldestFirst.stream()
                .filter(each -> !each.get().reason().isEmpty())
                .collect(Collectors.groupingBy(each -> each.get().id().index()))
                .forEach((index, ofEntry) -> {
                    Map<Key, String> reasons = noticesAt.apply(index).stream()
                            .collect(Collectors.toMap(Key::of, PersonalNotice::reason, (first, _) -> first));
                    ofEntry.forEach(each ->
                            each.updateAndGet(notice -> notice.withReason(reasons.getOrDefault(Key.of(notice), ""))));
                });
    }

    /** Evicts the notices before a time, and the oldest ones that exceed a number. */
    void evict(Instant before, int sizeMax) {
        while (oldestFirst.size() > sizeMax
                || !oldestFirst.isEmpty() && oldestFirst.getFirst().get().time().isBefore(before)) {
            UserId user = oldestFirst.removeFirst().get().user();
            Deque<AtomicReference<PersonalNotice>> own = newestFirstByUser.get(user);
            own.removeLast();
            if (own.isEmpty()) {
                newestFirstByUser.remove(user);
            }
        }
    }

    Stream<PersonalNotice> newestFirst() {
        return oldestFirst.reversed().stream().map(AtomicReference::get);
    }

    Stream<PersonalNotice> newestFirst(UserId user) {
        return Stream.ofNullable(newestFirstByUser.get(user))
                .flatMap(Deque::stream)
                .map(AtomicReference::get);
    }
}
