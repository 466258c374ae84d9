package dlsms.core.rules.accounts;

import dlsms.core.model.AccountAccess;
import dlsms.core.model.AccountFlag;
import dlsms.core.model.BlockCause;
import dlsms.core.model.Cause;
import dlsms.core.model.ImportedDates;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.User;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Behaviour;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.context.ChangedUsers;
import dlsms.core.rules.context.RuleContext;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Decides which blocks an imported row sets and lifts. Each column lifts only its own block, because a library may
 * import several lists. A block by staff is left to them. A date that is yet to come is stored, and then has the effect
 * of importing it again.
 */
public final class ImportedBlocks {

    private ImportedBlocks() {}

    /** Returns the row's change of the account, with the resulting block. */
    public static UserChange changeOf(LibraryState state, User user, LibraryCommand.UserRow row) {
        if (!state.has(Behaviour.IMPORTED_BLOCKS)) {
            return row.change();
        }
        return user.details().isBlockedByStaff()
                ? row.change().without(AccountFlag.BLOCKED)
                : row.change().withBlocked(Optional.of(!causesAfter(user, row).isEmpty()));
    }

    /** Applies the row to an account. */
    static User apply(RuleContext context, User before, LibraryCommand.UserRow row) {
        UserChange change = AddedGroups.keepIn(changeOf(context.state(), before, row), before);
        User after = UserRules.applyChange(context, change, before);
        if (!context.has(Behaviour.IMPORTED_BLOCKS)) {
            return after;
        }
        boolean hasEndlessStaffBlock = before.details().isBlockedByStaff()
                && before.details().access().block().until().isEmpty();
        AccountAccess access = after.details()
                .access()
                .with(datesAfter(before, row))
                .withImportedBlocks(toStored(causesAfter(before, row), hasEndlessStaffBlock));
        return after.with(after.details().with(access));
    }

    /** Moves imported dates into the current time zone, and sets and lifts the blocks whose dates have come. */
    public static List<LibraryEvent> applyDueDates(RuleContext context, ChangedUsers changedUsers, int max) {
        List<LibraryEvent> events = new ArrayList<>();
        for (UserId id : context.state().accounts().importedDates().due(context.now(), max)) {
            User before = changedUsers.find(context.state(), id).orElseThrow();
            User converted = inAccountZone(context, before);
            User after = apply(context, converted, rowOfDueDates(context, converted));
            changedUsers.put(after);
            Cause cause = after.equals(converted) ? Cause.ACCOUNT_DATES_CONVERTED : Cause.USER_CHANGED;
            events.add(LibraryEvent.Changed.updated(cause, before, after));
        }
        return events;
    }

    private static User inAccountZone(RuleContext context, User user) {
        AccountAccess access = user.details().access();
        ImportedDates dates =
                access.importedDates().inZone(context.state().calendars().accountZone());
        return user.with(user.details().with(access.with(dates)));
    }

    private static LibraryCommand.UserRow rowOfDueDates(RuleContext context, User user) {
        ImportedDates dates = user.details().access().importedDates();
        SortedMap<BlockCause, Boolean> blocks = new TreeMap<>();
        if (dates.validUntilTime().filter(time -> !time.isAfter(context.now())).isPresent()) {
            blocks.put(BlockCause.VALID_UNTIL, true);
        }
        if (dates.blockedUntilTime()
                .filter(time -> !time.isAfter(context.now()))
                .isPresent()) {
            blocks.put(BlockCause.BLOCKED_UNTIL, false);
        }
        return new LibraryCommand.UserRow(user.studentId(), UserChange.NONE, "", blocks, ImportedDates.NONE, false);
    }

    /** Refuses a stay that would start after the user's imported {@code valid_until}. */
    public static Optional<Outcome.Rejected> checkValidAt(RuleContext context, UserId id, Instant start) {
        return context.state()
                .user(id)
                .filter(user -> !user.isPrivileged())
                .flatMap(user -> user.details().access().importedDates().validUntilTime())
                .filter(end -> !start.isBefore(end))
                .map(_ -> Refusal.ACCOUNT_NOT_VALID_THEN.rejected());
    }

    /** Returns whether imports have said that the person no longer belongs to the university. */
    static boolean hasLeft(User user) {
        Set<BlockCause> causes = importedCauses(user);
        return causes.contains(BlockCause.STATUS) || causes.contains(BlockCause.VALID_UNTIL);
    }

    private static ImportedDates datesAfter(User user, LibraryCommand.UserRow row) {
        ImportedDates before = user.details().access().importedDates();
        ImportedDates imported = user.isPrivileged() ? ImportedDates.NONE : row.dates();
        return new ImportedDates(
                (row.blocks().containsKey(BlockCause.VALID_UNTIL) ? imported : before).validUntil(),
                (row.blocks().containsKey(BlockCause.BLOCKED_UNTIL) ? imported : before).blockedUntil());
    }

    /** Returns the causes after staff have set or lifted a block. Lifting their own leaves those of imports. */
    static List<BlockCause> causesAfterStaffChange(User user, UserChange change) {
        if (change.blocked().isEmpty()) {
            return user.details().access().importedBlocks();
        }
        boolean isBlocked = change.blocked().get();
        if (!isBlocked && !user.details().isBlockedByStaff()) {
            return List.of();
        }
        return toStored(
                importedCauses(user), isBlocked && change.blockOptions().until().isEmpty());
    }

    private static Set<BlockCause> importedCauses(User user) {
        Set<BlockCause> causes = EnumSet.noneOf(BlockCause.class);
        causes.addAll(user.details().access().importedBlocks());
        causes.remove(BlockCause.STAFF);
        return causes;
    }

    private static List<BlockCause> toStored(Set<BlockCause> imported, boolean hasEndlessStaffBlock) {
        return hasEndlessStaffBlock && !imported.isEmpty()
                ? Stream.concat(imported.stream(), Stream.of(BlockCause.STAFF)).toList()
                : List.copyOf(imported);
    }

    private static Set<BlockCause> causesAfter(User user, LibraryCommand.UserRow row) {
        Set<BlockCause> causes = importedCauses(user);
        row.change().blocked().ifPresent(isBlocked -> {
            if (isBlocked) {
                causes.add(BlockCause.BLOCKED);
            } else {
                causes.remove(BlockCause.BLOCKED);
            }
        });
        row.blocks().forEach((cause, applies) -> {
            // A librarian's expired card must not take away her staff rights, and those of her keys.
            if (applies && !(cause.isDate() && user.isPrivileged())) {
                causes.add(cause);
            } else {
                causes.remove(cause);
            }
        });
        return causes;
    }
}
