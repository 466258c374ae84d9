package dlsms.core.seat.value;

import java.util.regex.Pattern;

/** IDs of accounts that belong to no person. */
public final class OwnIds {

    /** Before a program's name, in the place of a student ID. */
    public static final String PROGRAM = "api:";

    private static final String PROGRAM_KEY = TypedText.key(PROGRAM);

    /** A screen in the hall chooses its ID itself. */
    private static final Pattern SCREEN = Pattern.compile("SCREEN-[0-9A-Z]{10,}");

    private OwnIds() {}

    public static boolean isProgram(String studentId) {
        return TypedText.key(studentId).startsWith(PROGRAM_KEY);
    }

    public static boolean isScreen(String studentId) {
        return SCREEN.matcher(TypedText.key(studentId)).matches();
    }
}
