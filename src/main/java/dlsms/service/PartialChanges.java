package dlsms.service;

import dlsms.core.model.Refusal;
import dlsms.core.model.StateRecord;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.rules.settings.Preconditions;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Changes settings of which a request may name only a part. The commands replace whole settings, so a use case
 * completes its command from the state. The command is applied only if that state is still current.
 */
public final class PartialChanges {

    private static final int ATTEMPTS_MAX = 10;

    private PartialChanges() {}

    private record Completed(LibraryCommand command, String revision) {}

    /**
     * @param call must have an input hash, because a retry may result in another command
     * @param complete returns a {@link LibraryCommand.SettingsChange}; runs on the main loop's thread
     */
    public static <C extends LibraryCommand & LibraryCommand.SettingsChange, R extends StateRecord>
            CompletableFuture<Result<R>> apply(
                    Gateway gateway, Call call, Class<R> type, Function<LibraryState, Result<C>> complete) {
        Function<LibraryState, Result<Completed>> query = state -> complete.apply(state)
                .map(command -> new Completed(command, Preconditions.currentRevision(state, command)));
        return attempt(gateway, call, type, query, 1);
    }

    private static <R extends StateRecord> CompletableFuture<Result<R>> attempt(
            Gateway gateway, Call call, Class<R> type, Function<LibraryState, Result<Completed>> query, int number) {
        // A request id keeps its first outcome, so each attempt needs its own.
        Call step = number == 1 ? call : call.forStep("attempt " + number).withInputHash(call.inputHash());
        return gateway.read(call, query)
                .thenCompose(read -> read.flatMap(completed -> completed)
                        .then(completed -> gateway.change(
                                call.hasSeenSettings() ? step : step.withExpectedRevision(completed.revision()),
                                completed.command(),
                                type)))
                .thenCompose(result -> isOutdated(result) && !call.hasSeenSettings() && number < ATTEMPTS_MAX
                        ? attempt(gateway, call, type, query, number + 1)
                        : CompletableFuture.completedFuture(result));
    }

    private static boolean isOutdated(Result<?> result) {
        return result instanceof Result.Failed<?> failed
                && failed.failure() instanceof Failure.Rejected(var rejected)
                && rejected.refusal() == Refusal.SETTINGS_CHANGED;
    }
}
