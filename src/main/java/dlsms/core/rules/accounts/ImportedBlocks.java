package dlsms.core.rules.accounts;

import dlsms.core.model.AccountFlag;
import dlsms.core.model.BlockCause;
import dlsms.core.model.User;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Behaviour;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides which blocks an imported row sets and lifts. Each column lifts only its own block, because a library may
 * import several lists. A block by staff is left to them.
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

    /** Records why the row leaves the account blocked, also for the time after a block by staff has ended. */
    static User withCauses(LibraryState state, User before, LibraryCommand.UserRow row, User after) {
        // An export says yes for a block with an end too, which must not make it permanent.
        boolean outlastsBlock = before.details().access().block().until().isPresent()
                && !row.change().blocked().orElse(false);
        if (!state.has(Behaviour.IMPORTED_BLOCKS) || before.details().isBlockedByStaff() && !outlastsBlock) {
            return after;
        }
        return after.with(after.details().with(after.details().access().withImportedBlocks(causesAfter(before, row))));
    }

    private static List<BlockCause> causesAfter(User user, LibraryCommand.UserRow row) {
        List<BlockCause> before = user.details().access().importedBlocks();
        Optional<Boolean> isBlocked = row.change().blocked();
        if (isBlocked.isPresent()) {
            // An export says yes for any block, and importing it again must change nothing.
            return !isBlocked.get() ? List.of() : before.isEmpty() ? List.of(BlockCause.BLOCKED) : before;
        }
        Set<BlockCause> causes = EnumSet.noneOf(BlockCause.class);
        causes.addAll(before);
        row.blocks().forEach((cause, applies) -> {
            // A librarian's expired card must not take away her staff rights, and those of her keys.
            if (applies && !(cause.isDate() && user.isPrivileged())) {
                causes.add(cause);
            } else {
                causes.remove(cause);
            }
        });
        return List.copyOf(causes);
    }
}
