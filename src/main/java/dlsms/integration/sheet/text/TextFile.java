package dlsms.integration.sheet.text;

import dlsms.integration.sheet.limits.ReadBudget;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A text file with its encoding: the one of its byte order mark, else the one that the caller names, else UTF-8. An
 * encoding is never guessed, because the same bytes are plausible names in several of them.
 *
 * @param start the position of the first byte after the byte order mark
 */
public record TextFile(byte[] bytes, int start, Charset charset) {

    private static final String BYTE_ORDER_MARK = "\ufeff";

    private static final int CHUNK_CHARS = 8_192;

    /** How a PDF file begins. Unlike other documents and pictures, it may have no NUL. */
    private static final byte[] PDF_SIGNATURE = "%PDF-".getBytes(StandardCharsets.US_ASCII);

    private static final String NOT_TEXT_MESSAGE = "this is not a text file: it is a PDF, a picture or other binary"
            + " data, or it is damaged. Open the original, and save or export it in a format that can be imported";

    /** The file can't be read as text in its encoding. The message is for the user. */
    public static final class UndecodableException extends IOException {

        private static final long serialVersionUID = 1;

        private final boolean needsEncoding;

        private UndecodableException(String message, boolean needsEncoding) {
            super(message);
            this.needsEncoding = needsEncoding;
        }

        /** Returns whether naming another encoding can help. It can't with a byte order mark, or a binary file. */
        public boolean needsEncoding() {
            return needsEncoding;
        }
    }

    /**
     * Returns the encoding that a request names, or empty for an empty name.
     *
     * @throws IllegalArgumentException if there is no such encoding
     */
    public static Optional<Charset> charsetNamed(String name) {
        return name.isEmpty() ? Optional.empty() : Optional.of(Charset.forName(name));
    }

    /** Returns the file with its encoding, after checking all of its bytes. */
    public static TextFile of(byte[] file, Optional<Charset> named) throws UndecodableException {
        TextFile text = byByteOrderMark(file).orElse(new TextFile(file, 0, named.orElse(StandardCharsets.UTF_8)));
        boolean isMarked = text.start > 0;
        if (Arrays.equals(Arrays.copyOf(file, PDF_SIGNATURE.length), PDF_SIGNATURE) || !isMarked && isBinary(file)) {
            throw new UndecodableException(NOT_TEXT_MESSAGE, false);
        }
        if (!isMarked && !text.charset.equals(StandardCharsets.UTF_8) && isUtf8BeyondAscii(file)) {
            throw new UndecodableException(
                    "the file is valid UTF-8, and has other letters in " + text.charset.name()
                            + ": save it in UTF-8 to be sure, and name no encoding",
                    true);
        }
        OptionalInt invalidLine = text.findInvalidLine();
        if (invalidLine.isPresent()) {
            throw new UndecodableException(
                    "line " + invalidLine.getAsInt() + " is not valid text in the encoding " + text.charset.name()
                            + (isMarked
                                    ? ": the file is damaged, so save it once more"
                                    : ": save the file in UTF-8, or name its encoding, as in --encoding windows-1250"),
                    !isMarked);
        }
        return text;
    }

    /** Returns whether the file is text in no encoding. Only in UTF-16 can text have a zero byte. */
    private static boolean isBinary(byte[] file) {
        return hasByte(file, each -> each == 0)
                && !isValid(file, StandardCharsets.UTF_16LE)
                && !isValid(file, StandardCharsets.UTF_16BE);
    }

    /**
     * Legacy encodings accept almost any bytes, so they would garble such a file without an error. It is not simply
     * read as UTF-8, because a few Chinese names in GB18030 can be valid UTF-8 by chance.
     */
    private static boolean isUtf8BeyondAscii(byte[] file) {
        return hasByte(file, each -> each < 0) && isValid(file, StandardCharsets.UTF_8);
    }

    private static boolean hasByte(byte[] file, IntPredicate condition) {
        return IntStream.range(0, file.length).anyMatch(index -> condition.test(file[index]));
    }

    private static boolean isValid(byte[] file, Charset charset) {
        return new TextFile(file, 0, charset).findInvalidLine().isEmpty();
    }

    /** Returns the file with the encoding of its byte order mark, or empty if it has none. */
    public static Optional<TextFile> byByteOrderMark(byte[] file) {
        return Stream.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)
                .map(charset -> new TextFile(file, BYTE_ORDER_MARK.getBytes(charset).length, charset))
                .filter(text -> Arrays.equals(Arrays.copyOf(file, text.start), BYTE_ORDER_MARK.getBytes(text.charset)))
                .findFirst();
    }

    public Reader open() {
        return new InputStreamReader(new ByteArrayInputStream(bytes, start, bytes.length - start), charset);
    }

    /**
     * Decodes the file in chunks, so that the whole text is never in memory. NUL counts as invalid, because UTF-16
     * without a byte order mark can otherwise pass as UTF-8.
     */
    private OptionalInt findInvalidLine() {
        CharsetDecoder decoder = charset.newDecoder();
        ByteBuffer input = ByteBuffer.wrap(bytes, start, bytes.length - start);
        CharBuffer chunk = CharBuffer.allocate(CHUNK_CHARS);
        int line = 1;
        char previous = ' ';
        CoderResult result;
        do {
            ReadBudget.throwIfInterrupted();
            result = decoder.decode(input, chunk.clear(), true);
            for (chunk.flip(); chunk.hasRemaining(); ) {
                char each = chunk.get();
                if (each == 0) {
                    return OptionalInt.of(line);
                }
                line += each == '\r' || each == '\n' && previous != '\r' ? 1 : 0;
                previous = each;
            }
        } while (result.isOverflow());
        return result.isError() ? OptionalInt.of(line) : OptionalInt.empty();
    }
}
