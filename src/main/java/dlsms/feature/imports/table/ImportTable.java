package dlsms.feature.imports.table;

import dlsms.integration.sheet.SheetFile;
import java.util.Optional;
import java.util.function.Predicate;

/** A kind of table that staff import. It says what its rows mean, and {@link TableImport} does the rest. */
public interface ImportTable {

    TableSource source();

    /** Compares the rows that look like headings or totals with the library's records. */
    default RemarkRows checkRemarks(ImportJob job, SheetFile.Table file, Predicate<SheetFile.Line> isRemark) {
        return RemarkRows.warnOfKnownNames(job, file, isRemark);
    }

    /** Returns a sentence that describes the expected layout, for a file whose titles don't fit. */
    default Optional<String> adviceOnTitles() {
        return Optional.empty();
    }

    /** Returns an error message if the file as a whole cannot be imported. */
    default Optional<String> checkTable(SheetFile.Table file) {
        return Optional.empty();
    }

    /** Checks the rows against the current state, and changes nothing. Is called again after rows have been skipped. */
    ImportPlan plan(ImportJob job, SheetFile.Table file, ImportOptions options);
}
