package dlsms.http;

import com.google.protobuf.ByteString;
import io.vertx.core.buffer.Buffer;
import java.util.HexFormat;
import java.util.Optional;

/**
 * Extracts the field {@code file} from the JSON body of an upload, and decodes its Base64 in pieces. This saves memory,
 * because a JSON parser would hold several copies of the Base64 string.
 *
 * <p>The rest of the body, in which {@code file} is now empty, is parsed by {@link RequestReader}, which also reports
 * any syntax error. Not thread-safe.
 */
final class UploadBody {

    static final String FILE_FIELD = "file";

    /** The number of Base64 characters that are decoded together. It is a multiple of four. */
    private static final int CHUNK_CHARS = 64 << 10;

    private static final int UNICODE_ESCAPE_CHARS = 6;

    private final Buffer json = Buffer.buffer();
    private final StringBuilder chunk = new StringBuilder();
    private final StringBuilder pendingEscape = new StringBuilder(); // the unfinished escape sequence in the file
    private Optional<ByteString> file = Optional.empty();
    private State state = State.BETWEEN_STRINGS;
    private int depth;
    private int stringStart;
    private boolean followsFileKey;

    private enum State {
        BETWEEN_STRINGS,
        STRING,
        AFTER_BACKSLASH,
        FILE
    }

    /** @throws BadInputException if the file is not in Base64, or the other fields are too large */
    void add(byte[] bytes) {
        for (byte next : bytes) {
            if (state == State.FILE) {
                addToFile((char) (next & 0xFF));
            } else {
                addToJson(next);
            }
        }
        if (json.length() > HttpLimits.REQUEST_BYTES_MAX) {
            throw new BadInputException(
                    "",
                    "the body has more than " + HttpLimits.REQUEST_BYTES_MAX + " bytes outside the JSON field "
                            + FILE_FIELD);
        }
    }

    Buffer json() {
        return json;
    }

    Optional<ByteString> file() {
        return file;
    }

    private void addToJson(byte next) {
        json.appendByte(next);
        if (state == State.BETWEEN_STRINGS) {
            switch (next) {
                case '{', '[' -> depth += 1;
                case '}', ']' -> depth -= 1;
                case ',' -> followsFileKey = false;
                case '"' -> {
                    state = followsFileKey && depth == 1 ? State.FILE : State.STRING;
                    stringStart = json.length();
                }
                default -> {}
            }
        } else if (state == State.AFTER_BACKSLASH) {
            state = State.STRING;
        } else if (next == '\\') {
            state = State.AFTER_BACKSLASH;
        } else if (next == '"') {
            state = State.BETWEEN_STRINGS;
            followsFileKey = json.getString(stringStart, json.length() - 1).equals(FILE_FIELD);
        }
    }

    // Adds a character of the file's Base64 string. JSON escapes must be resolved here, because JSON encoders escape
    // line breaks, and some also escape '/', '+' or '='.
    private void addToFile(char next) {
        if (next == '\\' || !pendingEscape.isEmpty()) {
            pendingEscape.append(next);
            if (pendingEscape.length() > 1
                    && (pendingEscape.charAt(1) != 'u' || pendingEscape.length() == UNICODE_ESCAPE_CHARS)) {
                addBase64(unescape(pendingEscape.toString()));
                pendingEscape.setLength(0);
            }
        } else if (next == '"') {
            decodeChunk();
            json.appendByte((byte) next);
            state = State.BETWEEN_STRINGS;
        } else {
            addBase64(next);
        }
    }

    /**
     * Returns the character that a JSON escape sequence stands for. For a sequence that is not allowed here, returns a
     * backslash, which is invalid in Base64.
     */
    private static char unescape(String sequence) {
        String digits = sequence.substring(2);
        return switch (sequence.charAt(1)) {
            case '/' -> '/';
            case 'n', 'r', 't', 'f' -> ' ';
            case 'u' -> digits.chars().allMatch(HexFormat::isHexDigit) ? (char) HexFormat.fromHexDigits(digits) : '\\';
            default -> '\\';
        };
    }

    private void addBase64(char next) {
        if (!Character.isWhitespace(next) && chunk.append(next).length() == CHUNK_CHARS) {
            decodeChunk();
        }
    }

    private void decodeChunk() {
        file = Optional.of(file.orElse(ByteString.EMPTY).concat(FieldValues.parseBytes(FILE_FIELD, chunk.toString())));
        chunk.setLength(0);
    }
}
