package dlsms.service.grpc;

import com.google.protobuf.Message;
import dlsms.service.Basis;
import dlsms.service.Gateway;
import dlsms.service.Problem;
import io.grpc.ForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Adds a log index to the trailers of each response and error: the index of the write's entry, or the index at which
 * the read was served. Also marks responses to repeated requests.
 */
final class IndexedCall<Q, R> extends ForwardingServerCall.SimpleForwardingServerCall<Q, R> {

    static final Metadata.Key<String> INDEX_KEY = Metadata.Key.of("x-dlsms-index", Metadata.ASCII_STRING_MARSHALLER);

    /** The trailer that marks a replayed response to a duplicate request. */
    static final Metadata.Key<String> REPLAYED_KEY =
            Metadata.Key.of("x-dlsms-replayed", Metadata.ASCII_STRING_MARSHALLER);

    private final Gateway gateway;
    private final Consumer<Problem> onError;
    private volatile Optional<CallContext> context = Optional.empty();

    IndexedCall(ServerCall<Q, R> call, Gateway gateway, Consumer<Problem> onError) {
        super(call);
        this.onError = onError;
        this.gateway = gateway;
    }

    void attach(CallContext call) {
        context = Optional.of(call);
    }

    @Override
    @SuppressWarnings("unchecked") // a message's builder builds the same type
    public void sendMessage(R message) {
        super.sendMessage(isReplayed() && message instanceof Message response ? (R) markReplayed(response) : message);
    }

    /**
     * Sets the {@code replayed} field in the response and its nested messages, because not all clients read trailers.
     */
    private static Message markReplayed(Message response) {
        Message.Builder builder = response.toBuilder();
        response.getAllFields().forEach((field, value) -> {
            if (value instanceof Message part) {
                builder.setField(field, markReplayed(part));
            } else if (value instanceof List<?> parts && !field.isMapField()) {
                builder.setField(
                        field,
                        parts.stream()
                                .map(each -> each instanceof Message part ? markReplayed(part) : each)
                                .toList());
            }
        });
        Optional.ofNullable(response.getDescriptorForType().findFieldByName("replayed"))
                .ifPresent(field -> builder.setField(field, true));
        return builder.build();
    }

    @Override
    public void close(Status status, Metadata trailers) {
        trailers.put(INDEX_KEY, Long.toString(basis().map(Basis::index).orElseGet(gateway::appliedIndex)));
        if (isReplayed()) {
            trailers.put(REPLAYED_KEY, "true");
        }
        if (!status.isOk()) {
            onError.accept(GrpcErrors.problemOf(status));
        }
        super.close(status, trailers);
    }

    private boolean isReplayed() {
        return basis().filter(Basis::isReplayed).isPresent();
    }

    private Optional<Basis> basis() {
        return context.map(CallContext::basis).filter(basis -> basis.index() > 0);
    }
}
