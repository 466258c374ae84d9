package dlsms.http;

import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

/**
 * A growable buffer of UTF-8 JSON. Strings and times are written as protobuf's JsonFormat writes them.
 *
 * <p>A text of several megabytes is compressed while it is written, and is never in memory as a whole. Otherwise it
 * would outlive the young generation, and a few dozen such responses would cause a full garbage collection.
 */
final class JsonBytes {

    /** Longer texts are split into parts of about this size, which are stored compressed. */
    static final int UNCOMPRESSED_BYTES_MAX = 1 << 20;

    private final List<BodyPart> fullParts = new ArrayList<>();
    private byte[] bytes = new byte[512];
    private int size;

    JsonBytes add(char ascii) {
        ensureCapacity(1);
        bytes[size++] = (byte) ascii;
        return this;
    }

    JsonBytes add(String text) {
        return add(text.getBytes(StandardCharsets.UTF_8));
    }

    JsonBytes add(byte[] text) {
        return add(text, 0, text.length);
    }

    private JsonBytes add(byte[] text, int from, int to) {
        ensureCapacity(to - from);
        System.arraycopy(text, from, bytes, size, to - from);
        size += to - from;
        return this;
    }

    private void ensureCapacity(int extraBytes) {
        if (size + extraBytes > bytes.length) {
            makeRoom(extraBytes);
        }
    }

    private void makeRoom(int extraBytes) {
        if (size + extraBytes > UNCOMPRESSED_BYTES_MAX) {
            endPart();
        }
        if (size + extraBytes > bytes.length) {
            bytes = Arrays.copyOf(
                    bytes, Math.max(size + extraBytes, Math.min(2 * bytes.length, UNCOMPRESSED_BYTES_MAX)));
        }
    }

    private void endPart() {
        fullParts.add(BodyPart.compressedOnly(bytes, size));
        size = 0;
    }

    /** Ends an object or a list. The bracket replaces the comma after the last member. */
    JsonBytes closeWith(char bracket) {
        return dropTrailingComma().add(bracket);
    }

    JsonBytes dropTrailingComma() {
        if (bytes[size - 1] == ',') {
            size -= 1;
        }
        return this;
    }

    /** Adds a string that needs no escapes. */
    void addQuoted(String text) {
        add('"').add(text).add('"');
    }

    /** Adds a string. Characters that are special in HTML or JavaScript are escaped too. */
    void addEscaped(byte[] utf8, int from, int to) {
        add('"');
        int copiedUpTo = from;
        for (int at = from; at < to; at++) {
            int next = utf8[at] & 0xff;
            if (needsEscaping(next)) {
                add(utf8, copiedUpTo, at).add(escape(next));
                copiedUpTo = at + 1;
            } else if (next == 0xe2 && utf8[at + 1] == (byte) 0x80 && (utf8[at + 2] & 0xfe) == 0xa8) {
                add(utf8, copiedUpTo, at).add(escape(0x2028 + (utf8[at + 2] & 1))); // the line and paragraph separators
                copiedUpTo = at + 3;
            }
        }
        add(utf8, copiedUpTo, to).add('"');
    }

    private static boolean needsEscaping(int character) {
        return switch (character) {
            case '"', '\\', '<', '>', '&', '=', '\'' -> true;
            default -> character < ' ';
        };
    }

    private static String escape(int character) {
        return switch (character) {
            case '"' -> "\\\"";
            case '\\' -> "\\\\";
            case '\b' -> "\\b";
            case '\f' -> "\\f";
            case '\n' -> "\\n";
            case '\r' -> "\\r";
            case '\t' -> "\\t";
            default -> "\\u" + HexFormat.of().toHexDigits((char) character);
        };
    }

    /** Adds a time of the years 1 to 9999 as in RFC 3339, with 0, 3, 6 or 9 fractional digits. */
    void addTime(long epochSeconds, int nanos) {
        LocalDateTime time = LocalDateTime.ofEpochSecond(epochSeconds, 0, ZoneOffset.UTC);
        addDigits('"', time.getYear(), 4);
        addDigits('-', time.getMonthValue(), 2);
        addDigits('-', time.getDayOfMonth(), 2);
        addDigits('T', time.getHour(), 2);
        addDigits(':', time.getMinute(), 2);
        addDigits(':', time.getSecond(), 2);
        if (nanos % 1_000 != 0) {
            addDigits('.', nanos, 9);
        } else if (nanos % 1_000_000 != 0) {
            addDigits('.', nanos / 1_000, 6);
        } else if (nanos != 0) {
            addDigits('.', nanos / 1_000_000, 3);
        }
        add('Z').add('"');
    }

    private void addDigits(char separator, int number, int count) {
        add(separator).ensureCapacity(count);
        int rest = number;
        for (int at = size + count - 1; at >= size; at--) {
            bytes[at] = (byte) ('0' + rest % 10);
            rest /= 10;
        }
        size += count;
    }

    /** Returns a writer that adds to this buffer. The two halves of a surrogate pair must be written together. */
    Writer asWriter() {
        return new Writer() {
            @Override
            public void write(int character) {
                if (character < 0x80) {
                    add((char) character);
                } else {
                    add(Character.toString(character));
                }
            }

            @Override
            public void write(String text, int from, int length) {
                add(text.substring(from, from + length));
            }

            @Override
            public void write(char[] text, int from, int length) {
                add(new String(text, from, length));
            }

            @Override
            public void flush() {}

            @Override
            public void close() {}
        };
    }

    /** Returns the contents and clears the buffer. There are several parts only if they are kept compressed. */
    List<BodyPart> takeParts() {
        if (fullParts.isEmpty()) {
            var whole = new BodyPart(Arrays.copyOf(bytes, size));
            size = 0;
            return List.of(whole);
        }
        endPart();
        List<BodyPart> parts = List.copyOf(fullParts);
        fullParts.clear();
        return parts;
    }
}
