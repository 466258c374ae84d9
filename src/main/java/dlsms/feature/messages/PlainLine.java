package dlsms.feature.messages;

import java.util.regex.Pattern;

/** Makes what people typed fit into one line of a message. */
final class PlainLine {

    private static final int CHARS_MAX = 500;

    /** Line breaks would end a header, and marks of direction would turn the text around them. */
    private static final Pattern BLANKS = Pattern.compile("[\\s\\p{Cc}\\p{Z}]+");

    private static final Pattern MARKS = Pattern.compile("[\\x{200e}\\x{200f}\\x{202a}-\\x{202e}\\x{2066}-\\x{2069}]");

    /** Letters that are written from right to left. */
    private static final Pattern RIGHT_TO_LEFT =
            Pattern.compile("[\\p{IsHebrew}\\p{IsArabic}\\p{IsSyriac}\\p{IsThaana}\\p{IsNko}]");

    private static final char ISOLATE = '\u2068';
    private static final char END_OF_ISOLATE = '\u2069';

    private PlainLine() {}

    /** Returns the text in one line. One in a right-to-left script leaves the order of the words beside it alone. */
    static String of(String typed) {
        String line = BLANKS.matcher(MARKS.matcher(typed).replaceAll(""))
                .replaceAll(" ")
                .strip();
        String fitting = line.length() <= CHARS_MAX ? line : line.substring(0, CHARS_MAX) + "…";
        return RIGHT_TO_LEFT.matcher(fitting).find() ? ISOLATE + fitting + END_OF_ISOLATE : fitting;
    }
}
