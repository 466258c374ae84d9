package dlsms.feature.imports.table;

import com.google.protobuf.ByteString;
import dlsms.integration.sheet.Mapping;
import dlsms.integration.sheet.SheetFile;
import dlsms.service.Recipients;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.stream.Stream;

/**
 * The result of an import by staff.
 *
 * @param format a description of how the file was read
 * @param ignoredColumns the titles of unrecognized columns
 * @param changes the first {@link #LISTED_MAX} changes
 * @param problems the first {@link #LISTED_MAX} problems; any problem prevents the whole import
 * @param done false if the file was only validated
 * @param codes the one-time codes that let new users set a password
 * @param columns how each column was interpreted
 */
public record ImportReport(
        String format,
        List<String> ignoredColumns,
        List<Change> changes,
        Counts counts,
        List<Problem> problems,
        boolean done,
        List<AccountCode> codes,
        Columns columns,
        Review review,
        Skipped skipped,
        Displaced displaced) {

    public ImportReport(
            String format,
            List<String> ignoredTitles,
            List<Change> changes,
            Counts counts,
            List<Problem> problems,
            boolean done,
            List<AccountCode> codes,
            Columns columns,
            Review review) {
        this(
                format,
                ignoredTitles,
                changes,
                counts,
                problems,
                done,
                codes,
                columns,
                review,
                Skipped.NONE,
                Displaced.NONE);
    }

    /**
     * The invalid rows that were skipped at the caller's request.
     *
     * @param reasons the problems of the first {@link #LISTED_MAX} skipped rows
     * @param file all skipped rows, as a table that can be corrected and imported again
     */
    public record Skipped(List<Problem> reasons, ByteString file) {

        static final Skipped NONE = new Skipped(List.of(), ByteString.EMPTY);
    }

    /**
     * The numbers of draw entries, waitlist entries, offers and reservations that the import displaces.
     *
     * @param reservations the number of reservations that are shortened or cancelled
     * @param passwords the number of self-registered accounts that lose their password
     */
    public record Displaced(
            int drawEntries,
            int waitlistEntries,
            int offers,
            int reservations,
            int movedReservations,
            int passwords,
            Recipients recipients) {

        static final Displaced NONE = new Displaced(0, 0, 0, 0, 0, 0, Recipients.NONE);
    }

    /**
     * The conflicts and counts that staff should review. They don't prevent the import.
     *
     * @param conflictCount the number of conflicts, including those that are not listed
     * @param nameless the number of new or changed rows that are stored without a person
     * @param missingOutside the number of missing reservations that lie outside the file's period
     */
    public record Review(List<Conflict> conflicts, int conflictCount, int leftOut, int nameless, int missingOutside) {

        static final Review NONE = new Review(List.of(), 0, 0, 0);

        public Review(List<Conflict> conflicts, int count, int leftOut, int nameless) {
            this(conflicts, count, leftOut, nameless, 0);
        }

        public Review withMissingOutside(int missing) {
            return new Review(conflicts, conflictCount, leftOut, nameless, missing);
        }
    }

    /** A row that breaks a rule or can't be imported. */
    public record Conflict(int row, String title, String text, boolean isLeftOut) {}

    /**
     * The columns of a table.
     *
     * @param titles maps each title to the name of the column that it was recognized as, or to an empty string
     * @param known the names of all columns that this kind of table can have
     * @param words the distinct values of each column that has only a few
     * @param proposals maps ignored titles to the columns that they probably are
     */
    public record Columns(
            SequencedMap<String, String> titles,
            List<String> known,
            List<Mapping.Word> words,
            SheetFile.TitleRow titleRow,
            SequencedMap<String, String> proposals) {

        static final Columns NONE = new Columns(
                new LinkedHashMap<>(), List.of(), List.of(), SheetFile.TitleRow.NONE, new LinkedHashMap<>());
    }

    /** The maximum number of changes or problems listed in a report. */
    public static final int LISTED_MAX = 1_000;

    /** The effect that importing has on a record. */
    public enum Kind {
        ADDED,
        CHANGED,
        /** The record exists but is not in the file. */
        MISSING
    }

    /**
     * @param row the spreadsheet's row number; 0 if the record is not in the file
     * @param details a description of the change, such as {@code name: A → B}
     * @param remark the warning at the start of {@code details}, if any
     * @param fields the new or changed values from {@code details} in structured form; empty if {@code details} is not
     *     a list of values
     */
    public record Change(int row, Kind kind, String key, String details, String remark, List<Field> fields) {

        public Change(int row, Kind kind, String key, String description) {
            this(row, kind, key, description, "", List.of());
        }
    }

    /** A new or changed value of a column or a rule. A value that is not set is empty. */
    public record Field(String name, String before, String after) {}

    /** The total counts, including changes and problems that the report does not list. */
    public record Counts(
            int added, int changed, int unchanged, int missing, int problems, int problemRows, int skipped) {

        public Counts(int added, int changed, int unchanged, int missing, int problems) {
            this(added, changed, unchanged, missing, problems, 0, 0);
        }

        private Counts with(int problemCount, int skippedCount) {
            return new Counts(added, changed, unchanged, missing, problemCount, problemRows, skippedCount);
        }
    }

    /**
     * @param row the spreadsheet's row number; 0 for the whole file
     * @param column the column's name; empty for the whole row
     */
    public record Problem(int row, String column, String text) {}

    /** The one-time code of a new account. */
    public record AccountCode(String studentId, String name, String code) {

        @Override
        public String toString() {
            return "Code(" + studentId + ")";
        }
    }

    public static ImportReport ofUnreadableFile(String why) {
        return ofPreview("", List.of(), List.of(), new Counts(0, 0, 0, 0, 1), List.of(new Problem(0, "", why)));
    }

    /** Creates the report of a table that has been checked but not imported. */
    public static ImportReport ofPreview(
            String format, List<String> ignoredTitles, List<Change> changes, Counts counts, List<Problem> problems) {
        return new ImportReport(
                format, ignoredTitles, changes, counts, problems, false, List.of(), Columns.NONE, Review.NONE);
    }

    /** Returns whether the file has no problems and can be imported. */
    public boolean isValid() {
        return counts.problems() == 0;
    }

    ImportReport withoutCodesAndFile() {
        return (done ? asImported(List.of()) : this)
                .with(new Skipped(skipped.reasons(), ByteString.EMPTY), counts.skipped());
    }

    public ImportReport asImported(List<AccountCode> accountCodes) {
        return new ImportReport(
                format,
                ignoredColumns,
                changes,
                counts,
                problems,
                true,
                accountCodes,
                columns,
                review,
                skipped,
                displaced);
    }

    ImportReport with(Columns newValue) {
        return new ImportReport(
                format, ignoredColumns, changes, counts, problems, done, codes, newValue, review, skipped, displaced);
    }

    public ImportReport with(Review newValue) {
        return new ImportReport(
                format, ignoredColumns, changes, counts, problems, done, codes, columns, newValue, skipped, displaced);
    }

    public ImportReport with(Displaced newValue) {
        return new ImportReport(
                format, ignoredColumns, changes, counts, problems, done, codes, columns, review, skipped, newValue);
    }

    ImportReport with(Skipped newValue, int count) {
        Counts all = counts.with(counts.problems(), count);
        return new ImportReport(
                format, ignoredColumns, changes, all, problems, done, codes, columns, review, newValue, displaced);
    }

    ImportReport withProblemRows(int count) {
        var all = new Counts(
                counts.added(),
                counts.changed(),
                counts.unchanged(),
                counts.missing(),
                counts.problems(),
                count,
                counts.skipped());
        return new ImportReport(
                format, ignoredColumns, changes, all, problems, done, codes, columns, review, skipped, displaced);
    }

    ImportReport withFileProblem(String text) {
        List<Problem> all = Stream.concat(Stream.of(new Problem(0, "", text)), problems.stream())
                .limit(LISTED_MAX)
                .toList();
        return ofPreview(format, ignoredColumns, changes, counts.with(counts.problems() + 1, 0), all);
    }

    /** Adds rows that staff should review, and that are not imported. */
    ImportReport withLeftOut(List<Conflict> rows) {
        return with(new Review(
                Stream.concat(review.conflicts().stream(), rows.stream()).toList(),
                review.conflictCount() + rows.size(),
                review.leftOut() + rows.size(),
                review.nameless(),
                review.missingOutside()));
    }
}
