package dlsms.service.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import org.junit.jupiter.api.Test;

class IdentityCacheTest {

    @Test
    void onlyAValueThatWasAskedForAgainOutlivesItsCallers() {
        var cache = new IdentityCache<Object, Object>(2, _ -> new Object());
        var single = new Object();
        var repeated = new Object();
        var singleValue = new WeakReference<>(cache.get(single));
        var repeatedValue = new WeakReference<>(getTwice(cache, repeated));

        System.gc();

        assertThat(singleValue.get()).isNull();
        assertThat(cache.get(repeated)).isSameAs(repeatedValue.get());
        Reference.reachabilityFence(single);
    }

    private static Object getTwice(IdentityCache<Object, Object> cache, Object key) {
        Object first = cache.get(key);
        assertThat(cache.get(key)).isSameAs(first);
        return first;
    }
}
