package dlsms.core.model;

import dlsms.core.model.value.Assignment;
import dlsms.core.model.value.Micros;
import dlsms.core.model.value.StableHash;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The access-control state of an account, other than its {@code Role}.
 *
 * @param rightsBlocked true if the account is blocked and the block also disables its staff rights. A stored block
 *     without this flag leaves the staff rights in force
 * @param importedBlocks why imports have blocked the account. Only staff can lift a block without such a cause
 * @param importedDates when imported blocks begin or end by themselves
 * @param block the reason and end of a block by staff
 * @param addedGroups the groups that staff have added, which imports and sign-ins don't remove
 * @param calendarRenewals a number that increases whenever the user's calendar gets a new URL
 * @param idChanges the number of times that the student ID was replaced; see {@link Guest#revision}
 * @param emailChanges the number of times that the email address was replaced or removed
 * @param endedSessions the sessions that were ended individually
 * @param terms the user's acceptance of the terms of use; empty if there is none
 * @param emailUntrusted whether the user set the email address without entering the password. Such an address can't be
 *     used for a password reset
 */
public record AccountAccess(
        Assignment assignment,
        boolean rightsBlocked,
        List<BlockCause> importedBlocks,
        ImportedDates importedDates,
        Block block,
        Groups addedGroups,
        int calendarRenewals,
        int idChanges,
        int emailChanges,
        EndedSessions endedSessions,
        Optional<TermsOfUse.Acceptance> terms,
        boolean emailUntrusted,
        AccountSecurity security) {

    public static final AccountAccess NONE = new AccountAccess(
            Assignment.NONE,
            false,
            List.of(),
            ImportedDates.NONE,
            Block.NONE,
            Groups.NONE,
            0,
            0,
            0,
            EndedSessions.NONE,
            Optional.empty(),
            false,
            AccountSecurity.NONE);

    private static final Instant RENEWALS_EPOCH = Instant.parse("2025-01-01T00:00:00Z");

    public AccountAccess {
        assignment = Defaults.shared(assignment, Assignment.NONE);
        importedBlocks = List.copyOf(importedBlocks);
        importedDates = Defaults.shared(importedDates, ImportedDates.NONE);
        block = Defaults.shared(block, Block.NONE);
        addedGroups = Defaults.shared(addedGroups, Groups.NONE);
        endedSessions = Defaults.shared(endedSessions, EndedSessions.NONE);
    }

    public AccountAccess with(Assignment value) {
        return copyWith(copy -> copy.assignment = value);
    }

    public AccountAccess withRightsBlocked(boolean value) {
        return copyWith(copy -> copy.rightsBlocked = value);
    }

    public AccountAccess withImportedBlocks(List<BlockCause> value) {
        return copyWith(copy -> copy.importedBlocks = value);
    }

    public AccountAccess with(ImportedDates value) {
        return copyWith(copy -> copy.importedDates = value);
    }

    public AccountAccess with(Block value) {
        return copyWith(copy -> copy.block = value);
    }

    public AccountAccess withAddedGroups(Groups value) {
        return copyWith(copy -> copy.addedGroups = value);
    }

    /**
     * Renews the address of the user's calendar by increasing {@code calendarRenewals}. The new value is derived from
     * the current time. If it were simply incremented, a cluster restored from a backup could reuse a value that was
     * issued after the backup.
     */
    public AccountAccess withRenewedCalendar(Instant now) {
        int seconds = Math.clamp(now.getEpochSecond() - RENEWALS_EPOCH.getEpochSecond(), 0, Integer.MAX_VALUE);
        return withCalendarRenewals(Math.max(calendarRenewals + 1, seconds));
    }

    public AccountAccess withCalendarRenewals(int value) {
        return copyWith(copy -> copy.calendarRenewals = value);
    }

    public AccountAccess withIdentifierChanges(boolean idChanged, boolean emailChanged) {
        return copyWith(copy -> {
            copy.idChanges = idChanges + (idChanged ? 1 : 0);
            copy.emailChanges = emailChanges + (emailChanged ? 1 : 0);
        });
    }

    public AccountAccess withEndedSession(Instant signIn, Instant now) {
        return copyWith(copy -> copy.endedSessions = endedSessions.with(signIn, now));
    }

    public AccountAccess with(TermsOfUse.Acceptance value) {
        return copyWith(copy -> copy.terms = Optional.of(value));
    }

    public AccountAccess withEmailUntrusted(boolean value) {
        return copyWith(copy -> copy.emailUntrusted = value);
    }

    public AccountAccess with(AccountSecurity value) {
        return copyWith(copy -> copy.security = value);
    }

    private AccountAccess copyWith(Consumer<Copy> change) {
        var copy = new Copy();
        change.accept(copy);
        return new AccountAccess(
                copy.assignment,
                copy.rightsBlocked,
                copy.importedBlocks,
                copy.importedDates,
                copy.block,
                copy.addedGroups,
                copy.calendarRenewals,
                copy.idChanges,
                copy.emailChanges,
                copy.endedSessions,
                copy.terms,
                copy.emailUntrusted,
                copy.security);
    }

    /**
     * A mutable copy of this record. It lets the {@code with} methods change some fields without listing all the
     * others.
     */
    private final class Copy {
        Assignment assignment = assignment();
        boolean rightsBlocked = rightsBlocked();
        List<BlockCause> importedBlocks = importedBlocks();
        ImportedDates importedDates = importedDates();
        Block block = block();
        Groups addedGroups = addedGroups();
        int calendarRenewals = calendarRenewals();
        int idChanges = idChanges();
        int emailChanges = emailChanges();
        EndedSessions endedSessions = endedSessions();
        Optional<TermsOfUse.Acceptance> terms = terms();
        boolean emailUntrusted = emailUntrusted();
        AccountSecurity security = security();
    }

    /** Adds this record to the hash. Unset fields are skipped. */
    public void hashInto(StableHash hash) {
        assignment.branches().forEach(hash::add);
        if (assignment.hasExplicitRole()) {
            hash.add(assignment.role().name()).add(assignment.everywhere());
        }
        if (rightsBlocked) {
            hash.add("rights blocked");
        }
        importedBlocks.forEach(cause -> hash.add("imported block").add(cause.name()));
        importedDates.hashInto(hash);
        block.hashInto(hash);
        addedGroups.names().forEach(name -> hash.add("added group").add(name));
        if (calendarRenewals > 0) {
            hash.add("calendar").add(calendarRenewals);
        }
        if (idChanges > 0 || emailChanges > 0) {
            hash.add("identifiers").add(idChanges).add(emailChanges);
        }
        endedSessions.signIns().forEach(signIn -> hash.add("ended session").add(Micros.of(signIn)));
        terms.ifPresent(accepted -> hash.add("terms").add(accepted.version()).add(Micros.of(accepted.time())));
        terms.flatMap(TermsOfUse.Acceptance::translationTag)
                .ifPresent(tag -> hash.add("terms language").add(tag));
        if (emailUntrusted) {
            hash.add("email untrusted");
        }
        security.hashInto(hash);
    }
}
