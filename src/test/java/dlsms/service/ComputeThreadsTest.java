package dlsms.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ComputeThreadsTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final ComputeThreads withLongTurns = new ComputeThreads(1, Duration.ofHours(1), 4);

    @Test
    void tasksTakeTurnsAlthoughThreadsAreIdle() {
        var running = new AtomicInteger();
        List<CompletableFuture<Integer>> counts = Stream.generate(() -> CompletableFuture.supplyAsync(
                        () -> {
                            running.incrementAndGet();
                            Blocking.sleep(5);
                            return running.getAndDecrement();
                        },
                        withLongTurns))
                .limit(8)
                .toList();

        assertThat(counts)
                .allSatisfy(count -> assertThat(count).succeedsWithin(TIMEOUT).isEqualTo(1));
    }

    @Test
    void taskThatOutlastsItsTurnDoesNotHoldUpOthers() {
        var threads = new ComputeThreads(1, Duration.ofMillis(1), 2);
        var began = new CompletableFuture<Void>();
        var other = new CompletableFuture<Void>();
        threads.execute(() -> {
            began.complete(null);
            other.join();
        });
        began.join();

        threads.execute(() -> other.complete(null));

        assertThat(other).succeedsWithin(TIMEOUT);
    }

    @Test
    void nextStepOfATaskRunsInItsTurn() {
        var isDone = CompletableFuture.supplyAsync(
                () -> CompletableFuture.runAsync(() -> {}, withLongTurns::executeNextStep)
                        .isDone(),
                withLongTurns);

        assertThat(isDone).succeedsWithin(TIMEOUT).isEqualTo(true);
    }
}
