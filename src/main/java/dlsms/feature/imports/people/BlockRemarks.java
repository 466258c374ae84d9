package dlsms.feature.imports.people;

import dlsms.core.model.AccountDetails;
import dlsms.core.model.BlockCause;
import dlsms.core.model.User;
import dlsms.core.model.command.LibraryCommand;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Explains the effects of an import on blocks that the cells in its report don't show. */
final class BlockRemarks {

    private BlockRemarks() {}

    /** Returns a warning if the user's row is meant to lift a block that it can't lift. */
    static Optional<String> findKeptBlock(User user, Supplier<LibraryCommand.UserRow> rowOfUser) {
        if (!user.details().isBlocked()) {
            return Optional.empty();
        }
        LibraryCommand.UserRow row = rowOfUser.get();
        if (!user.details().isBlockedByStaff()) {
            List<BlockCause> withoutColumn = user.details().access().importedBlocks().stream()
                    .filter(cause ->
                            cause != BlockCause.BLOCKED && !row.blocks().containsKey(cause))
                    .toList();
            boolean exportSaysNo = row.isExported() && !row.change().blocked().orElse(true);
            return exportSaysNo && !withoutColumn.isEmpty()
                    ? Optional.of("stays blocked because of " + describe(withoutColumn))
                    : Optional.empty();
        }
        boolean wouldLift = !row.blocks().containsValue(true)
                && !row.change().blocked().orElse(row.blocks().isEmpty());
        return wouldLift
                ? Optional.of("stays blocked: only staff can lift a block that they or a release before 2.0 have set")
                : Optional.empty();
    }

    /** Returns a remark if the causes or the dates of a block change, or else an empty string. */
    static String changeRemark(AccountDetails before, AccountDetails after) {
        List<BlockCause> causes = after.access().importedBlocks();
        if (before.isBlocked()
                && !causes.isEmpty()
                && !causes.equals(before.access().importedBlocks())) {
            return "stays blocked, now because of " + describe(causes) + "; ";
        }
        boolean haveNewDates =
                !before.access().importedDates().equals(after.access().importedDates());
        return haveNewDates && before.isBlocked() == after.isBlocked()
                ? "has new dates in valid_until or blocked_until; "
                : "";
    }

    private static String describe(List<BlockCause> causes) {
        return causes.stream().map(BlockCause::label).collect(Collectors.joining(" and "));
    }
}
