package dlsms.core.rules;

import dlsms.core.seat.Outcome;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.Level;

/** The cluster's {@link Level}. */
final class LevelRules {

    private LevelRules() {}

    /** Never down. Nothing happens where an operator's word came between the leader's look and this entry. */
    static Decision raise(RuleContext context, SeatCommand.RaiseLevel command) {
        Level before = context.state().level();
        boolean stands = command.level().compareTo(before) > 0
                && context.state().upgradeHold().index() <= command.asOf();
        return stands
                ? Decision.of(new Outcome.Done(), new SeatEvent.LevelRaised(before, command.level()))
                : Decision.of(new Outcome.Done());
    }
}
