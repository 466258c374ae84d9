package dlsms.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class LazyValueTest {

    private static final int ASKING = 2;

    private final AtomicInteger made = new AtomicInteger();

    @Test
    void valueIsComputedOnFirstUse() {
        var once = new LazyValue<>(made::incrementAndGet);

        assertThat(made).hasValue(0);
        assertThat(once.get()).isEqualTo(1);
    }

    @Test
    void concurrentCallersGetTheSameValue() throws Exception {
        var asked = new CountDownLatch(ASKING);
        var once = new LazyValue<>(() -> {
            await(asked);
            return made.incrementAndGet();
        });
        try (var threads = Executors.newFixedThreadPool(ASKING)) {
            Future<Integer> first = threads.submit(() -> ask(asked, once));
            Future<Integer> second = threads.submit(() -> ask(asked, once));

            assertThat(first.get()).isEqualTo(1);
            assertThat(second.get()).isEqualTo(1);
        }
    }

    private static int ask(CountDownLatch asked, LazyValue<Integer> once) {
        asked.countDown();
        return once.get();
    }

    private static void await(CountDownLatch asked) {
        try {
            asked.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
