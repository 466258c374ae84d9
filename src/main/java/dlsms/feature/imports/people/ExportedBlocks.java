package dlsms.feature.imports.people;

import static dlsms.feature.imports.table.PeopleColumns.BLOCKED;
import static dlsms.feature.imports.table.PeopleColumns.BLOCK_CAUSES;
import static dlsms.feature.imports.table.PeopleColumns.MESSAGES;
import static dlsms.feature.imports.table.PeopleColumns.STUDENT_ID;

import dlsms.core.model.AccountDetails;
import dlsms.core.model.BlockCause;
import dlsms.core.model.User;
import dlsms.core.model.value.Excerpt;
import dlsms.core.model.value.TypedText;
import dlsms.feature.imports.table.CellReader;
import dlsms.feature.imports.table.MangledNumbers;
import dlsms.integration.sheet.SheetFile;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * An export reports any block as yes under {@code blocked}, whereas an imported yes sets a block without an end. So only
 * the cells that somebody has edited apply to existing accounts.
 */
final class ExportedBlocks {

    private ExportedBlocks() {}

    /** Returns whether there is a column that a library's own list doesn't have. */
    static boolean isExport(Collection<String> columns) {
        return columns.contains(MESSAGES.name()) || columns.contains(BLOCK_CAUSES.name());
    }

    static String formatCauses(AccountDetails details) {
        Set<BlockCause> causes = new TreeSet<>(details.access().importedBlocks());
        if (details.isBlockedByStaff()) {
            causes.add(BlockCause.STAFF);
        }
        return causes.stream().map(BlockCause::label).collect(Collectors.joining(" "));
    }

    /** Empties the unedited cells under {@code blocked}, and names the accounts for which they are out of date. */
    static SheetFile.Table withoutUnedited(SheetFile.Table file, List<User> existing) {
        if (!isExport(file.columns())) {
            return file;
        }
        Map<String, User> usersByKey = existing.stream()
                .collect(Collectors.toMap(
                        user -> TypedText.comparisonKey(user.studentId()), Function.identity(), (first, _) -> first));
        Function<SheetFile.Line, Optional<User>> userOfUnedited = line -> Optional.ofNullable(
                        usersByKey.get(TypedText.comparisonKey(MangledNumbers.repairId(line.cell(STUDENT_ID)))))
                .filter(user -> isUnedited(line, user));
        List<String> outdated = file.lines().stream()
                .flatMap(line ->
                        userOfUnedited
                                .apply(line)
                                .filter(user -> !says(line, user.details().isBlocked()))
                                .stream())
                .map(user -> Excerpt.of(user.studentId()))
                .toList();
        SheetFile.Table edited =
                file.map(line -> userOfUnedited.apply(line).isPresent() ? line.with(BLOCKED, "") : line);
        return outdated.isEmpty()
                ? edited
                : edited.withRemark("blocks that have begun or ended since the export stay as they are: "
                        + SheetFile.formatList(outdated));
    }

    /** Without the causes, a yes counts as unedited if it is still true. */
    private static boolean isUnedited(SheetFile.Line line, User user) {
        return line.cells().containsKey(BLOCK_CAUSES.name())
                ? says(line, !line.cell(BLOCK_CAUSES).isEmpty())
                : says(line, true) && user.details().isBlocked();
    }

    private static boolean says(SheetFile.Line line, boolean isBlocked) {
        return CellReader.parseBoolean(line.cell(BLOCKED)).equals(Optional.of(isBlocked));
    }
}
