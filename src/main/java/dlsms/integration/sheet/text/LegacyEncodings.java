package dlsms.integration.sheet.text;

import java.nio.charset.Charset;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Detects the encoding of a file that is not in Unicode. The same bytes are valid in many encodings, so each one is
 * chosen only if the decoded words are plausible in its languages. ICU's detector is made for prose, and often fails on
 * lists of names.
 */
final class LegacyEncodings {

    /** The most frequent Korean syllables in the names of people and of places in a library. */
    private static final Pattern COMMON_KOREAN_SYLLABLE = Pattern.compile("[김이박최정강조윤장임한오서신권황안송류전홍고문양손배백허유"
            + "남심노하곽성차주우구민진나지엄채원천방공현함변염여추도소석선설마길연위표명기반왕금옥육인맹제모준수영은희호재미경"
            + "동혜승상훈예아태철숙순자용종규빈근환혁형범시다보병광창식찬건린율세대중앙관열람실층좌학번름과교부생터디룸트북"
            + "일사법의료본분캠퍼스그휴게]");

    /**
     * The number of distinct common syllables that a text needs to be considered Korean. Three are not enough: a
     * Chinese name has up to three characters, and each may decode to such a syllable by chance.
     */
    private static final int KOREAN_SYLLABLES_MIN = 4;

    private static final Pattern HANGUL = Pattern.compile("[가-힣]");

    /** Kana, and the most frequent kanji in the names of people and of places in a library. */
    private static final Pattern COMMON_JAPANESE_CHARACTER = Pattern.compile(
            "[ぁ-ー佐藤鈴木高橋田中伊渡辺山本村小林加吉松井上口清水崎森" + "池石川原野岡島大谷宮内西東北南前後長太郎子美一花真由健翔陽菜愛結優和恵裕明直樹介也平央図書館閲覧室階席学習番号氏名]");

    /**
     * Matches a likely Chinese name, which has at least two characters. A wrongly decoded Western letter appears as a
     * single Chinese character between Latin letters.
     */
    private static final Pattern CHINESE_WORD = Pattern.compile("(?<![A-Za-z])\\p{IsHan}{2,}(?![A-Za-z])");

    private static final Pattern CHINESE_LETTER = Pattern.compile("\\p{IsHan}");

    /**
     * In the Chinese encoding GB18030, common characters whose pinyin begins with x, y or z have a lead (first) byte of
     * at least this value.
     */
    private static final int HIGH_LEAD_BYTE_MIN = 0xD0;

    /**
     * The number of distinct lead bytes that {@link #lacksHighLeadBytes} needs for a reliable result. Chinese text with
     * this many almost certainly has a lead byte of {@link #HIGH_LEAD_BYTE_MIN} or higher.
     */
    private static final int DISTINCT_LEAD_BYTES_MIN = 18;

    /**
     * Matches a word in kanji or full-width kana. Half-width kana are excluded, because Chinese text mostly turns into
     * them when it is wrongly decoded as Japanese.
     */
    private static final Pattern JAPANESE_WORD = Pattern.compile("(?<![A-Za-z])[\\p{IsHan}ぁ-ー]{2,}+(?![A-Za-z])");

    private static final int JAPANESE_LETTERS_MIN = 8;
    private static final int JAPANESE_COMMON_LETTERS_MIN = 3;

    /**
     * Matches a plausible Greek word: it has exactly one accent, and the final form of sigma (ς) occurs only at its
     * end.
     */
    private static final Pattern GREEK_WORD = Pattern.compile("(?<!\\p{L})(?=\\p{L}{3})"
            + "(?:[ΆΈΉΊΌΎΏ]|[Α-Ω]?[α-ρσ-ωϊϋ]*+[άέήίόύώΐ])[α-ρσ-ωϊϋ]*+(?:ς|(?<!σ))(?!\\p{L})");

    /** The minimum number of Greek letters. A Chinese name with rare characters can look like a short Greek word. */
    private static final int GREEK_LETTERS_MIN = 12;

    private static final Pattern CYRILLIC_WORD = Pattern.compile("(?<!\\p{L})[А-ЯЁІЇЄ]?[а-яёіїє]{3,}+(?!\\p{L})");
    private static final Pattern CYRILLIC_NAME = Pattern.compile("(?<!\\p{L})[А-ЯЁІЇЄ][а-яёіїє]{2}");
    private static final Pattern CYRILLIC_LOWER_CASE = Pattern.compile("[а-яёіїє№«»–]");
    private static final String CYRILLIC_VOWELS = "аеёиоуъыэюяіїє";

    /**
     * Matches a Cyrillic word that has no vowel, has five consonants in a row, or has a short i (й) without a vowel
     * before it.
     */
    private static final Pattern UNPRONOUNCEABLE_WORD = Pattern.compile("(?=" + CYRILLIC_WORD.pattern() + ")"
            + "(?iu:[\\p{L}&&[^V]]++(?!\\p{L})|\\p{L}*?(?:[\\p{L}&&[^Vйь]]{5}|[\\p{L}&&[^V]]й)\\p{L}*+)"
                    .replace("V", CYRILLIC_VOWELS));

    /**
     * Matches evidence that Cyrillic text is not wrongly decoded Hebrew. In Hebrew, the matched bytes would be
     * non-letters, or a word-final letter in the middle of a word.
     */
    private static final Pattern NON_HEBREW_SEQUENCE = Pattern.compile("[ыья]|[кнпух][а-ъ]");

    /**
     * The number of Cyrillic letters that a file needs to be considered Cyrillic. One word is not enough, because a
     * Chinese name can decode to a Cyrillic word by chance.
     */
    private static final int CYRILLIC_LETTERS_MIN = 12;

    /** Matches Polish and Czech letters in places where their bytes make no sense in a Western encoding. */
    private static final Pattern CENTRAL_EUROPEAN_SEQUENCE =
            Pattern.compile("\\p{L}[łą]\\p{Ll}|(?<!\\p{L})Ł\\p{Ll}{2}|ř[áí]");

    /** Matches typical Turkish letter sequences. In Windows-1252 the same bytes would be implausible Icelandic. */
    private static final Pattern TURKISH_SEQUENCE =
            Pattern.compile("[a-zıü]ş(?:[ıçkt]|e?(?!\\p{L}))|[Yy]ıl|oğ(?:lu|an)");

    /**
     * A text is considered Central European or Turkish only if it has more than one typical letter sequence per
     * {@value} non-ASCII characters.
     */
    private static final int NON_ASCII_PER_MATCH_MAX = 20;

    /**
     * Matches quotation marks and no-break spaces. Other punctuation is excluded, because it often indicates wrongly
     * decoded Thai.
     */
    private static final String QUOTES = "[„“”‚‘’«»\u00a0]++";

    /**
     * Matches a word without ASCII letters. Such words appear when a non-Latin script is decoded with a Western
     * encoding. Doesn't match a run of umlauts, or a single character between quotation marks or no-break spaces.
     */
    private static final Pattern GARBLED_WORD = Pattern.compile("(?<![A-Za-z\\P{ASCII}])"
            + "(?![äöüßÄÖÜ]++(?!\\P{ASCII}))"
            + "(?!" + QUOTES + "(?:\\P{ASCII}" + QUOTES + ")?(?!\\P{ASCII}))"
            + "(\\P{ASCII})(?!\\1{2})\\P{ASCII}{2,}+(?![A-Za-z])");

    private static final int GARBLED_CHARS_MIN = 5;

    private static final int ASCII_MAX = 127;

    private record Candidate(String charset, Predicate<TextFile> isPlausible) {}

    /** The encodings to try, in order. Encodings with stricter tests come first. */
    private static final List<Candidate> CANDIDATES = List.of(
            new Candidate("x-windows-949", LegacyEncodings::isKorean),
            new Candidate("windows-1251", LegacyEncodings::isCyrillic),
            new Candidate("windows-1253", LegacyEncodings::isGreek),
            new Candidate("windows-31j", text -> hasCommonJapanese(text) || isJapanese(text)),
            new Candidate("EUC-JP", LegacyEncodings::hasCommonJapanese),
            new Candidate("Big5", text -> looksLikeBig5(text.bytes()) && isChinese(text)),
            new Candidate("GB18030", text -> isChinese(text) && !lacksHighLeadBytes(text.bytes())),
            new Candidate("windows-1250", text -> hasTypicalSequences(CENTRAL_EUROPEAN_SEQUENCE, text)),
            new Candidate("windows-1254", text -> hasTypicalSequences(TURKISH_SEQUENCE, text)));

    private LegacyEncodings() {}

    /**
     * Guesses the file's encoding. Returns empty if the text is not plausible in any supported encoding, including the
     * Western ones.
     */
    static Optional<TextFile> detect(byte[] file) {
        return CANDIDATES.stream()
                .flatMap(each ->
                        TextFile.tryDecode(file, Charset.forName(each.charset())).filter(each.isPlausible()).stream())
                .findFirst()
                .or(() -> Optional.of(new TextFile(file, WesternEncodings.detect(file)))
                        .filter(text -> !isGarbled(text)));
    }

    private static boolean isKorean(TextFile text) {
        return hasCommonLetters(COMMON_KOREAN_SYLLABLE, KOREAN_SYLLABLES_MIN, text)
                && 10 * text.countMatchedChars(HANGUL) > 9 * text.countNonAsciiChars();
    }

    private static boolean hasCommonJapanese(TextFile text) {
        return hasCommonLetters(COMMON_JAPANESE_CHARACTER, JAPANESE_COMMON_LETTERS_MIN, text);
    }

    /**
     * Returns whether the matching letters make up over 40% of the non-ASCII text, and at least {@code distinctMin}
     * different ones occur. The share alone is not enough: text in any double-byte encoding can yield one or two such
     * letters by chance, and repeat them in every row.
     */
    private static boolean hasCommonLetters(Pattern letters, int distinctMin, TextFile text) {
        var distinctMatches = new BitSet();
        long count = text.sumOverChunks(chunk -> {
            letters.matcher(chunk).results().forEach(letter -> distinctMatches.set(chunk.charAt(letter.start())));
            return letters.matcher(chunk).results().count();
        });
        return distinctMatches.cardinality() >= distinctMin && 5 * count > 2 * text.countNonAsciiChars();
    }

    private static boolean isGreek(TextFile text) {
        long charsInWords = text.countMatchedChars(GREEK_WORD);
        return charsInWords >= GREEK_LETTERS_MIN
                && 3 * charsInWords > 2 * text.countNonAsciiChars()
                && hasDistinctMatches(GREEK_WORD, text);
    }

    /**
     * Returns whether at least two distinct words match. A single word can match by chance, and a list of seats may
     * repeat it in every row.
     */
    private static boolean hasDistinctMatches(Pattern words, TextFile text) {
        var distinctMatches = new HashSet<String>();
        text.sumOverChunks(chunk -> words.matcher(chunk)
                .results()
                .takeWhile(word -> distinctMatches.size() < 2)
                .filter(word -> distinctMatches.add(word.group()))
                .count());
        return distinctMatches.size() > 1;
    }

    /**
     * Returns whether the text is plausible Cyrillic. Hebrew, Arabic and Greek also decode to Cyrillic words, but those
     * have no capitals or are unpronounceable.
     */
    private static boolean isCyrillic(TextFile text) {
        long charsInWords = text.countMatchedChars(CYRILLIC_WORD);
        return charsInWords >= CYRILLIC_LETTERS_MIN
                && 2 * charsInWords > text.countNonAsciiChars()
                && 3 * text.countMatchedChars(UNPRONOUNCEABLE_WORD) < charsInWords
                && (text.countMatchedChars(CYRILLIC_NAME) > 0 || isLowerCaseCyrillic(text));
    }

    private static boolean isLowerCaseCyrillic(TextFile text) {
        return text.countMatchedChars(CYRILLIC_LOWER_CASE) == text.countNonAsciiChars()
                && text.countMatchedChars(NON_HEBREW_SEQUENCE) > 0
                && text.countMatchedChars(UNPRONOUNCEABLE_WORD) == 0;
    }

    private static boolean isJapanese(TextFile text) {
        long charsInWords = text.countMatchedChars(JAPANESE_WORD);
        return charsInWords >= JAPANESE_LETTERS_MIN && 4 * charsInWords > 3 * text.countNonAsciiChars();
    }

    /**
     * Returns whether the file is more likely Big5 than GB18030. Both use two bytes per character, but with different
     * ranges for common characters.
     */
    private static boolean looksLikeBig5(byte[] file) {
        int big5Count = 0;
        int gb18030Count = 0;
        for (int index = 0; index + 1 < file.length; index++) {
            int first = file[index] & 0xFF;
            if (first > ASCII_MAX) {
                big5Count += first >= 0xA4 && first <= 0xC6 ? 1 : 0;
                gb18030Count += first >= 0xB0 && first <= 0xD7 && (file[index + 1] & 0xFF) > 0xA0 ? 1 : 0;
                index++;
            }
        }
        return big5Count > gb18030Count;
    }

    private static boolean isChinese(TextFile text) {
        long letters = text.countMatchedChars(CHINESE_LETTER);
        return letters > 0 && 2 * text.countMatchedChars(CHINESE_WORD) > letters;
    }

    /**
     * Returns whether the file lacks the high lead bytes expected in Chinese text. This reveals Korean and Japanese
     * files: they also decode to Chinese words, but their common letters have only lower lead bytes.
     */
    private static boolean lacksHighLeadBytes(byte[] file) {
        var firstBytes = new BitSet();
        for (int index = 0; index < file.length; index++) {
            if (file[index] < 0) {
                firstBytes.set(file[index++] & 0xFF);
            }
        }
        return firstBytes.cardinality() >= DISTINCT_LEAD_BYTES_MIN && firstBytes.nextSetBit(HIGH_LEAD_BYTE_MIN) < 0;
    }

    private static boolean hasTypicalSequences(Pattern sequence, TextFile text) {
        long sequenceCount =
                text.sumOverChunks(chunk -> sequence.matcher(chunk).results().count());
        return sequenceCount * NON_ASCII_PER_MATCH_MAX > text.countNonAsciiChars();
    }

    private static boolean isGarbled(TextFile text) {
        long garbledChars = text.countMatchedChars(GARBLED_WORD);
        return garbledChars >= GARBLED_CHARS_MIN && 2 * garbledChars > text.countNonAsciiChars();
    }
}
