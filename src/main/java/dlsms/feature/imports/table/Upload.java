package dlsms.feature.imports.table;

import com.google.protobuf.ByteString;
import dlsms.integration.sheet.Mapping;
import dlsms.integration.sheet.text.TextFile;
import dlsms.service.Failure;
import java.nio.charset.Charset;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.zip.CRC32C;

/**
 * An uploaded spreadsheet.
 *
 * @param encoding the character encoding of a text file without a byte order mark; empty for UTF-8
 */
public record Upload(ByteString file, String encoding, Mapping mapping, InvalidRows invalidRows) {

    /** What an import does if some rows are invalid. */
    public enum InvalidRows {
        /** Nothing is imported. */
        REFUSE,
        /** The valid rows are imported, and the report includes the invalid rows as an Excel workbook. */
        SKIP_TO_XLSX,
        SKIP_TO_CSV
    }

    /** The maximum size of a file. 200,000 reservations with all columns take about 22 MiB as CSV. */
    public static final int FILE_BYTES_MAX = 32 << 20;

    private static final int SMALL_FILE_BYTES_MAX = 64 << 10;

    public Upload(ByteString file, String encoding) {
        this(file, encoding, Mapping.NONE);
    }

    public Upload(ByteString file, String encoding, Mapping mapping) {
        this(file, encoding, mapping, InvalidRows.REFUSE);
    }

    /**
     * Returns whether this is a small text file. A workbook (a ZIP file, starting with "PK") never counts as small,
     * because it may be much larger when unpacked.
     */
    boolean isSmall() {
        return file.size() <= SMALL_FILE_BYTES_MAX && !file.startsWith(ByteString.copyFromUtf8("PK"));
    }

    /** Returns a failure if the file or the mapping is too large, or the encoding or the title row is invalid. */
    Optional<Failure> validate() {
        if (file.size() > FILE_BYTES_MAX) {
            String text = "the file has more than " + FILE_BYTES_MAX + " bytes";
            return Optional.of(new Failure.Invalid(
                    Failure.InvalidReason.BAD_VALUE, "file", text, OptionalLong.of(FILE_BYTES_MAX)));
        }
        if (mapping.titleRow() < 0) {
            return Optional.of(
                    Failure.Invalid.of(Failure.InvalidReason.BAD_VALUE, "title_row", "rows are numbered from 1"));
        }
        if (mapping.titleRow() > 0 && !mapping.hasTitles()) {
            return Optional.of(Failure.Invalid.of(
                    Failure.InvalidReason.BAD_VALUE, "title_row", "a file without titles has no row of titles"));
        }
        try {
            charset();
            return mapping.exceededLimit()
                    .map(why -> Failure.Invalid.of(
                            Failure.InvalidReason.BAD_VALUE, "columns", "the mapping is too large: " + why));
        } catch (IllegalArgumentException e) {
            return Optional.of(
                    Failure.Invalid.of(Failure.InvalidReason.BAD_VALUE, "encoding", "unknown encoding: " + encoding));
        }
    }

    Optional<Charset> charset() {
        return TextFile.charsetNamed(encoding);
    }

    long checksum() {
        var checksum = new CRC32C();
        file.asReadOnlyByteBufferList().forEach(checksum::update);
        return checksum.getValue();
    }
}
