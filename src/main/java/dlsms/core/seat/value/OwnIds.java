package dlsms.core.seat.value;

import java.util.regex.Pattern;

/** Recognizes the IDs of accounts that belong to programs or screens rather than people. */
public final class OwnIds {

    /** The prefix of a program's name, which takes the place of a student ID. */
    public static final String PROGRAM = "api:";

    private static final String PROGRAM_KEY = TypedText.key(PROGRAM);

    /** The format of the ID that a screen generates for itself. */
    private static final Pattern SCREEN = Pattern.compile("SCREEN-[0-9A-Z]{10,}");

    private OwnIds() {}

    public static boolean isProgram(String studentId) {
        return TypedText.key(studentId).startsWith(PROGRAM_KEY);
    }

    public static boolean isScreen(String studentId) {
        return SCREEN.matcher(TypedText.key(studentId)).matches();
    }
}
