package dlsms.service.grpc;

import java.lang.ref.WeakReference;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Function;

/**
 * Caches the values of the most recently used keys, so that a value that many callers need at the same time is computed
 * only once. Keys are compared by identity. Thread-safe.
 *
 * <p>A value is held weakly until it is asked for again. Otherwise every large response that nobody shares would
 * outlive the young generation.
 */
public final class IdentityCache<K, V> {

    private final int capacity;
    private final Function<K, V> loader;
    private final Deque<Entry> entries = new ArrayDeque<>();

    /**
     * @param capacity the maximum number of cached values
     * @param loader computes the value for a key
     */
    public IdentityCache(int capacity, Function<K, V> loader) {
        this.capacity = capacity;
        this.loader = loader;
    }

    private final class Entry {

        private final WeakReference<K> keyReference;
        private Optional<WeakReference<V>> firstValue = Optional.empty();
        private Optional<V> value = Optional.empty();

        Entry(K key) {
            this.keyReference = new WeakReference<>(key);
        }

        boolean hasKey(K other) {
            return keyReference.refersTo(other);
        }

        // Returns the value, computing it on the first call. Concurrent callers block until it is ready.
        synchronized V getOrLoad(K key) {
            if (firstValue.isEmpty()) {
                V loaded = loader.apply(key);
                firstValue = Optional.of(new WeakReference<>(loaded));
                return loaded;
            }
            V cachedValue = value.or(() -> firstValue.map(WeakReference::get)).orElseGet(() -> loader.apply(key));
            value = Optional.of(cachedValue);
            return cachedValue;
        }
    }

    /** Returns the value of a key. Waits if another thread is computing it. */
    public V get(K key) {
        return entryFor(key).getOrLoad(key);
    }

    private synchronized Entry entryFor(K key) {
        for (Entry each : entries) {
            if (each.hasKey(key)) {
                entries.remove(each);
                entries.addFirst(each);
                return each;
            }
        }
        entries.removeIf(each -> each.hasKey(null));
        if (entries.size() == capacity) {
            entries.removeLast();
        }
        var entry = new Entry(key);
        entries.addFirst(entry);
        return entry;
    }
}
