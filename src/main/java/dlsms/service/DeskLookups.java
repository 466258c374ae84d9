package dlsms.service;

import dlsms.core.seat.Actor;
import dlsms.core.seat.value.Permission;
import dlsms.core.seat.value.UserId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the users that desk staff look up, so that enumeration of IDs can be detected. */
public final class DeskLookups {

    /** Stands for an ID or card that no account has. */
    public static final UserId NOBODY = new UserId(0);

    private static final Logger LOG = LoggerFactory.getLogger(DeskLookups.class);

    private DeskLookups() {}

    /** Logs a lookup by desk staff. Students get no names, and managers may list everybody anyway. */
    public static UserId logged(Actor caller, UserId named) {
        if (!caller.rights().isNone()
                && !caller.rights().has(Permission.MANAGE)
                && !caller.user().equals(named)) {
            LOG.info("event=person-looked-up user={} by={}", named, caller.user());
        }
        return named;
    }
}
