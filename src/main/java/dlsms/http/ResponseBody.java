package dlsms.http;

import com.google.protobuf.Message;
import dlsms.engine.hash.Sha256;
import io.vertx.core.buffer.Buffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.CRC32;

/** An HTTP response body. The plain bytes, the gzip bytes and the ETag are each computed on first use. Thread-safe. */
final class ResponseBody {

    private static final int ETAG_BYTES = 12;

    /** An empty deflate block that is marked as the last. */
    private static final byte[] LAST_BLOCK = {3, 0};

    private final List<BodyPart> parts;
    private final LazyValue<Buffer> uncompressed = new LazyValue<>(this::joinParts);
    private final LazyValue<Buffer> gzip = new LazyValue<>(this::compress);
    private final LazyValue<String> etag = new LazyValue<>(this::hash);

    ResponseBody(List<BodyPart> parts) {
        this.parts = parts;
    }

    static ResponseBody of(Message message) {
        return new ResponseBody(JsonPrinter.print(message, new JsonBytes()).takeParts());
    }

    static ResponseBody of(String text) {
        return new ResponseBody(List.of(new BodyPart(text.getBytes(StandardCharsets.UTF_8))));
    }

    /** Compresses and hashes a large body now, so that the event loop doesn't have to. */
    ResponseBody precompute() {
        gzip();
        etag();
        return this;
    }

    List<BodyPart> parts() {
        return parts;
    }

    Buffer plain() {
        return uncompressed.get();
    }

    boolean isWorthCompressing() {
        return size() >= BodyPart.COMPRESSION_BYTES_MIN;
    }

    Buffer gzip() {
        return gzip.get();
    }

    /**
     * Returns the ETag, which changes whenever the body does. It is a weak ETag, because the plain and the compressed
     * body use the same value.
     */
    String etag() {
        return etag.get();
    }

    /** Returns the size without compression. */
    int size() {
        return BodyPart.sizeOf(parts);
    }

    private Buffer joinParts() {
        Buffer all = Buffer.buffer(size());
        for (BodyPart part : parts) {
            all.appendBytes(part.uncompressed());
        }
        return all;
    }

    private Buffer compress() {
        Buffer all = Buffer.buffer(2 * BodyPart.COMPRESSION_BYTES_MIN).appendBytes(BodyPart.GZIP_HEADER);
        var checksum = new CRC32();
        for (BodyPart part : parts) {
            all.appendBytes(part.deflated());
            checksum.update(part.uncompressed());
        }
        return all.appendBytes(LAST_BLOCK)
                .appendIntLE((int) checksum.getValue())
                .appendIntLE(size());
    }

    private String hash() {
        MessageDigest all = Sha256.digest();
        for (BodyPart part : parts) {
            all.update(part.fingerprint());
        }
        return "W/\"" + HexFormat.of().formatHex(all.digest(), 0, ETAG_BYTES) + "\"";
    }
}
