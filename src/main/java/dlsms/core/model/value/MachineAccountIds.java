package dlsms.core.model.value;

import java.util.regex.Pattern;

/** Recognizes the IDs of accounts that belong to programs or screens rather than people. */
public final class MachineAccountIds {

    /** The prefix of a program's name, which takes the place of a student ID. */
    public static final String PROGRAM_PREFIX = "api:";

    private static final String NORMALIZED_PROGRAM_PREFIX = TypedText.comparisonKey(PROGRAM_PREFIX);

    /** The prefix that the staff pages give the account of a display of free seats. */
    public static final String DISPLAY_PREFIX = PROGRAM_PREFIX + "display:";

    private static final String NORMALIZED_DISPLAY_PREFIX = TypedText.comparisonKey(DISPLAY_PREFIX);

    /** The format of the ID that a screen generates for itself. */
    private static final Pattern SCREEN_PATTERN = Pattern.compile("SCREEN-[0-9A-Z]{10,}");

    private MachineAccountIds() {}

    public static boolean isProgram(String studentId) {
        return TypedText.comparisonKey(studentId).startsWith(NORMALIZED_PROGRAM_PREFIX);
    }

    /** Returns whether the account belongs to a public display of free seats, which must not change anything. */
    public static boolean isReadOnly(String studentId) {
        return isScreen(studentId) || TypedText.comparisonKey(studentId).startsWith(NORMALIZED_DISPLAY_PREFIX);
    }

    public static boolean isScreen(String studentId) {
        return SCREEN_PATTERN.matcher(TypedText.comparisonKey(studentId)).matches();
    }
}
