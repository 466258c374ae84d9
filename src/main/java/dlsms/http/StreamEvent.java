package dlsms.http;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.vertx.core.buffer.Buffer;
import java.nio.charset.StandardCharsets;

/**
 * A chunk of an event stream, in plain and compressed form. A compressed chunk doesn't depend on earlier chunks, so all
 * readers can share it, no matter when they connected.
 */
final class StreamEvent {

    /** Tells browsers to reconnect one second after losing the connection. */
    private static final BodyPart RETRY_DIRECTIVE = new BodyPart("retry: 1000\n\n".getBytes(StandardCharsets.UTF_8));

    /** A keepalive comment, which clients ignore. */
    static final StreamEvent KEEPALIVE = of(": keepalive\n\n");

    private final Encoding plain;
    private final Encoding gzip;

    /**
     * @param withPreamble the bytes to send if this is the first event of a stream. They include the stream's preamble,
     *     which saves a separate write
     */
    record Encoding(Buffer withPreamble, Buffer withoutPreamble) {

        private static Encoding of(Buffer preamble, byte[] event) {
            Buffer all = Buffer.buffer(preamble.length() + event.length)
                    .appendBuffer(preamble)
                    .appendBytes(event);
            return new Encoding(all, all.slice(preamble.length(), all.length()));
        }
    }

    private StreamEvent(byte[] event) {
        plain = Encoding.of(Buffer.buffer(RETRY_DIRECTIVE.uncompressed()), event);
        gzip = Encoding.of(
                Buffer.buffer(BodyPart.GZIP_HEADER).appendBytes(RETRY_DIRECTIVE.deflated()), BodyPart.compress(event));
    }

    /** Encodes a message as an event. Uses the message's {@code index} field, if there is one, as the event id. */
    static StreamEvent of(Message message) {
        JsonBytes text = JsonPrinter.print(message, new JsonBytes().add(eventPrefix(message)));
        return new StreamEvent(text.add("\n\n").takeBytes());
    }

    private static String eventPrefix(Message message) {
        FieldDescriptor index = message.getDescriptorForType().findFieldByName("index");
        return index == null ? "data: " : "id: " + message.getField(index) + "\ndata: ";
    }

    static StreamEvent of(String text) {
        return new StreamEvent(text.getBytes(StandardCharsets.UTF_8));
    }

    Encoding encoding(boolean isCompressed) {
        return isCompressed ? gzip : plain;
    }
}
