package dlsms.http;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.MessageOrBuilder;
import com.google.protobuf.util.JsonFormat;
import com.google.protobuf.util.JsonFormat.TypeRegistry;
import dlsms.engine.hash.Sha256;
import dlsms.service.grpc.Gzip;
import io.vertx.core.buffer.Buffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * A protobuf message encoded as an HTTP response body.
 *
 * @param plain the message as JSON
 * @param gzip the compressed JSON, or empty if compression is not worthwhile
 * @param tag the ETag, which changes whenever the message does
 */
record EncodedMessage(Buffer plain, Buffer gzip, String tag) {

    /** The minimum size of a body to compress. A smaller body fits into one packet anyway. */
    private static final int GZIP_BYTES_MIN = 1_400;

    private static final int TAG_BYTES = 12;

    private static final JsonFormat.Printer PRINTER = JsonFormat.printer()
            .usingTypeRegistry(TypeRegistry.getEmptyTypeRegistry())
            .preservingProtoFieldNames()
            .alwaysPrintFieldsWithNoPresence()
            .omittingInsignificantWhitespace();

    static EncodedMessage of(Message message) {
        return of(json(message));
    }

    static EncodedMessage of(String text) {
        byte[] plain = text.getBytes(StandardCharsets.UTF_8);
        return new EncodedMessage(
                Buffer.buffer(plain),
                plain.length < GZIP_BYTES_MIN ? Buffer.buffer() : Buffer.buffer(Gzip.compressed(plain)),
                tag(plain));
    }

    static String json(MessageOrBuilder message) {
        try {
            return PRINTER.print(message);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("a message of ours can always be written", e);
        }
    }

    private static String tag(byte[] plain) {
        byte[] hash = Sha256.digest().digest(plain);
        // The ETag is weak because the compressed form shares it.
        return "W/\"" + HexFormat.of().formatHex(hash, 0, TAG_BYTES) + "\"";
    }
}
