package dlsms.service;

import dlsms.core.model.Actor;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.rules.LibraryRules;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The result of a dry run of a command against the current state.
 *
 * @param refusal the reason for refusing the command, or empty if it would be accepted
 */
public record DryRun(LibraryCommand command, Optional<Failure> refusal) {

    /**
     * Tries the commands in order without changing the state, and returns the dry run of the first one that would be
     * accepted. A missing proof of presence doesn't count as a refusal. If all commands would be refused, returns the
     * dry run of the first command.
     */
    public static DryRun firstAccepted(
            Gateway gateway, LibraryState state, Actor actor, Instant now, List<? extends LibraryCommand> commands) {
        var rules = new LibraryRules(gateway.machine().policy());
        Optional<DryRun> firstRefusal = Optional.empty();
        for (LibraryCommand command : commands) {
            Optional<Failure> refusal = gateway.checkLevel(command.requiredLevel())
                    .or(() -> rules.decide(state, actor, now, command).outcome() instanceof Outcome.Rejected rejection
                            ? Optional.of(new Failure.Rejected(rejection))
                            : Optional.empty());
            var dryRun = new DryRun(command, refusal);
            if (dryRun.isAcceptedWithPresence()) {
                return dryRun;
            }
            firstRefusal = firstRefusal.or(() -> Optional.of(dryRun));
        }
        return firstRefusal.orElseThrow();
    }

    /**
     * Returns whether the command would be accepted, assuming a proof of presence is given. The rules check presence
     * last, so a command that is refused for lack of presence has passed all other checks.
     */
    public boolean isAcceptedWithPresence() {
        return refusal.stream()
                .allMatch(failure -> failure instanceof Failure.Rejected(Outcome.Rejected rejection)
                        && Set.of(Refusal.NETWORK_NEEDED, Refusal.CODE_NEEDED, Refusal.DESK_NEEDED)
                                .contains(rejection.refusal()));
    }
}
