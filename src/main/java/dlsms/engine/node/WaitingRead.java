package dlsms.engine.node;

import dlsms.engine.raft.Input;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** A caller's pending read. */
final class WaitingRead<R> implements CallerRequest {

    final long number;
    final ReadLevel level;
    final Deadline deadline;
    private final Supplier<R> query;
    private final Reads reads;
    final CompletableFuture<ReadResult<R>> answer = new CompletableFuture<>();
    final long sinceNanos;
    /** Whether this read's latency counts for {@link Admission}; false if it had to wait for a leader or an index. */
    volatile boolean prompt = true;

    WaitingRead(long number, ReadLevel level, Supplier<R> query, Deadline deadline, Reads reads) {
        this.number = number;
        this.level = level;
        this.query = query;
        this.deadline = deadline;
        this.reads = reads;
        this.sinceNanos = reads.nowNanos();
    }

    @Override
    public Optional<Input> taken(Clock clock) {
        if (deadline.over(clock)) {
            reads.giveUp(this, "nobody waits for it any more");
        }
        return answer.isDone() ? Optional.empty() : reads.taken(this);
    }

    /** Runs the query. An exception is passed to the caller and doesn't stop the node. */
    void run(long appliedIndex, Answers answers) {
        if (answer.isDone()) {
            return;
        }
        try {
            answers.add(answer, new ReadResult.Value<>(query.get(), appliedIndex));
        } catch (RuntimeException e) {
            answers.addFailure(answer, e);
        }
    }

    void giveUp(String why) {
        answer.complete(new ReadResult.NotConfirmed<>(why));
    }
}
