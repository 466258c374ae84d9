package dlsms.feature.imports;

import dlsms.integration.sheet.Mapping;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/**
 * The result of an import by staff.
 *
 * @param format a description of how the file was read
 * @param ignored the titles of unrecognized columns
 * @param changes the first {@link #SHOWN_MAX} changes
 * @param problems the first {@link #SHOWN_MAX} problems; any problem prevents the whole import
 * @param done false if the file was only validated
 * @param codes the one-time codes that let new users set a password
 * @param columns how each column was interpreted
 */
public record ImportReport(
        String format,
        List<String> ignored,
        List<Change> changes,
        Counts counts,
        List<Problem> problems,
        boolean done,
        List<Code> codes,
        Columns columns,
        Review review) {

    /**
     * What staff should review in an import of reservations. None of it prevents the import.
     *
     * @param count the number of conflicts, including those that are not listed
     * @param nameless the number of new or changed rows that are stored without a person
     */
    public record Review(List<Conflict> conflicts, int count, int leftOut, int nameless) {

        static final Review NONE = new Review(List.of(), 0, 0, 0);
    }

    /** A row that breaks a rule or can't be imported. */
    public record Conflict(int row, String title, String text, boolean isLeftOut) {}

    /**
     * The columns of a table.
     *
     * @param titles maps each title to the name of the column that it was recognized as, or to an empty string
     * @param known the names of all columns that this kind of table can have
     * @param words the values of the columns that have few different ones
     */
    public record Columns(SequencedMap<String, String> titles, List<String> known, List<Mapping.Word> words) {

        static final Columns NONE = new Columns(new LinkedHashMap<>(), List.of(), List.of());
    }

    /** The maximum number of changes or problems listed in a report. */
    static final int SHOWN_MAX = 1_000;

    /** The maximum length of a problem's text, which may quote a cell. */
    private static final int TEXT_CHARS_MAX = 500;

    /** The effect that importing has on a record. */
    public enum Kind {
        ADDED,
        CHANGED,
        /** The record exists but is not in the file. */
        MISSING
    }

    /**
     * @param row the spreadsheet's row number; 0 if the record is not in the file
     * @param what a description of the change, such as {@code name: A → B}
     */
    public record Change(int row, Kind kind, String key, String what) {}

    /** The total counts, including changes and problems that the report does not list. */
    public record Counts(int added, int changed, int unchanged, int missing, int problems) {}

    /**
     * @param row the spreadsheet's row number; 0 for the whole file
     * @param column the column's name; empty for the whole row
     */
    public record Problem(int row, String column, String text) {}

    /** The one-time code of a new account. */
    public record Code(String studentId, String name, String code) {

        @Override
        public String toString() {
            return "Code(" + studentId + ")";
        }
    }

    static ImportReport unreadable(String why) {
        return checked("", List.of(), List.of(), new Counts(0, 0, 0, 0, 1), List.of(new Problem(0, "", why)));
    }

    /** Creates the report of a table that has been checked but not imported. */
    static ImportReport checked(
            String format, List<String> ignored, List<Change> changes, Counts counts, List<Problem> problems) {
        return new ImportReport(
                format, ignored, changes, counts, problems, false, List.of(), Columns.NONE, Review.NONE);
    }

    /** Omits the middle of a long text, because the explanation follows the quoted cell. */
    static String shortened(String text) {
        int half = TEXT_CHARS_MAX / 2;
        return text.length() <= TEXT_CHARS_MAX
                ? text
                : text.substring(0, half) + "…" + text.substring(text.length() - half);
    }

    /** Returns whether the file has no problems and can be imported. */
    boolean isValid() {
        return counts.problems() == 0;
    }

    ImportReport withoutCodes() {
        return done ? done(List.of()) : this;
    }

    ImportReport done(List<Code> made) {
        return new ImportReport(format, ignored, changes, counts, problems, true, made, columns, review);
    }

    ImportReport with(Columns found) {
        return new ImportReport(format, ignored, changes, counts, problems, done, codes, found, review);
    }

    ImportReport with(Review found) {
        return new ImportReport(format, ignored, changes, counts, problems, done, codes, columns, found);
    }
}
