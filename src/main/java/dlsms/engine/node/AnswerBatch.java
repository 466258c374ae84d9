package dlsms.engine.node;

import dlsms.engine.port.IoThread;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Collects the answers to callers during one turn of the main loop, and hands them to the I/O thread as one list at the
 * end of the turn. Only final answers, which no later turn can change, may be added. Confined to the main loop's
 * thread.
 */
final class AnswerBatch {

    private final IoThread io;
    private List<Runnable> pendingAnswers = new ArrayList<>();

    AnswerBatch(IoThread io) {
        this.io = io;
    }

    <T> void add(CompletableFuture<T> future, T answer) {
        add(() -> future.complete(answer));
    }

    void addFailure(CompletableFuture<?> future, Throwable failure) {
        add(() -> future.completeExceptionally(failure));
    }

    /** Adds a task that runs when the callers are answered. */
    void add(Runnable task) {
        pendingAnswers.add(task);
    }

    /** Passes all collected answers to the I/O thread, in order. */
    void flush() {
        if (pendingAnswers.isEmpty()) {
            return;
        }
        List<Runnable> batch = pendingAnswers;
        pendingAnswers = new ArrayList<>();
        io.execute(() -> batch.forEach(Runnable::run));
    }
}
