package dlsms.core.backup;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;

/**
 * The format of a backup file. The numbers in parentheses are sizes in bytes.
 *
 * <p>The file starts with {@link #MAGIC}, the format version (1), the header's length (4) and the header, a
 * {@link BackupInfo}.
 *
 * <p>Each chunk then has its original length (4), its compressed length (4) and its data. The data is deflated if that
 * makes it shorter.
 *
 * <p>The state ends with a chunk length of 0 (4), the number of chunks (8), and the SHA-256 hash of all preceding bytes
 * (32). An {@link ActivityArchive} may follow.
 */
final class BackupFormat {

    static final byte[] MAGIC = "DLSMS-BACKUP".getBytes(StandardCharsets.US_ASCII);
    static final byte FORMAT_VERSION = 1;
    static final int HEADER_BYTES_MAX = 64 << 10;
    static final int DIGEST_BYTES = 32;

    private BackupFormat() {}

    /** Returns the deflated chunk, or the chunk itself if deflating doesn't make it shorter. */
    static byte[] compress(byte[] chunk) {
        var deflater = new Deflater(Deflater.BEST_SPEED);
        try {
            deflater.setInput(chunk);
            deflater.finish();
            byte[] buffer = new byte[chunk.length];
            int length = deflater.deflate(buffer);
            return deflater.finished() && length < chunk.length ? Arrays.copyOf(buffer, length) : chunk;
        } finally {
            deflater.end();
        }
    }

    /** @throws DataFormatException if the bytes don't inflate to exactly {@code length} bytes */
    static byte[] decompress(byte[] compressed, int length) throws DataFormatException {
        if (compressed.length == length) {
            return compressed;
        }
        var inflater = new Inflater();
        try {
            inflater.setInput(compressed);
            byte[] chunk = new byte[length];
            int total = 0;
            int inflatedBytes = inflater.inflate(chunk);
            while (inflatedBytes > 0) {
                total += inflatedBytes;
                inflatedBytes = inflater.inflate(chunk, total, length - total);
            }
            if (total != length || inflater.getRemaining() > 0) {
                throw new DataFormatException(total + " bytes, expected " + length);
            }
            return chunk;
        } finally {
            inflater.end();
        }
    }
}
