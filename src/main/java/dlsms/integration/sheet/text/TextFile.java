package dlsms.integration.sheet.text;

import dlsms.integration.sheet.limits.ReadBudget;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * A text file with its encoding. Detection decodes the file piece by piece, and never holds the whole text.
 *
 * @param start the position of the first byte after the byte order mark
 */
public record TextFile(byte[] bytes, int start, Charset charset) {

    private static final Pattern NON_ASCII_WORD = Pattern.compile("[A-Za-z]{0,20}\\P{ASCII}[A-Za-z\\P{ASCII}]{0,20}");
    private static final int SAMPLE_WORDS_MAX = 5;

    private static final int ASCII_MAX = 127;

    private static final int CHUNK_CHARS = 8_192;

    TextFile(byte[] file, Charset charset) {
        this(file, 0, charset);
    }

    /** The file is not in Unicode, and makes sense in none of the encodings that can be detected. */
    public static final class UnknownEncodingException extends IOException {

        private static final long serialVersionUID = 1;

        private UnknownEncodingException() {
            super("the file's encoding is not recognized, so its letters would be wrong");
        }
    }

    /** Detects the file's encoding. */
    public static TextFile detect(byte[] file) throws UnknownEncodingException {
        return detectByByteOrder(file)
                .or(() -> tryDecode(file, StandardCharsets.UTF_8))
                .or(() -> detectDamagedUtf8(file))
                .or(() -> LegacyEncodings.detect(file))
                .orElseThrow(UnknownEncodingException::new);
    }

    /** Detects an encoding with a byte order mark, or UTF-16 without one. */
    public static Optional<TextFile> detectByByteOrder(byte[] file) {
        return detectBom(file, StandardCharsets.UTF_8, 0xEF, 0xBB, 0xBF)
                .or(() -> detectBom(file, StandardCharsets.UTF_16LE, 0xFF, 0xFE))
                .or(() -> detectBom(file, StandardCharsets.UTF_16BE, 0xFE, 0xFF))
                .or(() -> detectUtf16WithoutBom(file, StandardCharsets.UTF_16LE, 1))
                .or(() -> detectUtf16WithoutBom(file, StandardCharsets.UTF_16BE, 0));
    }

    static boolean hasUtf8Bom(byte[] file) {
        return detectBom(file, StandardCharsets.UTF_8, 0xEF, 0xBB, 0xBF).isPresent();
    }

    /** Opens the text. Bytes that can't be decoded become {@link CellText#REPLACEMENT_CHARACTER}. */
    public Reader open() {
        return new InputStreamReader(new ByteArrayInputStream(bytes, start, bytes.length - start), charset);
    }

    /** Returns a few words by which people can check a guessed encoding, or none if the file is in Unicode. */
    List<String> sampleWords() {
        if (charset.name().startsWith("UTF-")) {
            return List.of();
        }
        int from = start;
        for (int offset = start; offset < bytes.length && bytes[offset] >= 0; offset++) {
            from = Character.isLetter(bytes[offset]) ? from : offset;
        }
        Set<Integer> seenChars = new HashSet<>();
        return NON_ASCII_WORD
                .matcher(new String(bytes, from, Math.min(CHUNK_CHARS, bytes.length - from), charset))
                .results()
                .map(MatchResult::group)
                .filter(word -> seenChars.addAll(
                        word.chars().filter(each -> each > ASCII_MAX).boxed().toList()))
                .limit(SAMPLE_WORDS_MAX)
                .map(CellText::clean)
                .toList();
    }

    /**
     * Scores the text chunk by chunk, and returns the sum. A few words are split between chunks, but too few to affect
     * the detection of the encoding.
     */
    long sumOverChunks(ToLongFunction<String> score) {
        try {
            return sumOverChunks(open(), score);
        } catch (IOException e) {
            throw new UncheckedIOException("reading from memory failed", e);
        }
    }

    private static long sumOverChunks(Reader text, ToLongFunction<String> score) throws IOException {
        long sum = 0;
        char[] chunk = new char[CHUNK_CHARS];
        for (int length = text.read(chunk); length >= 0; length = text.read(chunk)) {
            ReadBudget.throwIfInterrupted();
            sum += score.applyAsLong(new String(chunk, 0, length));
        }
        return sum;
    }

    private static Optional<TextFile> detectBom(byte[] file, Charset charset, int... bom) {
        for (int i = 0; i < bom.length; i++) {
            if (file.length <= i || (file[i] & 0xFF) != bom[i]) {
                return Optional.empty();
            }
        }
        return Optional.of(new TextFile(file, bom.length, charset));
    }

    /**
     * Detects UTF-16 without a byte order mark, by checking whether every second byte is zero, as in Western text.
     *
     * @param offset the position of the first byte to check
     */
    private static Optional<TextFile> detectUtf16WithoutBom(byte[] file, Charset charset, int offset) {
        int zeroCount = 0;
        for (int i = offset; i < file.length; i += 2) {
            zeroCount += file[i] == 0 ? 1 : 0;
        }
        return zeroCount > file.length / 4 ? Optional.of(new TextFile(file, charset)) : Optional.empty();
    }

    /** Returns empty if the file has bytes that are invalid in this encoding. */
    static Optional<TextFile> tryDecode(byte[] file, Charset charset) {
        try {
            sumOverChunks(new InputStreamReader(new ByteArrayInputStream(file), charset.newDecoder()), String::length);
            return Optional.of(new TextFile(file, charset));
        } catch (IOException malformed) {
            return Optional.empty();
        }
    }

    /** Detects damaged UTF-8, in which most non-ASCII characters are still valid. */
    private static Optional<TextFile> detectDamagedUtf8(byte[] file) {
        var text = new TextFile(file, StandardCharsets.UTF_8);
        long invalidChars = text.sumOverChunks(chunk -> chunk.chars()
                .filter(each -> each == CellText.REPLACEMENT_CHARACTER)
                .count());
        long validChars = text.countNonAsciiChars() - invalidChars;
        return validChars > 2 * invalidChars ? Optional.of(text) : Optional.empty();
    }

    long countNonAsciiChars() {
        return sumOverChunks(
                chunk -> chunk.chars().filter(each -> each > ASCII_MAX).count());
    }

    /** Returns the total length of the matches in the text. */
    long countMatchedChars(Pattern words) {
        return sumOverChunks(chunk -> words.matcher(chunk)
                .results()
                .mapToLong(word -> word.end() - word.start())
                .sum());
    }
}
