package dlsms.bench;

import io.grpc.MethodDescriptor;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;

/**
 * A marshaller that discards answers without parsing them. Parsing 2,000 seats costs about as much as sending them, and
 * the load generator shares the CPU with the servers.
 */
final class DiscardingMarshaller implements MethodDescriptor.Marshaller<Integer> {

    private DiscardingMarshaller() {}

    /** Returns a variant of the method whose answer is only its size in bytes. */
    static <Q, A> MethodDescriptor<Q, Integer> unparsed(MethodDescriptor<Q, A> method) {
        return method.toBuilder(method.getRequestMarshaller(), new DiscardingMarshaller())
                .build();
    }

    @Override
    public InputStream stream(Integer value) {
        throw new IllegalStateException("only answers are made of this");
    }

    @Override
    public Integer parse(InputStream answer) {
        try {
            return answer.available();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
