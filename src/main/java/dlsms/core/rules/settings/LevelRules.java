package dlsms.core.rules.settings;

import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Outcome;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Level;
import dlsms.core.rules.context.Decision;
import dlsms.core.rules.context.RuleContext;

/** The rule for raising the cluster's {@link Level}. */
public final class LevelRules {

    private LevelRules() {}

    /**
     * Raises the level, which never decreases. Does nothing if an operator put upgrades on hold after the leader
     * decided to propose this command.
     */
    public static Decision raise(RuleContext context, LibraryCommand.RaiseLevel command) {
        Level currentLevel = context.state().level();
        boolean shouldRaise = command.level().compareTo(currentLevel) > 0
                && context.state().upgradeHold().index() <= command.asOf();
        if (!shouldRaise) {
            return Decision.of(new Outcome.Done());
        }
        return Decision.of(new Outcome.Done(), new LibraryEvent.LevelRaised(currentLevel, command.level()))
                .followedBy(HoursUpgrade.events(context.state().calendars(), command.level()));
    }
}
