package dlsms.service;

import dlsms.core.model.Refusal;
import dlsms.core.model.StateRecord;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.rules.settings.Preconditions;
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
    public static <C extends LibraryCommand & LibraryCommand.SettingsChange, R extends StateRecord> R apply(
            Gateway gateway, Call call, Class<R> type, Function<LibraryState, C> complete) {
        for (int attempt = 1; ; attempt++) {
            Completed completed = gateway.read(call, state -> {
                C command = complete.apply(state);
                return new Completed(command, Preconditions.currentRevision(state, command));
            });
            if (call.hasSeenSettings()) {
                return gateway.change(call, completed.command(), type);
            }
            // A request id keeps its first outcome, so each attempt needs its own.
            Call step = attempt == 1 ? call : call.forStep("attempt " + attempt).withInputHash(call.inputHash());
            try {
                return gateway.change(step.withExpectedRevision(completed.revision()), completed.command(), type);
            } catch (FailureException e) {
                if (!e.is(Refusal.SETTINGS_CHANGED) || attempt == ATTEMPTS_MAX) {
                    throw e;
                }
            }
        }
    }
}
