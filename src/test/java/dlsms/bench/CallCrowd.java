package dlsms.bench;

import dlsms.bench.CallClient.Reply;
import dlsms.bench.CallScript.Step;
import dlsms.http.Endpoint;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

/** Twenty students repeat a call over HTTP without a pause, while other people reserve seats, one at a time. */
final class CallCrowd {

    static final String HEADING = "%-52s %8s %8s %8s %8s %8s"
            .formatted(
                    "a reservation's milliseconds, while 20 students call",
                    "median",
                    "p99",
                    "longest",
                    "calls",
                    "refused");

    private static final int STUDENTS = 20;
    private static final Duration PAUSE = Duration.ofMillis(20);

    private final Supplier<CallRound> rounds;
    private final List<Step> reserveAndCancel;
    private final Duration window;

    CallCrowd(Supplier<CallRound> rounds, List<Step> reserveAndCancel, Duration window) {
        this.rounds = rounds;
        this.reserveAndCancel = reserveAndCancel;
        this.window = window;
    }

    /** Returns a line of the table. */
    String measure(Step step) throws InterruptedException {
        var isOver = new AtomicBoolean();
        var calls = new LongAdder();
        var refused = new LongAdder();
        List<Double> millis;
        try (var students = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int student = 0; student < STUDENTS; student++) {
                students.execute(() -> {
                    while (!isOver.get()) {
                        (rounds.get().call(step, overHttp(step)).isOk() ? calls : refused).increment();
                    }
                });
            }
            try {
                millis = reserve();
            } finally {
                isOver.set(true);
            }
        }
        return "%-52s %8.1f %8.1f %8.1f %8d %8d"
                .formatted(
                        step.name(),
                        millis.get(millis.size() / 2),
                        millis.get(millis.size() * 99 / 100),
                        millis.getLast(),
                        calls.sum() + refused.sum(),
                        refused.sum());
    }

    private List<Double> reserve() throws InterruptedException {
        var millis = new ArrayList<Double>();
        for (Instant end = Instant.now().plus(window); Instant.now().isBefore(end); Thread.sleep(PAUSE)) {
            CallRound round = rounds.get();
            for (Step step : reserveAndCancel) {
                Reply reply = round.call(step, overHttp(step));
                if (!reply.isOk()) {
                    throw new IllegalStateException(
                            step.name() + " failed: " + reply.text().get());
                }
                millis.add(Duration.between(reply.start(), reply.end()).toNanos() / 1e6);
            }
        }
        millis.sort(null);
        return millis;
    }

    private static Endpoint overHttp(Step step) {
        return step.endpoints().getLast();
    }
}
