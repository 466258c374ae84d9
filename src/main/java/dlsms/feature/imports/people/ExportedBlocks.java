package dlsms.feature.imports.people;

import static dlsms.feature.imports.table.PeopleColumns.BLOCKED;
import static dlsms.feature.imports.table.PeopleColumns.BLOCK_CAUSES;
import static dlsms.feature.imports.table.PeopleColumns.MESSAGES;
import static dlsms.feature.imports.table.PeopleColumns.STUDENT_ID;

import dlsms.core.model.AccountDetails;
import dlsms.core.model.BlockCause;
import dlsms.core.model.User;
import dlsms.core.model.value.TypedText;
import dlsms.feature.imports.table.CellReader;
import dlsms.feature.imports.table.MangledNumbers;
import dlsms.integration.sheet.SheetFile;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An export reports any block as yes under {@code blocked}, whereas an imported yes sets a block without an end. So
 * only the cells that somebody has edited apply to existing accounts.
 */
final class ExportedBlocks {

    private static final String NOT_BLOCKED = "none";

    private static final Set<String> CAUSE_LABELS =
            Stream.of(BlockCause.values()).map(BlockCause::label).collect(Collectors.toUnmodifiableSet());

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
        return causes.isEmpty()
                ? NOT_BLOCKED
                : causes.stream().map(BlockCause::label).collect(Collectors.joining(" "));
    }

    /**
     * Empties the unedited cells under {@code blocked}. Only the rows in which such a cell is out of date keep their
     * causes, for {@link #findWarning}.
     */
    static SheetFile.Table withoutUnedited(SheetFile.Table file, List<User> existing) {
        if (!isExport(file.columns())) {
            return file;
        }
        Map<String, User> usersByKey = existing.stream()
                .collect(Collectors.toMap(
                        user -> TypedText.comparisonKey(user.studentId()), Function.identity(), (first, _) -> first));
        var uneditedRows = new BitSet();
        var outdatedRows = new BitSet();
        for (SheetFile.Line line : file.lines()) {
            User user = usersByKey.get(TypedText.comparisonKey(MangledNumbers.repairId(line.cell(STUDENT_ID))));
            if (user != null && isUnedited(line, user)) {
                uneditedRows.set(line.row());
                outdatedRows.set(line.row(), !says(line, user.details().isBlocked()));
            }
        }
        return file.map(line -> uneditedRows.get(line.row()) ? line.with(BLOCKED, "") : line)
                .map(line -> outdatedRows.get(line.row()) ? line : line.with(BLOCK_CAUSES, ""));
    }

    /** @param line a line of the result of {@link #withoutUnedited} */
    static Optional<String> findWarning(SheetFile.Line line) {
        return line.cell(BLOCK_CAUSES).isEmpty()
                ? Optional.empty()
                : Optional.of("'blocked' is ignored, because it has changed since the export. To apply it, empty '"
                        + BLOCK_CAUSES.name() + "'");
    }

    /** Without the column of causes, a yes counts as unedited if it is still true. */
    private static boolean isUnedited(SheetFile.Line line, User user) {
        if (!line.cells().containsKey(BLOCK_CAUSES.name())) {
            return says(line, true) && user.details().isBlocked();
        }
        String causes = line.cell(BLOCK_CAUSES);
        return causes.equals(NOT_BLOCKED)
                ? says(line, false)
                : says(line, true) && CAUSE_LABELS.containsAll(List.of(causes.split(" ")));
    }

    private static boolean says(SheetFile.Line line, boolean isBlocked) {
        return CellReader.parseBoolean(line.cell(BLOCKED)).equals(Optional.of(isBlocked));
    }
}
