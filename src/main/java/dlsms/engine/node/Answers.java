package dlsms.engine.node;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Collects a turn's answers to callers and hands them to the I/O thread as one list at the end of the turn. It may
 * contain only answers that no later turn can change. Only for the loop's thread.
 */
final class Answers {

    private final IoThread io;
    private List<Runnable> made = new ArrayList<>();

    Answers(IoThread io) {
        this.io = io;
    }

    <T> void add(CompletableFuture<T> caller, T answer) {
        add(() -> caller.complete(answer));
    }

    void addFailure(CompletableFuture<?> caller, Throwable failure) {
        add(() -> caller.completeExceptionally(failure));
    }

    /** Adds a task that runs when the callers are answered. */
    void add(Runnable task) {
        made.add(task);
    }

    /** Hands over all answers, in order. */
    void leave() {
        if (made.isEmpty()) {
            return;
        }
        List<Runnable> leaving = made;
        made = new ArrayList<>();
        io.execute(() -> leaving.forEach(Runnable::run));
    }
}
