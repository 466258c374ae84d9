package dlsms.integration.sheet;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;

/** Reads tables from text files in any encoding and with any separator that spreadsheets use. */
final class CsvRows {

    private static final Charset CHINESE = Charset.forName("GB18030");
    private static final Charset TRADITIONAL = Charset.forName("Big5");
    private static final List<Character> SEPARATORS = List.of(',', ';', '\t', '|');

    /** Matches the {@code sep=} line with which Excel declares a file's separator. */
    private static final Pattern SEPARATOR_LINE = Pattern.compile("\\A\"?sep=(.)\"?\\R", Pattern.CASE_INSENSITIVE);

    /**
     * Matches a likely Chinese name, which has at least two characters. A wrongly decoded Western letter appears as a
     * single Chinese character between Latin letters.
     */
    private static final Pattern CHINESE_WORD = Pattern.compile("(?<![A-Za-z])\\p{IsHan}{2,}(?![A-Za-z])");

    private static final Pattern CHINESE_LETTER = Pattern.compile("\\p{IsHan}");

    private static final int ASCII_MAX = 127;

    private CsvRows() {}

    private record Text(String content, String encoding) {}

    /** Parses the file once for each possible separator and returns the resulting tables. */
    static List<RawRows> read(byte[] file, Optional<Charset> declared) {
        Text text = declared.map(charset -> new Text(new String(file, charset), charset.name()))
                .orElseGet(() -> decode(file));
        return read(text);
    }

    private static List<RawRows> read(Text text) {
        Matcher declared = SEPARATOR_LINE.matcher(text.content());
        return declared.lookingAt()
                ? List.of(read(text, declared.group(1).charAt(0), declared.end(), 1))
                : SEPARATORS.stream()
                        .map(separator -> read(text, separator, 0, 0))
                        .toList();
    }

    /** Decodes a file, detecting its encoding. */
    static String text(byte[] file) {
        return decode(file).content();
    }

    private static Text decode(byte[] file) {
        return Stream.of(
                        marked(file, StandardCharsets.UTF_8, 0xEF, 0xBB, 0xBF),
                        marked(file, StandardCharsets.UTF_16LE, 0xFF, 0xFE),
                        marked(file, StandardCharsets.UTF_16BE, 0xFE, 0xFF),
                        unmarked(file, StandardCharsets.UTF_16LE, 1),
                        unmarked(file, StandardCharsets.UTF_16BE, 0),
                        strict(file, StandardCharsets.UTF_8),
                        damaged(file),
                        strict(file, TRADITIONAL).filter(text -> isChinese(text) && isTraditional(file)),
                        strict(file, CHINESE).filter(CsvRows::isChinese))
                .flatMap(Optional::stream)
                .findFirst()
                .orElseGet(() -> {
                    Charset western = WesternEncodings.of(file);
                    return new Text(new String(file, western), western.name());
                });
    }

    private static Optional<Text> marked(byte[] file, Charset charset, int... mark) {
        for (int i = 0; i < mark.length; i++) {
            if (file.length <= i || (file[i] & 0xFF) != mark[i]) {
                return Optional.empty();
            }
        }
        return Optional.of(new Text(new String(file, mark.length, file.length - mark.length, charset), charset.name()));
    }

    /**
     * Detects UTF-16 without a byte order mark, by checking whether every second byte is zero, as in Western text.
     *
     * @param at the position of the first byte to check
     */
    private static Optional<Text> unmarked(byte[] file, Charset charset, int at) {
        int zeros = 0;
        for (int i = at; i < file.length; i += 2) {
            zeros += file[i] == 0 ? 1 : 0;
        }
        return zeros > file.length / 4
                ? Optional.of(new Text(new String(file, charset), charset.name()))
                : Optional.empty();
    }

    private static Optional<Text> strict(byte[] file, Charset charset) {
        try {
            return Optional.of(
                    new Text(charset.newDecoder().decode(ByteBuffer.wrap(file)).toString(), charset.name()));
        } catch (CharacterCodingException e) {
            return Optional.empty();
        }
    }

    /** Detects damaged UTF-8, in which most non-ASCII characters are still valid. */
    private static Optional<Text> damaged(byte[] file) {
        String text = new String(file, StandardCharsets.UTF_8);
        long broken = text.chars().filter(each -> each == CellText.BROKEN).count();
        long right = text.chars().filter(each -> each > ASCII_MAX).count() - broken;
        return right > 2 * broken ? Optional.of(new Text(text, StandardCharsets.UTF_8.name())) : Optional.empty();
    }

    /**
     * Returns whether the file is more likely Big5 than GB18030. Both use two bytes per character, but with different
     * ranges for common characters.
     */
    private static boolean isTraditional(byte[] file) {
        int traditional = 0;
        int simplified = 0;
        for (int at = 0; at + 1 < file.length; at++) {
            int first = file[at] & 0xFF;
            if (first > ASCII_MAX) {
                traditional += first >= 0xA4 && first <= 0xC6 ? 1 : 0;
                simplified += first >= 0xB0 && first <= 0xD7 && (file[at + 1] & 0xFF) > 0xA0 ? 1 : 0;
                at++;
            }
        }
        return traditional > simplified;
    }

    private static boolean isChinese(Text text) {
        long letters = CHINESE_LETTER.matcher(text.content()).results().count();
        long inWords = CHINESE_WORD
                .matcher(text.content())
                .results()
                .mapToLong(word -> word.end() - word.start())
                .sum();
        return letters > 0 && 2 * inWords > letters;
    }

    /**
     * @param from the position in the text at which the table starts
     * @param before the number of rows before that position
     */
    private static RawRows read(Text text, char separator, int from, int before) {
        var format = CSVFormat.DEFAULT
                .builder()
                .setDelimiter(separator)
                .setIgnoreEmptyLines(false)
                .setIgnoreSurroundingSpaces(true)
                .get();
        String name =
                "text in " + text.encoding() + ", separated by " + (separator == '\t' ? "tabs" : "'" + separator + "'");
        var rows = new ArrayList<RawRows.Row>();
        try (var parser = CSVParser.builder()
                .setReader(new StringReader(text.content().substring(from)))
                .setFormat(format)
                .get()) {
            Iterator<CSVRecord> records = parser.iterator();
            while (rows.size() <= RawRows.MAX && records.hasNext()) {
                CSVRecord row = records.next();
                rows.add(new RawRows.Row(
                        (int) row.getRecordNumber() + before,
                        row.stream().map(CellText::read).toList()));
            }
            return new RawRows(name, rows, Optional.empty());
        } catch (IOException | UncheckedIOException | IllegalStateException e) {
            int row = rows.isEmpty() ? 1 : rows.getLast().number() + 1;
            return new RawRows(name, rows, Optional.of("row " + row + " has a quotation mark in a wrong place"));
        }
    }
}
