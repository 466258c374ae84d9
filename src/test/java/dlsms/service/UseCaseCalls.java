package dlsms.service;

import dlsms.core.model.Outcome;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Runs use cases for tests that expect a failure, or that need several at once. */
public final class UseCaseCalls {

    private UseCaseCalls() {}

    /** Returns the failure with which the use case must end. */
    public static Failure failure(Runnable useCase) {
        try {
            useCase.run();
        } catch (FailureException e) {
            return e.failure();
        }
        throw new AssertionError("the use case succeeded");
    }

    /** Returns the refusal with which the rules must end the use case. */
    public static Outcome.Rejected rejection(Runnable useCase) {
        Failure failure = failure(useCase);
        if (failure instanceof Failure.Rejected(Outcome.Rejected why)) {
            return why;
        }
        throw new AssertionError("not refused by a rule: " + failure);
    }

    /** Starts a use case on its own virtual thread. {@link Blocking#await} returns its result. */
    public static <T> CompletableFuture<T> start(Supplier<T> useCase) {
        return CompletableFuture.supplyAsync(useCase, Thread::startVirtualThread);
    }
}
