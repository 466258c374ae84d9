package dlsms.http;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.vertx.core.buffer.Buffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.zip.Deflater;

/**
 * A chunk of an event stream, in plain and compressed form. A compressed chunk doesn't depend on earlier chunks, so all
 * readers can share it, no matter when they connected.
 */
record StreamEvent(Buffer plain, Buffer gzip) {

    /** The gzip header that starts a compressed stream, without a file name or time. */
    private static final Buffer GZIP_HEADER =
            Buffer.buffer(new byte[] {0x1f, (byte) 0x8b, Deflater.DEFLATED, 0, 0, 0, 0, 0, 0, 0});

    /** The first chunk of a stream. Tells browsers to reconnect one second after losing the connection. */
    static final StreamEvent BEGIN = begin();

    /** A keepalive comment, which clients ignore. */
    static final StreamEvent ALIVE = of(": keepalive\n\n");

    private static StreamEvent begin() {
        StreamEvent retry = of("retry: 1000\n\n");
        return new StreamEvent(retry.plain(), GZIP_HEADER.copy().appendBuffer(retry.gzip()));
    }

    /** Encodes a message as an event. Uses the message's {@code index} field, if there is one, as the event id. */
    static StreamEvent of(Message message) {
        FieldDescriptor index = message.getDescriptorForType().findFieldByName("index");
        String id = index == null ? "" : "id: " + message.getField(index) + "\n";
        return of(id + "data: " + EncodedMessage.json(message) + "\n\n");
    }

    static StreamEvent of(String text) {
        byte[] plain = text.getBytes(StandardCharsets.UTF_8);
        return new StreamEvent(Buffer.buffer(plain), Buffer.buffer(deflated(plain)));
    }

    private static byte[] deflated(byte[] plain) {
        var deflater = new Deflater(Deflater.DEFAULT_COMPRESSION, true);
        try {
            deflater.setInput(plain);
            byte[] bytes = new byte[plain.length / 2 + 64];
            int size = deflater.deflate(bytes, 0, bytes.length, Deflater.SYNC_FLUSH);
            while (size == bytes.length) { // a full buffer means that more output may follow
                bytes = Arrays.copyOf(bytes, 2 * bytes.length);
                size += deflater.deflate(bytes, size, bytes.length - size, Deflater.SYNC_FLUSH);
            }
            return Arrays.copyOf(bytes, size);
        } finally {
            deflater.end();
        }
    }
}
