package dlsms.engine.node;

import dlsms.engine.port.Clock;
import dlsms.engine.port.Deadline;
import dlsms.engine.raft.Input;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** A caller's pending read. */
final class PendingRead<R> implements CallerRequest {

    final long id;
    final ReadLevel level;
    final Deadline deadline;
    private final Supplier<R> query;
    private final PendingReads reads;
    final CompletableFuture<ReadResult<R>> answer = new CompletableFuture<>();
    /** When the read began to wait for an answer. Waiting for a batch doesn't count, because it isn't overload. */
    volatile long queuedAtNanos;
    /**
     * Whether this read's latency counts for {@link AdmissionControl}; false if it had to wait for a leader or an
     * index.
     */
    volatile boolean countsForAdmission = true;

    PendingRead(long id, ReadLevel level, Supplier<R> query, Deadline deadline, PendingReads reads) {
        this.id = id;
        this.level = level;
        this.query = query;
        this.deadline = deadline;
        this.reads = reads;
        this.queuedAtNanos = reads.nowNanos();
    }

    @Override
    public Optional<Input> toInput(Clock clock) {
        if (batch() == Batch.READS) {
            queuedAtNanos = reads.nowNanos();
        }
        if (deadline.isExpiredOrCancelled(clock)) {
            reads.abandon(this, "nobody waits for it any more");
        }
        return answer.isDone() ? Optional.empty() : reads.addToTurn(this);
    }

    @Override
    public Batch batch() {
        return level instanceof ReadLevel.Batched ? Batch.READS : Batch.NONE;
    }

    /** Runs the query. An exception is passed to the caller and doesn't stop the node. */
    void run(long appliedIndex, AnswerBatch answers) {
        if (answer.isDone()) {
            return;
        }
        try {
            answers.add(answer, new ReadResult.Value<>(query.get(), appliedIndex));
        } catch (RuntimeException e) {
            answers.addFailure(answer, e);
        }
    }

    void abandon(String reason) {
        answer.complete(new ReadResult.NotConfirmed<>(reason));
    }
}
