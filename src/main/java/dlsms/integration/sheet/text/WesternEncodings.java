package dlsms.integration.sheet.text;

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
    private static final String SYMBOLS_NEVER_AFTER_LETTER = "§‰‚„†‡ˆ¸";

    private static final String COMMON_LETTERS = "äöüßéèêëáàâãåíìîïóòôõøúùûñçæ";

    private static final int ASCII_MAX = 127;

    private WesternEncodings() {}

    /** Returns the most probable encoding, or Windows-1252 if the text gives no indication. */
    static Charset detect(byte[] file) {
        boolean isFromMac = hasMacLineEndings(file);
        long windowsScore = score(file, WINDOWS);
        if (windowsScore >= 0 && !isFromMac) {
            return WINDOWS;
        }
        List<Charset> candidates = isFromMac ? List.of(MAC, WINDOWS, DOS) : List.of(WINDOWS, MAC, DOS);
        return candidates.stream()
                .max(Comparator.<Charset>comparingLong(each -> score(file, each))
                        .thenComparing(each -> -candidates.indexOf(each)))
                .orElse(WINDOWS);
    }

    /** Returns whether a line ends with a lone carriage return, which only old Mac programs write. */
    private static boolean hasMacLineEndings(byte[] file) {
        return IntStream.range(0, file.length)
                .anyMatch(index -> file[index] == '\r' && (index + 1 == file.length || file[index + 1] != '\n'));
    }

    private static long score(byte[] file, Charset charset) {
        return new TextFile(file, charset).sumOverChunks(WesternEncodings::score);
    }

    private static int score(String text) {
        return IntStream.range(0, text.length())
                .filter(index -> text.charAt(index) > ASCII_MAX)
                .map(index -> score(text, index))
                .sum();
    }

    /** Scores how plausible a character is at this position: positive if likely, negative if unlikely. */
    private static int score(String text, int index) {
        char character = text.charAt(index);
        char previousChar = index == 0 ? ' ' : text.charAt(index - 1);
        char nextChar = index + 1 == text.length() ? ' ' : text.charAt(index + 1);
        boolean isInWord = Character.isLetter(previousChar) || Character.isLetter(nextChar);
        if (character == CellText.REPLACEMENT_CHARACTER || Character.isISOControl(character)) {
            return -3;
        }
        if (!Character.isLetter(character)) {
            boolean isBetweenLetters = Character.isLetter(previousChar)
                    && Character.isLetter(nextChar)
                    && WORD_PUNCTUATION.indexOf(character) < 0;
            return isBetweenLetters
                            || Character.isLetter(previousChar) && SYMBOLS_NEVER_AFTER_LETTER.indexOf(character) >= 0
                    ? -1
                    : 0;
        }
        if (Character.isUpperCase(character)) {
            return Character.isLowerCase(previousChar)
                            || Character.isLetter(previousChar) && Character.isLowerCase(nextChar)
                    ? -1
                    : 0;
        }
        return isInWord && COMMON_LETTERS.indexOf(character) >= 0 ? 1 : 0;
    }
}
