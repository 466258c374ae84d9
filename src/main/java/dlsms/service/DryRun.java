package dlsms.service;

import dlsms.core.model.Actor;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.rules.LibraryRules;
import dlsms.core.rules.context.Decision;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The result of a dry run of a command against the current state.
 *
 * @param refusal the reason for refusing the command, or empty if it would be accepted
 * @param decision what the rules would do; empty if the cluster's level is too low to ask them
 */
public record DryRun(LibraryCommand command, Optional<Failure> refusal, Optional<Decision> decision) {

    /**
     * Tries the commands in order without changing the state, and returns the dry run of the first one that would be
     * accepted. A missing proof of presence doesn't count as a refusal. If all commands would be refused, returns the
     * dry run of the first command.
     */
    public static DryRun firstAccepted(
            LibraryState state, Actor actor, Instant now, List<? extends LibraryCommand> commands) {
        var rules = new LibraryRules(state.policy());
        Optional<DryRun> firstRefusal = Optional.empty();
        for (LibraryCommand command : commands) {
            DryRun dryRun = of(rules, state, actor, now, command);
            if (dryRun.isAcceptedWithPresence()) {
                return dryRun;
            }
            firstRefusal = firstRefusal.or(() -> Optional.of(dryRun));
        }
        return firstRefusal.orElseThrow();
    }

    public static DryRun of(LibraryRules rules, LibraryState state, Actor actor, Instant now, LibraryCommand command) {
        return of(state, command, () -> rules.decide(state, actor, now, command));
    }

    /** Like {@link #of}, but assumes that the user accepts the terms of use when the real request asks for that. */
    public static DryRun assumingTerms(
            LibraryRules rules, LibraryState state, Actor actor, Instant now, LibraryCommand command) {
        return of(state, command, () -> rules.decideAssumingTerms(state, actor, now, command));
    }

    private static DryRun of(LibraryState state, LibraryCommand command, Supplier<Decision> decide) {
        Optional<Failure> levelRefusal = Failure.UpgradeUnderWay.check(state.level(), command.requiredLevel());
        if (levelRefusal.isPresent()) {
            return new DryRun(command, levelRefusal, Optional.empty());
        }
        Decision decision = decide.get();
        Optional<Failure> refusal = decision.outcome() instanceof Outcome.Rejected rejection
                ? Optional.of(new Failure.Rejected(rejection))
                : Optional.empty();
        return new DryRun(command, refusal, Optional.of(decision));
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
