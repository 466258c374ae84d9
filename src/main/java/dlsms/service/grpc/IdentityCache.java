package dlsms.service.grpc;

import java.lang.ref.WeakReference;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Function;

/**
 * Caches values computed from the latest keys, so that a value that many callers need at once is computed once. Keys
 * are compared by identity. Thread-safe.
 */
public final class IdentityCache<K, V> {

    private final int max;
    private final Function<K, V> make;
    private final Deque<Made> latest = new ArrayDeque<>();

    /** @param max the number of cached values @param make computes the value of a key */
    public IdentityCache(int max, Function<K, V> make) {
        this.max = max;
        this.make = make;
    }

    private final class Made {

        private final WeakReference<K> of;
        private Optional<V> value = Optional.empty();

        Made(K of) {
            this.of = new WeakReference<>(of);
        }

        boolean isOf(K other) {
            return of.refersTo(other);
        }

        // Other threads that need the same value wait here.
        synchronized V value(K key) {
            V known = value.orElseGet(() -> make.apply(key));
            value = Optional.of(known);
            return known;
        }
    }

    /** Returns the value of a key. Waits if another thread is computing it. */
    public V of(K key) {
        return made(key).value(key);
    }

    private synchronized Made made(K key) {
        for (Made each : latest) {
            if (each.isOf(key)) {
                return each;
            }
        }
        latest.removeIf(each -> each.isOf(null));
        if (latest.size() == max) {
            latest.removeLast();
        }
        var made = new Made(key);
        latest.addFirst(made);
        return made;
    }
}
