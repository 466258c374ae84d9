package dlsms.chaos;

import dlsms.process.NodeClient;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * A client that sends random requests to random nodes and records their times and answers. It retries most writes with
 * the same request id until they are answered, and abandons some after one attempt.
 */
final class ChaosClient implements Runnable {
    private static final Duration ATTEMPT_TIMEOUT = Duration.ofMillis(1200);
    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration RETRY_DELAY = Duration.ofMillis(10);

    private final String name;
    private final HistoryRecorder recorder;
    private final Random random;
    private final Settings settings;
    private int requests;
    private int nodeIndex;
    private boolean failed = true;

    /**
     * @param nodes supplies the current nodes
     * @param thinkTimeMax the maximum think time between two calls
     */
    record Settings(Supplier<List<NodeClient>> nodes, BooleanSupplier isOver, Duration thinkTimeMax) {}

    ChaosClient(String name, HistoryRecorder board, Random random, Settings ways) {
        this.name = name;
        this.recorder = board;
        this.random = random;
        this.settings = ways;
    }

    @Override
    public void run() {
        while (!settings.isOver().getAsBoolean()) {
            int seat = 1 + random.nextInt(HistoryRecorder.SEATS);
            next(seat).ifPresent(ask -> call(seat, ask));
            LockSupport.parkNanos(
                    (long) (random.nextDouble() * settings.thinkTimeMax().toNanos()));
        }
    }

    private Optional<SeatOperation> next(int seat) {
        int dice = random.nextInt(100);
        if (dice < 30) {
            return Optional.of(new SeatOperation.Reserve(recorder.randomSpan(random)));
        }
        if (dice < 40) {
            return recorder.randomEndChange(seat, random);
        }
        if (dice < 55) {
            return recorder.randomReservationId(seat, random).map(SeatOperation.Cancel::new);
        }
        if (dice < 63) {
            return recorder.randomReservationId(seat, random).map(SeatOperation.CheckIn::new);
        }
        if (dice < 78) {
            return recorder.randomReservationId(seat, random).map(SeatOperation.Get::new);
        }
        return Optional.of(
                dice < 95
                        ? new SeatOperation.CheckAvailability(recorder.randomSpan(random))
                        : new SeatOperation.ListActive());
    }

    private void call(int seat, SeatOperation ask) {
        requests += 1;
        var question = new RequestSender.SeatCall(seat, ask, name + "-" + requests);
        if (ask.isWrite()) {
            write(question, random.nextInt(10) == 0);
        } else {
            read(question);
        }
    }

    private void write(RequestSender.SeatCall question, boolean once) {
        long start = System.nanoTime();
        boolean open = false;
        while (System.nanoTime() - start < WRITE_TIMEOUT.toNanos()) {
            var answer = tryOnce(question);
            if (answer instanceof Outcome.Answered answered) {
                recordAnswer(question, start, answered);
                checkIdempotence(question, answered.answer());
                return;
            }
            open = open || answer instanceof Outcome.Indeterminate;
            if (once) {
                break;
            }
            LockSupport.parkNanos(RETRY_DELAY.toNanos());
        }
        if (open) {
            recorder.add(new Call(
                    name, question.seat(), start, Call.NEVER, question.operation(), new OperationResult.Unknown(), 0));
        }
    }

    /** Makes one attempt at a read. Unanswered reads are not recorded, because they have no effect. */
    private void read(RequestSender.SeatCall question) {
        long start = System.nanoTime();
        if (tryOnce(question) instanceof Outcome.Answered answered) {
            recordAnswer(question, start, answered);
        }
    }

    private void recordAnswer(RequestSender.SeatCall question, long start, Outcome.Answered answered) {
        var answer = answered.answer();
        recorder.add(new Call(
                name, question.seat(), start, answered.end(), question.operation(), answer.result(), answer.index()));
        if (!answer.stamp().isEmpty()) {
            recorder.recordStamp(ApiConversions.seconds(answer.stamp()));
        }
    }

    /** Sometimes repeats an answered write, and checks that it gets the same answer. */
    private void checkIdempotence(RequestSender.SeatCall question, RequestSender.Answer first) {
        if (random.nextInt(20) == 0
                && tryOnce(question) instanceof Outcome.Answered again
                && !again.answer().result().equals(first.result())) {
            recorder.strange("asked again with its request id, " + question + " was answered "
                    + again.answer().result() + " after " + first.result());
        }
    }

    /** The outcome of one attempt. */
    private sealed interface Outcome {
        record Answered(RequestSender.Answer answer, long end) implements Outcome {}

        record NotApplied() implements Outcome {}

        record Indeterminate() implements Outcome {}
    }

    private Outcome tryOnce(RequestSender.SeatCall question) {
        var nodes = settings.nodes().get();
        // Prefer the node that answered last, because calls to dead nodes test little.
        if (failed || random.nextInt(10) == 0) {
            nodeIndex = random.nextInt(nodes.size());
        }
        failed = true;
        var node = nodes.get(nodeIndex).withTimeout(ATTEMPT_TIMEOUT);
        try {
            var answer = RequestSender.send(node, question);
            failed = false;
            return new Outcome.Answered(answer, System.nanoTime());
        } catch (StatusRuntimeException e) {
            long end = System.nanoTime();
            node.reconnect();
            return switch (ApiConversions.classify(e)) {
                // A refusal carries the index of some state, not of its own log entry.
                case ApiConversions.Refusal.Answer(OperationResult told) -> {
                    failed = false;
                    yield new Outcome.Answered(new RequestSender.Answer(told, 0, ""), end);
                }
                case ApiConversions.Refusal.NotApplied() -> new Outcome.NotApplied();
                case ApiConversions.Refusal.Indeterminate() -> new Outcome.Indeterminate();
                case ApiConversions.Refusal.Unexpected() -> {
                    recorder.strange(question + " was answered " + e.getStatus());
                    yield new Outcome.Indeterminate();
                }
            };
        }
    }
}
