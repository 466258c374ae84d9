package dlsms.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Measures how much a large allocation delays reservations, for docs/contributing/benchmarks.md. Not part of {@code
 * bin/check}; run it with {@code bin/test DrawBenchmark}.
 */
class DrawBenchmark {

    private static final int PER_SECOND = 200;
    private static final Duration WINDOW = Duration.ofSeconds(5);

    private final SlotPool pool =
            new SlotPool(IntStream.rangeClosed(1, 50).boxed().toList());

    @Test
    void measure() {
        try (var large = new LargeDraw(Duration.ofSeconds(80))) {
            RealNode leader = large.cluster.awaitLeader();
            NodeClient client = large.cluster.operator(leader);
            List<NodeClient> desks = List.of(large.staffClient(1, leader), large.staffClient(2, leader));
            reserve(
                    client,
                    Duration.between(Instant.now(), large.applyUntil)
                            .minus(WINDOW.multipliedBy(3))
                            .minusSeconds(1));
            System.out.println("| five seconds with | median | 99 % | longest |");
            IntStream.range(0, 3).forEach(any -> print("nothing else", reserve(client, WINDOW)));
            print("the freeze", reserve(client, WINDOW));
            LargeDraw.enterNumber(desks.getFirst());
            print("the first number", reserve(client, WINDOW));
            var drawn = CompletableFuture.supplyAsync(
                    () -> {
                        long begin = System.nanoTime();
                        assertThat(LargeDraw.enterNumber(desks.getLast())).isTrue();
                        return Duration.ofNanos(System.nanoTime() - begin);
                    },
                    CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS));
            print("the draw", reserve(client, WINDOW));
            print("nothing else", reserve(client, WINDOW));
            System.out.println(
                    "The second number was answered after " + drawn.join().toMillis() + " ms.");
            assertThat(large.cluster.awaitLeader()).isSameAs(leader);
            assertThat(large.draw(leader).getAllocation().getOfferedCount()).isEqualTo(LargeDraw.LOCKERS);
        }
    }

    /**
     * Sends requests at a fixed rate. Returns the sorted latencies in milliseconds, measured from the scheduled starts.
     */
    private double[] reserve(NodeClient client, Duration time) {
        List<CompletableFuture<Double>> answers = new ArrayList<>();
        long begin = System.nanoTime();
        for (long sent = 0; sent < time.toMillis() * PER_SECOND / 1_000; sent++) {
            long planned = begin + sent * 1_000_000_000L / PER_SECOND;
            while (System.nanoTime() < planned) {
                LockSupport.parkNanos(planned - System.nanoTime());
            }
            var request = pool.next()
                    .reservation()
                    .setUserId(1 + (int) (sent % LargeDraw.APPLICANTS))
                    .build();
            answers.add(client.reserveAsync(request).thenApply(made -> (System.nanoTime() - planned) / 1e6));
        }
        return answers.stream().mapToDouble(CompletableFuture::join).sorted().toArray();
    }

    private static void print(String window, double[] millis) {
        System.out.printf(
                Locale.ROOT,
                "| %s | %.1f ms | %.0f ms | %.0f ms |%n",
                window,
                millis[millis.length / 2],
                millis[millis.length * 99 / 100],
                millis[millis.length - 1]);
    }
}
