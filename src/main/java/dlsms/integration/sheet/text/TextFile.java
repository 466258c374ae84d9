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

    /** The file is not valid text in its encoding. The message is for the user. */
    public static final class UndecodableException extends IOException {

        private static final long serialVersionUID = 1;

        private final boolean needsEncoding;

        private UndecodableException(int line, Charset charset, boolean needsEncoding) {
            super("line " + line + " is not valid text in the encoding " + charset.name()
                    + (needsEncoding
                            ? ": save the file in UTF-8, or name its encoding, as in --encoding windows-1250"
                            : ": the file is damaged, so save it once more"));
            this.needsEncoding = needsEncoding;
        }

        /** Returns whether naming another encoding can help. It can't if the file has a byte order mark. */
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
        OptionalInt invalidLine = text.findInvalidLine();
        if (invalidLine.isPresent()) {
            throw new UndecodableException(invalidLine.getAsInt(), text.charset, text.start == 0);
        }
        return text;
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
