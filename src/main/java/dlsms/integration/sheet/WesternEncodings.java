package dlsms.integration.sheet;

import java.nio.charset.Charset;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Detects a file's Western encoding: Windows, Excel for Mac, or Excel's "CSV (MS-DOS)". A wrong encoding shows up as
 * symbols or capital letters inside words.
 */
final class WesternEncodings {

    private static final Charset WINDOWS = Charset.forName("windows-1252");
    private static final Charset MAC = Charset.forName("x-MacRoman");
    private static final Charset DOS = Charset.forName("IBM850");

    /** Non-letters that may appear between letters in correctly decoded text. */
    private static final String WORD_PUNCTUATION = "’‘–—·´`­";

    /** Characters that never directly follow a letter. */
    private static final String NEVER_AFTER_LETTER = "§‰‚„†‡ˆ¸";

    private static final String COMMON_LETTERS = "äöüßéèêëáàâãåíìîïóòôõøúùûñçæ";

    private static final int ASCII_MAX = 127;

    private WesternEncodings() {}

    /** Returns the most probable encoding, or Windows-1252 if the text gives no indication. */
    static Charset detect(byte[] file) {
        boolean isFromMac = hasMacLineEndings(file);
        long windows = score(file, WINDOWS);
        if (windows >= 0 && !isFromMac) {
            return WINDOWS;
        }
        List<Charset> likely = isFromMac ? List.of(MAC, WINDOWS, DOS) : List.of(WINDOWS, MAC, DOS);
        return likely.stream()
                .max(Comparator.<Charset>comparingLong(each -> score(file, each))
                        .thenComparing(each -> -likely.indexOf(each)))
                .orElse(WINDOWS);
    }

    /** Returns whether a line ends with a lone carriage return, which only old Mac programs write. */
    private static boolean hasMacLineEndings(byte[] file) {
        return IntStream.range(0, file.length)
                .anyMatch(at -> file[at] == '\r' && (at + 1 == file.length || file[at + 1] != '\n'));
    }

    private static long score(byte[] file, Charset charset) {
        return new TextFile(file, charset).sumOverChunks(WesternEncodings::score);
    }

    private static int score(String text) {
        return IntStream.range(0, text.length())
                .filter(at -> text.charAt(at) > ASCII_MAX)
                .map(at -> score(text, at))
                .sum();
    }

    /** Scores how plausible a character is at this position: positive if likely, negative if unlikely. */
    private static int score(String text, int at) {
        char letter = text.charAt(at);
        char before = at == 0 ? ' ' : text.charAt(at - 1);
        char after = at + 1 == text.length() ? ' ' : text.charAt(at + 1);
        boolean isInWord = Character.isLetter(before) || Character.isLetter(after);
        if (letter == CellText.REPLACEMENT_CHARACTER || Character.isISOControl(letter)) {
            return -3;
        }
        if (!Character.isLetter(letter)) {
            boolean isInside =
                    Character.isLetter(before) && Character.isLetter(after) && WORD_PUNCTUATION.indexOf(letter) < 0;
            return isInside || Character.isLetter(before) && NEVER_AFTER_LETTER.indexOf(letter) >= 0 ? -1 : 0;
        }
        if (Character.isUpperCase(letter)) {
            return Character.isLowerCase(before) || Character.isLetter(before) && Character.isLowerCase(after) ? -1 : 0;
        }
        return isInWord && COMMON_LETTERS.indexOf(letter) >= 0 ? 1 : 0;
    }
}
