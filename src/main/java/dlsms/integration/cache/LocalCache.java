package dlsms.integration.cache;

import java.time.Instant;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Optional;

/**
 * The in-process cache. It stores the newest answer to each query, and evicts the least recently used ones when it is
 * full. Thread-safe, but must not be used on the main loop, which must never wait for a lock.
 */
final class LocalCache<T> {

    /** A single answer may use at most 1 / {@code CAPACITY_IN_ANSWERS_MIN} of the cache's memory. */
    private static final int CAPACITY_IN_ANSWERS_MIN = 8;

    private final long bytesMax;
    private final LinkedHashMap<QueryKey, CacheEntry<T>> entries = new LinkedHashMap<>(16, 0.75f, true);
    private long usedBytes;

    LocalCache(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** A key without its version. */
    private record QueryKey(String cluster, String scope, String query) {

        static QueryKey of(CacheKey key) {
            return new QueryKey(key.cluster(), key.scope(), key.query());
        }
    }

    private record CacheEntry<T>(long version, CachedAnswer<T> answer, long bytes) {}

    /** Returns the cached answer if it is valid at {@code now}. */
    synchronized Optional<CachedAnswer<T>> get(CacheKey key, Instant now) {
        return Optional.ofNullable(entries.get(QueryKey.of(key)))
                .filter(cached -> cached.version() == key.version())
                .map(CacheEntry::answer)
                .filter(answer -> answer.isValidAt(now));
    }

    /** Returns the previous answer to the same query, even if it is outdated. */
    synchronized Optional<T> lastValue(CacheKey key) {
        return Optional.ofNullable(entries.get(QueryKey.of(key)))
                .map(cached -> cached.answer().value());
    }

    /** Stores an answer, unless it is too large or a newer version is already cached. */
    synchronized void put(CacheKey key, CachedAnswer<T> answer, long answerBytes) {
        QueryKey queryKey = QueryKey.of(key);
        CacheEntry<T> before = entries.get(queryKey);
        if (answerBytes > bytesMax / CAPACITY_IN_ANSWERS_MIN || (before != null && before.version() > key.version())) {
            return;
        }
        remove(queryKey);
        entries.put(queryKey, new CacheEntry<>(key.version(), answer, answerBytes));
        usedBytes += answerBytes;
        Iterator<CacheEntry<T>> oldest = entries.values().iterator();
        while (usedBytes > bytesMax) {
            usedBytes -= oldest.next().bytes();
            oldest.remove();
        }
    }

    /** Evicts a scope's answers whose version is lower than {@code before}. */
    synchronized void evictOlderThan(String scope, long before) {
        entries.entrySet().removeIf(entry -> {
            boolean isObsolete =
                    entry.getKey().scope().equals(scope) && entry.getValue().version() < before;
            usedBytes -= isObsolete ? entry.getValue().bytes() : 0;
            return isObsolete;
        });
    }

    /** Returns the approximate heap size of all answers. */
    synchronized long usedBytes() {
        return usedBytes;
    }

    synchronized int size() {
        return entries.size();
    }

    private void remove(QueryKey queryKey) {
        Optional.ofNullable(entries.remove(queryKey)).ifPresent(cached -> usedBytes -= cached.bytes());
    }
}
