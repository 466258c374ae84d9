package dlsms.feature.imports.table;

import java.util.regex.Pattern;

/**
 * Recognizes placeholders for a missing value, such as NULL or n/a. In free-text columns, fewer words count as
 * placeholders, because a word such as "Null" may be a real name.
 */
public final class Placeholders {

    private static final String DATABASE_NULL = "NULL|\\\\N";

    private static final Pattern NAME_PLACEHOLDER = Pattern.compile("(?:" + DATABASE_NULL + "){1,3}");
    private static final Pattern LABEL_PLACEHOLDER =
            Pattern.compile(DATABASE_NULL + "|[-–—]+|nan|n/a", Pattern.CASE_INSENSITIVE);
    private static final Pattern VALUE_PLACEHOLDER =
            Pattern.compile(LABEL_PLACEHOLDER.pattern() + "|[-–—/?.]*|none|na|keine|无", Pattern.CASE_INSENSITIVE);

    private Placeholders() {}

    /** Returns whether the joined name cells are a placeholder. "Null" and "Nan" are treated as real names. */
    public static boolean isMissingName(String cells) {
        return NAME_PLACEHOLDER.matcher(cells).matches();
    }

    /** Returns whether a group or card cell holds a placeholder. "None" and "NA" are treated as real group names. */
    static boolean isMissingLabel(String cell) {
        return LABEL_PLACEHOLDER.matcher(cell).matches();
    }

    /** Returns whether a cell for a value such as an address, a time or an ID is empty or a placeholder. */
    public static boolean isMissingValue(String cell) {
        return VALUE_PLACEHOLDER.matcher(cell).matches();
    }
}
