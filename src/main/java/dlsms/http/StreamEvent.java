package dlsms.http;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * A chunk of an event stream, in plain and compressed form. A compressed chunk doesn't depend on earlier chunks, so all
 * readers can share it, no matter when they connected.
 */
final class StreamEvent {

    /** Tells browsers to reconnect one second after losing the connection. */
    private static final BodyPart RETRY_DIRECTIVE = new BodyPart("retry: 1000\n\n".getBytes(StandardCharsets.UTF_8));

    /** A keepalive comment, which clients ignore. */
    static final StreamEvent KEEPALIVE = of(": keepalive\n\n");

    private final List<BodyPart> parts;
    private final Optional<Encoding> plain; // empty for a long event, which is kept only in compressed form
    private final Encoding gzip;

    /**
     * @param withPreamble the bytes to send if this is the first event of a stream. They include the stream's preamble,
     *     which saves a separate write
     */
    private record Encoding(Buffer withPreamble, Buffer withoutPreamble) {

        private static Encoding of(Buffer preamble, List<byte[]> event) {
            int size = event.stream().mapToInt(part -> part.length).sum();
            Buffer all = Buffer.buffer(preamble.length() + size).appendBuffer(preamble);
            event.forEach(all::appendBytes);
            return new Encoding(all, all.slice(preamble.length(), all.length()));
        }
    }

    private StreamEvent(List<BodyPart> parts) {
        this.parts = parts;
        Buffer gzipPreamble = Buffer.buffer(BodyPart.GZIP_HEADER).appendBytes(RETRY_DIRECTIVE.deflated());
        if (parts.size() == 1) {
            byte[] event = parts.getFirst().uncompressed();
            plain = Optional.of(Encoding.of(Buffer.buffer(RETRY_DIRECTIVE.uncompressed()), List.of(event)));
            gzip = Encoding.of(gzipPreamble, List.of(BodyPart.compress(event)));
        } else {
            plain = Optional.empty();
            gzip = Encoding.of(
                    gzipPreamble, parts.stream().map(BodyPart::deflated).toList());
        }
    }

    /** Encodes a message as an event. Uses the message's {@code index} field, if there is one, as the event id. */
    static StreamEvent of(Message message) {
        JsonBytes text = JsonPrinter.print(message, new JsonBytes().add(eventPrefix(message)));
        return new StreamEvent(text.add("\n\n").takeParts());
    }

    private static String eventPrefix(Message message) {
        FieldDescriptor index = message.getDescriptorForType().findFieldByName("index");
        return index == null ? "data: " : "id: " + message.getField(index) + "\ndata: ";
    }

    static StreamEvent of(String text) {
        return new StreamEvent(new JsonBytes().add(text).takeParts());
    }

    /** Writes the event. The next one may be written when the result is complete. Must be called on the event loop. */
    Future<Void> writeTo(HttpServerResponse response, boolean isCompressed) {
        boolean isFirst = !response.headWritten();
        if (isCompressed || plain.isPresent()) {
            Encoding encoding = isCompressed ? gzip : plain.get();
            response.write(isFirst ? encoding.withPreamble() : encoding.withoutPreamble());
            return Future.succeededFuture();
        }
        if (isFirst) {
            response.write(Buffer.buffer(RETRY_DIRECTIVE.uncompressed()));
        }
        return Responses.writeUncompressed(parts.iterator(), response);
    }
}
