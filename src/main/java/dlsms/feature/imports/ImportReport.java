package dlsms.feature.imports;

import dlsms.integration.sheet.SheetFile;
import dlsms.integration.sheet.SheetReader;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/**
 * The result of an import by staff.
 *
 * @param format how the file was read
 * @param ignored titles of columns that nobody knows
 * @param changes the first {@link #SHOWN_MAX}
 * @param problems the first {@link #SHOWN_MAX}; where there is one, nothing is done
 * @param done false: it was only looked at
 * @param codes of new accounts, with which their users set a password
 * @param columns what each was taken for
 */
public record ImportReport(
        String format,
        List<String> ignored,
        List<Change> changes,
        Counts counts,
        List<Problem> problems,
        boolean done,
        List<Code> codes,
        Columns columns) {

    /**
     * The columns of a table.
     *
     * @param titles with the name of the column that each was taken for, or an empty text
     * @param known names of all columns that such a table can have
     */
    public record Columns(SequencedMap<String, String> titles, List<String> known) {

        static final Columns NONE = new Columns(new LinkedHashMap<>(), List.of());

        static Columns of(SheetFile file, SheetReader reader) {
            return new Columns(
                    switch (file) {
                        case SheetFile.Table table -> table.titles();
                        case SheetFile.Unreadable unreadable -> {
                            var titles = new LinkedHashMap<String, String>();
                            unreadable.titles().forEach(title -> titles.put(title, ""));
                            yield titles;
                        }
                    },
                    reader.names());
        }
    }

    /** Nobody reads more. */
    static final int SHOWN_MAX = 1_000;

    /** What would come of a row. */
    public enum Kind {
        ADDED,
        CHANGED,
        /** It is there, and the file lacks it. It stays as it is. */
        MISSING
    }

    /** @param row as a spreadsheet counts it; 0: the file lacks it @param what in words, such as {@code name: A → B} */
    public record Change(int row, Kind kind, String key, String what) {}

    /** How many, shown or not. */
    public record Counts(int added, int changed, int unchanged, int missing, int problems) {}

    /** @param row as a spreadsheet counts it; 0: the file as a whole @param column empty: the row as a whole */
    public record Problem(int row, String column, String text) {}

    /** For one new account. */
    public record Code(String studentId, String name, String code) {

        @Override
        public String toString() {
            return "Code(" + studentId + ")";
        }
    }

    static ImportReport unreadable(String why) {
        return new ImportReport(
                "",
                List.of(),
                List.of(),
                new Counts(0, 0, 0, 0, 1),
                List.of(new Problem(0, "", why)),
                false,
                List.of(),
                Columns.NONE);
    }

    ImportReport done(List<Code> made) {
        return new ImportReport(format, ignored, changes, counts, problems, true, made, columns);
    }

    ImportReport with(Columns found) {
        return new ImportReport(format, ignored, changes, counts, problems, done, codes, found);
    }
}
