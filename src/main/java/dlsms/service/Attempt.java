package dlsms.service;

import dlsms.core.rules.SeatRules;
import dlsms.core.seat.Actor;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.state.SeatState;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The result of a dry run of a command against the current state.
 *
 * @param refused the reason for refusing the command, or empty if it would be accepted
 */
public record Attempt(SeatCommand command, Optional<Failure> refused) {

    /**
     * Returns the first command that would be accepted, assuming a proof of presence is given. If there is none,
     * returns the first command with its refusal. Doesn't change the state.
     */
    public static Attempt firstPossible(
            Gateway gateway, SeatState state, Actor actor, Instant now, List<? extends SeatCommand> commands) {
        var rules = new SeatRules(gateway.machine().policy());
        Optional<Attempt> first = Optional.empty();
        for (SeatCommand command : commands) {
            Optional<Failure> refused = gateway.tooNew(command.since())
                    .or(() -> rules.decide(state, actor, now, command).outcome() instanceof Outcome.Rejected why
                            ? Optional.of(new Failure.Rejected(why))
                            : Optional.empty());
            var attempt = new Attempt(command, refused);
            if (attempt.lacksAtMostProof()) {
                return attempt;
            }
            first = first.or(() -> Optional.of(attempt));
        }
        return first.orElseThrow();
    }

    /**
     * Returns whether the command would be accepted, assuming a proof of presence is given. The rules check presence
     * last.
     */
    public boolean lacksAtMostProof() {
        return refused.stream()
                .allMatch(failure -> failure instanceof Failure.Rejected(Outcome.Rejected why)
                        && Set.of(Refusal.NETWORK_NEEDED, Refusal.CODE_NEEDED, Refusal.DESK_NEEDED)
                                .contains(why.refusal()));
    }
}
