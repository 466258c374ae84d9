package dlsms.service;

import dlsms.core.model.Actor;
import dlsms.core.model.value.UserId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the users that desk staff look up, so that enumeration of IDs can be detected. */
public final class DeskLookups {

    /** Stands for an ID or card that no account has. */
    public static final UserId UNKNOWN_USER = new UserId(0);

    private static final Logger LOG = LoggerFactory.getLogger(DeskLookups.class);

    private DeskLookups() {}

    /**
     * Logs a lookup by staff who may not list all accounts. Students' lookups aren't logged, because they see no names.
     */
    public static UserId logLookup(Actor caller, UserId target) {
        if (!caller.rights().isNone()
                && !caller.rights().mayListAllAccounts()
                && !caller.user().equals(target)) {
            LOG.info("event=person-looked-up user={} by={}", target, caller.user());
        }
        return target;
    }
}
