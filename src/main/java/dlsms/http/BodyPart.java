package dlsms.http;

import dlsms.engine.hash.Sha256;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.zip.Deflater;

/**
 * A part of a response body. Each part is compressed independently of the others, so its compressed form can be
 * computed once and inserted into any gzip stream. Callers must not change the arrays. Thread-safe.
 */
final class BodyPart {

    /** The header of a gzip stream, without a file name or time. */
    static final byte[] GZIP_HEADER = {0x1f, (byte) 0x8b, Deflater.DEFLATED, 0, 0, 0, 0, 0, 0, 0};

    /** The minimum size to compress. A shorter part fits into one packet anyway. */
    static final int COMPRESSION_BYTES_MIN = 1_400;

    private static final int STORED_HEADER_BYTES = 5;

    private final byte[] uncompressed;
    private final LazyValue<byte[]> deflated;
    private final LazyValue<byte[]> hash;

    BodyPart(byte[] uncompressed) {
        this.uncompressed = uncompressed;
        deflated = new LazyValue<>(
                () -> uncompressed.length < COMPRESSION_BYTES_MIN ? storedBlock(uncompressed) : compress(uncompressed));
        hash = new LazyValue<>(() -> Sha256.digest().digest(uncompressed));
    }

    byte[] uncompressed() {
        return uncompressed;
    }

    /**
     * Returns this part as deflate blocks that end at a byte boundary. No block is marked as final, so other parts can
     * follow.
     */
    byte[] deflated() {
        return deflated.get();
    }

    /**
     * Returns the bytes that this part contributes to the ETag: a hash of the content if the part is long, or else the
     * content itself.
     */
    byte[] fingerprint() {
        return uncompressed.length < COMPRESSION_BYTES_MIN ? uncompressed : hash.get();
    }

    /** Returns a block without compression (RFC 1951, 3.2.4). */
    private static byte[] storedBlock(byte[] uncompressed) {
        return ByteBuffer.allocate(STORED_HEADER_BYTES + uncompressed.length)
                .order(ByteOrder.LITTLE_ENDIAN)
                .put((byte) 0)
                .putShort((short) uncompressed.length)
                .putShort((short) ~uncompressed.length)
                .put(uncompressed)
                .array();
    }

    /** Like {@link #deflated}, but also compresses input that is shorter than {@link #COMPRESSION_BYTES_MIN}. */
    static byte[] compress(byte[] uncompressed) {
        try (var deflater = new Deflater(Deflater.DEFAULT_COMPRESSION, true)) {
            deflater.setInput(uncompressed);
            byte[] bytes = new byte[uncompressed.length / 8 + 512];
            int size = deflater.deflate(bytes, 0, bytes.length, Deflater.SYNC_FLUSH);
            while (size == bytes.length) { // a full buffer means that more output may follow
                bytes = Arrays.copyOf(bytes, 2 * bytes.length);
                size += deflater.deflate(bytes, size, bytes.length - size, Deflater.SYNC_FLUSH);
            }
            return Arrays.copyOf(bytes, size);
        }
    }
}
