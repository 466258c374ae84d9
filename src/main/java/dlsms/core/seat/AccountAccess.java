package dlsms.core.seat;

import dlsms.core.seat.value.Assignment;
import dlsms.core.seat.value.Level;
import dlsms.core.seat.value.StableHash;

/**
 * The access that an account gives beyond its {@code Role}.
 *
 * @param rightsBlocked true if a block also withholds the account's rights. Blocks from below level 3 don't
 * @param calendarRenewals how often the address of the user's calendar was renewed; needs level 3
 * @param idChanges how often the student ID was replaced since level 3; see {@link Guest#revision}
 * @param emailChanges how often an email address was replaced or removed since level 3
 */
public record AccountAccess(
        Assignment assignment, boolean rightsBlocked, int calendarRenewals, int idChanges, int emailChanges) {

    public static final AccountAccess NONE = new AccountAccess(Assignment.NONE, false, 0, 0, 0);

    public AccountAccess with(Assignment next) {
        return new AccountAccess(next, rightsBlocked, calendarRenewals, idChanges, emailChanges);
    }

    public AccountAccess withRightsBlocked(boolean next) {
        return new AccountAccess(assignment, next, calendarRenewals, idChanges, emailChanges);
    }

    public AccountAccess withRenewedCalendar() {
        return new AccountAccess(assignment, rightsBlocked, calendarRenewals + 1, idChanges, emailChanges);
    }

    public AccountAccess withChangesCounted(boolean ofId, boolean ofEmail) {
        return new AccountAccess(
                assignment,
                rightsBlocked,
                calendarRenewals,
                idChanges + (ofId ? 1 : 0),
                emailChanges + (ofEmail ? 1 : 0));
    }

    /** Hashes only the fields that are set, because older releases must compute the same hash. */
    public void hashInto(StableHash hash) {
        assignment.branches().forEach(hash::add);
        if (assignment.since() == Level.THREE) {
            hash.add(assignment.role().name()).add(assignment.everywhere());
        }
        if (rightsBlocked) {
            hash.add("rights blocked");
        }
        if (calendarRenewals > 0) {
            hash.add("calendar").add(calendarRenewals);
        }
        if (idChanges > 0 || emailChanges > 0) {
            hash.add("identifiers").add(idChanges).add(emailChanges);
        }
    }
}
