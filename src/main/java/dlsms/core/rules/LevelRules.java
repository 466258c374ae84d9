package dlsms.core.rules;

import dlsms.core.seat.Outcome;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.Level;

/** The rule for raising the cluster's {@link Level}. */
final class LevelRules {

    private LevelRules() {}

    /**
     * Raises the level, which never decreases. Does nothing if an operator put upgrades on hold after the leader's
     * check.
     */
    static Decision raise(RuleContext context, SeatCommand.RaiseLevel command) {
        Level before = context.state().level();
        boolean stands = command.level().compareTo(before) > 0
                && context.state().upgradeHold().index() <= command.asOf();
        return stands
                ? Decision.of(new Outcome.Done(), new SeatEvent.LevelRaised(before, command.level()))
                : Decision.of(new Outcome.Done());
    }
}
