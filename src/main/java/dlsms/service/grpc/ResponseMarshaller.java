package dlsms.service.grpc;

import com.google.protobuf.MessageLite;
import io.grpc.Drainable;
import io.grpc.KnownLength;
import io.grpc.MethodDescriptor;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Serializes responses. A large response that many callers receive, such as a seat list, is serialized only once. */
final class ResponseMarshaller<T extends MessageLite> implements MethodDescriptor.Marshaller<T> {

    /** The minimum size of a cached response. Serializing a smaller one is faster than a cache lookup. */
    private static final int CACHED_RESPONSE_BYTES_MIN = 8_192;

    private static final int CACHE_SIZE = 4;

    private final MethodDescriptor.Marshaller<T> delegate;
    private final IdentityCache<T, EncodedMessage> cache = new IdentityCache<>(CACHE_SIZE, ResponseMarshaller::encode);

    private ResponseMarshaller(MethodDescriptor.Marshaller<T> plain) {
        this.delegate = plain;
    }

    /** Returns a copy of the service that serializes its responses with this class. */
    static ServerServiceDefinition wrap(ServerServiceDefinition service) {
        List<ServerMethodDefinition<?, ?>> methods = new ArrayList<>();
        service.getMethods().forEach(method -> methods.add(wrapMethod(method)));
        var descriptor = ServiceDescriptor.newBuilder(
                        service.getServiceDescriptor().getName())
                .setSchemaDescriptor(service.getServiceDescriptor().getSchemaDescriptor());
        methods.forEach(method -> descriptor.addMethod(method.getMethodDescriptor()));
        var wrapped = ServerServiceDefinition.builder(descriptor.build());
        methods.forEach(wrapped::addMethod);
        return wrapped.build();
    }

    // The casts are safe, because all our services use protobuf messages.
    @SuppressWarnings("unchecked")
    private static <Q, R> ServerMethodDefinition<Q, R> wrapMethod(ServerMethodDefinition<Q, R> method) {
        MethodDescriptor<Q, R> descriptor = method.getMethodDescriptor();
        var plain = (MethodDescriptor.Marshaller<MessageLite>) descriptor.getResponseMarshaller();
        var wrapped = (MethodDescriptor.Marshaller<R>) new ResponseMarshaller<>(plain);
        return ServerMethodDefinition.create(
                descriptor.toBuilder(descriptor.getRequestMarshaller(), wrapped).build(),
                method.getServerCallHandler());
    }

    @Override
    public InputStream stream(T message) {
        return new MessageStream(
                message.getSerializedSize() < CACHED_RESPONSE_BYTES_MIN ? encode(message) : cache.get(message));
    }

    private static EncodedMessage encode(MessageLite message) {
        return new EncodedMessage(message.toByteArray());
    }

    @Override
    public T parse(InputStream stream) {
        return delegate.parse(stream);
    }

    /** A serialized message. The compressed form is created when the first caller asks for it. */
    private static final class EncodedMessage {

        private final byte[] uncompressedBytes;
        private Optional<byte[]> gzipBytes = Optional.empty();

        EncodedMessage(byte[] uncompressedBytes) {
            this.uncompressedBytes = uncompressedBytes;
        }

        synchronized byte[] gzipBytes() {
            byte[] compressedBytes = gzipBytes.orElseGet(() -> Gzip.compressed(uncompressedBytes));
            gzipBytes = Optional.of(compressedBytes);
            return compressedBytes;
        }
    }

    /** A stream over a serialized message, which gRPC can drain without copying it to a buffer first. */
    private static final class MessageStream extends ByteArrayInputStream implements KnownLength, Drainable {

        private final EncodedMessage message;

        MessageStream(EncodedMessage message) {
            super(message.uncompressedBytes);
            this.message = message;
        }

        @Override
        public int drainTo(OutputStream target) throws IOException {
            int size = available();
            if (target instanceof Gzip.CompressingStream gzipStream && pos == 0) {
                gzipStream.writeCompressed(message.gzipBytes());
            } else {
                target.write(buf, pos, size);
            }
            pos += size;
            return size;
        }
    }
}
