package dlsms.http;

import dlsms.engine.hash.Sha256;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;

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

    /** On lists of seats, this level needs two fifths of the default level's time, for 1.5 times the size. */
    private static final int FAST_COMPRESSION_LEVEL = 3;

    private final int size;
    private final Supplier<byte[]> uncompressed;
    private final Supplier<byte[]> deflated;
    private final Supplier<byte[]> fingerprint;

    BodyPart(byte[] bytes) {
        boolean isShort = bytes.length < COMPRESSION_BYTES_MIN;
        size = bytes.length;
        uncompressed = () -> bytes;
        deflated = new LazyValue<>(() -> isShort ? storedBlock(bytes) : compress(bytes));
        fingerprint =
                isShort ? uncompressed : new LazyValue<>(() -> Sha256.digest().digest(bytes));
    }

    private BodyPart(byte[] compressed, int uncompressedSize) {
        size = uncompressedSize;
        uncompressed = () -> decompress(compressed, uncompressedSize);
        deflated = () -> compressed;
        fingerprint = new LazyValue<>(() -> Sha256.digest().digest(compressed));
    }

    /** Creates a part from the first bytes of a buffer. It keeps only their compressed form. */
    static BodyPart compressedOnly(byte[] buffer, int size) {
        return new BodyPart(compress(buffer, size, FAST_COMPRESSION_LEVEL), size);
    }

    /** Returns the size without compression. */
    static int sizeOf(List<BodyPart> parts) {
        int size = 0;
        for (BodyPart part : parts) {
            size += part.size;
        }
        return size;
    }

    byte[] uncompressed() {
        return uncompressed.get();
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
        return fingerprint.get();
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
        return compress(uncompressed, uncompressed.length, Deflater.DEFAULT_COMPRESSION);
    }

    private static byte[] compress(byte[] uncompressed, int length, int level) {
        try (var deflater = new Deflater(level, true)) {
            deflater.setInput(uncompressed, 0, length);
            byte[] bytes = new byte[length / 8 + 512];
            int size = deflater.deflate(bytes, 0, bytes.length, Deflater.SYNC_FLUSH);
            while (size == bytes.length) { // a full buffer means that more output may follow
                bytes = Arrays.copyOf(bytes, 2 * bytes.length);
                size += deflater.deflate(bytes, size, bytes.length - size, Deflater.SYNC_FLUSH);
            }
            return Arrays.copyOf(bytes, size);
        }
    }

    private static byte[] decompress(byte[] compressed, int size) {
        try (var inflater = new Inflater(true)) {
            inflater.setInput(compressed);
            byte[] bytes = new byte[size];
            inflater.inflate(bytes);
            return bytes;
        } catch (DataFormatException e) {
            throw new IllegalStateException("a part that was just compressed can't be read", e);
        }
    }
}
