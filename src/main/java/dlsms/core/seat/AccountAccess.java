package dlsms.core.seat;

import dlsms.core.seat.value.Assignment;
import dlsms.core.seat.value.Micros;
import dlsms.core.seat.value.StableHash;
import java.time.Instant;
import java.util.Optional;

/**
 * The access that an account gives beyond its {@code Role}.
 *
 * @param rightsBlocked true if a block also withholds the account's rights. Blocks from below level 3 don't
 * @param calendarRenewals increases whenever the address of the user's calendar is renewed; needs level 3
 * @param idChanges how often the student ID was replaced since level 3; see {@link Guest#revision}
 * @param emailChanges how often an email address was replaced or removed since level 3
 * @param endedSessions empty below level 3
 * @param terms empty if the user has never accepted terms of use, and below level 3
 * @param emailUntrusted whether the user set their address without their password, so that it can't reset the password
 */
public record AccountAccess(
        Assignment assignment,
        boolean rightsBlocked,
        int calendarRenewals,
        int idChanges,
        int emailChanges,
        EndedSessions endedSessions,
        Optional<TermsOfUse.Acceptance> terms,
        boolean emailUntrusted) {

    public static final AccountAccess NONE =
            new AccountAccess(Assignment.NONE, false, 0, 0, 0, EndedSessions.NONE, Optional.empty(), false);

    private static final Instant RENEWALS_EPOCH = Instant.parse("2025-01-01T00:00:00Z");

    public AccountAccess with(Assignment next) {
        return new AccountAccess(
                next, rightsBlocked, calendarRenewals, idChanges, emailChanges, endedSessions, terms, emailUntrusted);
    }

    public AccountAccess withRightsBlocked(boolean next) {
        return new AccountAccess(
                assignment, next, calendarRenewals, idChanges, emailChanges, endedSessions, terms, emailUntrusted);
    }

    /** Uses the time instead of a count, so that a restored cluster doesn't repeat a value that it has lost. */
    public AccountAccess withRenewedCalendar(Instant now) {
        int seconds = Math.clamp(now.getEpochSecond() - RENEWALS_EPOCH.getEpochSecond(), 0, Integer.MAX_VALUE);
        return withCalendarRenewals(Math.max(calendarRenewals + 1, seconds));
    }

    public AccountAccess withCalendarRenewals(int next) {
        return new AccountAccess(
                assignment, rightsBlocked, next, idChanges, emailChanges, endedSessions, terms, emailUntrusted);
    }

    public AccountAccess withChangesCounted(boolean ofId, boolean ofEmail) {
        return new AccountAccess(
                assignment,
                rightsBlocked,
                calendarRenewals,
                idChanges + (ofId ? 1 : 0),
                emailChanges + (ofEmail ? 1 : 0),
                endedSessions,
                terms,
                emailUntrusted);
    }

    public AccountAccess withEndedSession(Instant signIn, Instant now) {
        return new AccountAccess(
                assignment,
                rightsBlocked,
                calendarRenewals,
                idChanges,
                emailChanges,
                endedSessions.with(signIn, now),
                terms,
                emailUntrusted);
    }

    public AccountAccess with(TermsOfUse.Acceptance next) {
        return new AccountAccess(
                assignment,
                rightsBlocked,
                calendarRenewals,
                idChanges,
                emailChanges,
                endedSessions,
                Optional.of(next),
                emailUntrusted);
    }

    public AccountAccess withEmailUntrusted(boolean next) {
        return new AccountAccess(
                assignment, rightsBlocked, calendarRenewals, idChanges, emailChanges, endedSessions, terms, next);
    }

    /** Hashes only the fields that are set, because older releases must compute the same hash. */
    public void hashInto(StableHash hash) {
        assignment.branches().forEach(hash::add);
        if (assignment.needsStaffRoles()) {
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
        endedSessions.signIns().forEach(signIn -> hash.add("ended session").add(Micros.of(signIn)));
        terms.ifPresent(accepted -> hash.add("terms").add(accepted.version()).add(Micros.of(accepted.time())));
        if (emailUntrusted) {
            hash.add("email untrusted");
        }
    }
}
