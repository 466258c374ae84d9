package dlsms.core.rules.settings;

import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.rules.context.Decision;
import dlsms.core.rules.context.RuleContext;
import java.time.Duration;

/** Sets back the state's time after a wrong clock has moved it into the future. */
public final class TimeRules {

    /**
     * How far the time can be set back. Completed reservations are evicted from memory a day after their end. After a
     * larger correction, a new reservation could overlap an evicted one without being detected.
     */
    static final long SET_BACK_HOURS_MAX = 24;

    private TimeRules() {}

    /** Sets the time back. Does nothing if the state's time is no longer in the future. */
    public static Decision setBack(RuleContext context, LibraryCommand.SetTimeBack command) {
        Duration correction = Duration.between(command.now(), context.now());
        if (correction.compareTo(Duration.ofHours(SET_BACK_HOURS_MAX)) > 0) {
            return Decision.of(Refusal.limitReached("timeSetBackHoursMax", SET_BACK_HOURS_MAX));
        }
        return correction.isPositive()
                ? Decision.of(new Outcome.Done(), new LibraryEvent.TimeSetBack(context.now(), command.now()))
                : Decision.of(new Outcome.Done());
    }
}
