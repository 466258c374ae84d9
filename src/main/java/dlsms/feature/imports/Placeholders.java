package dlsms.feature.imports;

import java.util.regex.Pattern;

/**
 * Recognizes what databases and people write for a missing value. Columns with free text have fewer placeholders,
 * because such words may be real values there.
 */
final class Placeholders {

    private static final String DATABASE_NULL = "NULL|\\\\N";

    private static final Pattern FOR_NAME = Pattern.compile("(?:" + DATABASE_NULL + "){1,3}");
    private static final Pattern FOR_LABEL =
            Pattern.compile(DATABASE_NULL + "|[-–—]+|nan|n/a", Pattern.CASE_INSENSITIVE);
    private static final Pattern FOR_VALUE =
            Pattern.compile(FOR_LABEL.pattern() + "|[-–—/?.]*|none|na|keine|无", Pattern.CASE_INSENSITIVE);

    private Placeholders() {}

    /** Checks the joined cells of a person's name. Null and Nan are names. */
    static boolean isNoName(String cells) {
        return FOR_NAME.matcher(cells).matches();
    }

    /** Checks a group or a card. "None" and "NA" can be names of groups. */
    static boolean isNoLabel(String cell) {
        return FOR_LABEL.matcher(cell).matches();
    }

    /** Checks any other cell, such as an address, a time or an ID. An empty cell also has no value. */
    static boolean isNoValue(String cell) {
        return FOR_VALUE.matcher(cell).matches();
    }
}
