package dlsms.service.grpc;

import io.grpc.Compressor;
import io.grpc.CompressorRegistry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.zip.GZIPOutputStream;

/** A gRPC compressor that reuses the compressed form of a response across callers. */
public final class Gzip implements Compressor {

    /** The encoding's name in gRPC. */
    static final String ENCODING_NAME = "gzip";

    private Gzip() {}

    /** Returns a compressor registry for servers that serialize responses with {@link ResponseMarshaller}. */
    public static CompressorRegistry registry() {
        CompressorRegistry registry = CompressorRegistry.newEmptyInstance();
        registry.register(new Gzip());
        return registry;
    }

    public static byte[] compressed(byte[] uncompressedBytes) {
        var bytes = new ByteArrayOutputStream(uncompressedBytes.length / 8);
        try (var gzip = new GZIPOutputStream(bytes)) {
            gzip.write(uncompressedBytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    @Override
    public String getMessageEncoding() {
        return ENCODING_NAME;
    }

    @Override
    public OutputStream compress(OutputStream target) {
        return new CompressingStream(target);
    }

    /** Compresses the bytes written to it, except for those passed to {@link #writeCompressed}. */
    static final class CompressingStream extends OutputStream {

        private final OutputStream target;
        private Optional<GZIPOutputStream> gzip = Optional.empty();

        private CompressingStream(OutputStream target) {
            this.target = target;
        }

        /** Writes a whole message that is already compressed. */
        void writeCompressed(byte[] message) throws IOException {
            target.write(message);
        }

        @Override
        public void write(int value) throws IOException {
            gzipStream().write(value);
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            gzipStream().write(bytes, from, length);
        }

        private GZIPOutputStream gzipStream() throws IOException {
            if (gzip.isEmpty()) {
                gzip = Optional.of(new GZIPOutputStream(target));
            }
            return gzip.get();
        }

        @Override
        public void close() throws IOException {
            if (gzip.isPresent()) {
                gzip.get().close();
            } else {
                target.close();
            }
        }
    }
}
