package dlsms.engine.node;

import static org.awaitility.Awaitility.await;

import dlsms.engine.raft.Input;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Drains an inbox on a separate thread, which sleeps like the main loop until there is input. */
final class InboxDrainer {

    private static final int INPUTS_MAX = 10;

    private InboxDrainer() {}

    /** Starts draining the inbox, and returns once the thread is asleep or finished. */
    static CompletableFuture<List<Input>> of(Inbox inbox) {
        var drained = new CompletableFuture<List<Input>>();
        Thread loop = Thread.ofPlatform().daemon().start(() -> {
            try {
                drained.complete(inbox.drain(INPUTS_MAX));
            } catch (InterruptedException e) {
                drained.completeExceptionally(e);
            }
        });
        await().until(() -> drained.isDone() || loop.getState() == Thread.State.TIMED_WAITING);
        return drained;
    }
}
