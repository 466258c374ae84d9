package dlsms.core.rules;

import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Outcome;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Level;

/** The rule for raising the cluster's {@link Level}. */
final class LevelRules {

    private LevelRules() {}

    /**
     * Raises the level, which never decreases. Does nothing if an operator put upgrades on hold after the leader's
     * check.
     */
    static Decision raise(RuleContext context, LibraryCommand.RaiseLevel command) {
        Level before = context.state().level();
        boolean isValid = command.level().compareTo(before) > 0
                && context.state().upgradeHold().index() <= command.asOf();
        return isValid
                ? Decision.of(new Outcome.Done(), new LibraryEvent.LevelRaised(before, command.level()))
                : Decision.of(new Outcome.Done());
    }
}
