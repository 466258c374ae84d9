package dlsms.feature.messages.text;

import java.util.regex.Pattern;

/** Sanitizes user input so that it fits on one line of a message. */
public final class SingleLine {

    private static final int CHARS_MAX = 500;

    /** Matches whitespace and line breaks, which could end a header. */
    private static final Pattern WHITESPACE = Pattern.compile("[\\s\\p{Cc}\\p{Z}]+");

    private static final Pattern BIDI_CONTROLS =
            Pattern.compile("[\\x{200e}\\x{200f}\\x{202a}-\\x{202e}\\x{2066}-\\x{2069}]");

    /** Matches a letter of a right-to-left script. */
    private static final Pattern RIGHT_TO_LEFT =
            Pattern.compile("[\\p{IsHebrew}\\p{IsArabic}\\p{IsSyriac}\\p{IsThaana}\\p{IsNko}]");

    private static final char BIDI_ISOLATE_START = '\u2068';
    private static final char BIDI_ISOLATE_END = '\u2069';

    private SingleLine() {}

    /**
     * Returns the text as one line. Right-to-left text is isolated, so that it does not reorder the words around it.
     */
    public static String of(String input) {
        String line = WHITESPACE
                .matcher(BIDI_CONTROLS.matcher(input).replaceAll(""))
                .replaceAll(" ")
                .strip();
        String truncated = line.length() <= CHARS_MAX ? line : line.substring(0, CHARS_MAX) + "…";
        return RIGHT_TO_LEFT.matcher(truncated).find() ? BIDI_ISOLATE_START + truncated + BIDI_ISOLATE_END : truncated;
    }
}
