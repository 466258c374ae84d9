package dlsms.service.grpc;

import dlsms.wire.library.AuthServiceGrpc;
import dlsms.wire.library.NotifyServiceGrpc;
import dlsms.wire.library.OperationServiceGrpc;
import dlsms.wire.library.OperatorServiceGrpc;
import dlsms.wire.library.ReservationServiceGrpc;
import dlsms.wire.library.SeatServiceGrpc;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import java.util.concurrent.atomic.AtomicReference;

/** A gRPC client with its own metadata, which records the headers and trailers of the last response. */
public final class Caller {

    private final Channel channel;
    private final Metadata requestHeaders;
    private final AtomicReference<Metadata> headers = new AtomicReference<>();
    private final AtomicReference<Metadata> trailers = new AtomicReference<>();
    private final Channel interceptedChannel;

    public Caller(Channel channel) {
        this(channel, new Metadata());
    }

    private Caller(Channel channel, Metadata shown) {
        this.channel = channel;
        this.requestHeaders = shown;
        this.interceptedChannel = ClientInterceptors.intercept(
                channel,
                MetadataUtils.newCaptureMetadataInterceptor(headers, trailers),
                MetadataUtils.newAttachHeadersInterceptor(shown));
    }

    public Caller with(String name, String value) {
        var more = new Metadata();
        more.merge(requestHeaders);
        more.put(Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER), value);
        return new Caller(channel, more);
    }

    public Caller withToken(String token) {
        return with("authorization", "Bearer " + token);
    }

    public Caller withChannel(Channel other) {
        return new Caller(other, requestHeaders);
    }

    /** Returns the log index from the last response's trailer, or -1 if it has none. */
    public long logIndex() {
        String text = trailers.get().get(Metadata.Key.of("x-dlsms-index", Metadata.ASCII_STRING_MARSHALLER));
        return text == null ? -1 : Long.parseLong(text);
    }

    /** Returns the compression of the last response. */
    public String encoding() {
        return headers.get().get(Metadata.Key.of("grpc-encoding", Metadata.ASCII_STRING_MARSHALLER));
    }

    public Channel channel() {
        return interceptedChannel;
    }

    public AuthServiceGrpc.AuthServiceBlockingStub auth() {
        return AuthServiceGrpc.newBlockingStub(interceptedChannel);
    }

    public SeatServiceGrpc.SeatServiceBlockingStub seats() {
        return SeatServiceGrpc.newBlockingStub(interceptedChannel);
    }

    public ReservationServiceGrpc.ReservationServiceBlockingStub reservations() {
        return ReservationServiceGrpc.newBlockingStub(interceptedChannel);
    }

    public NotifyServiceGrpc.NotifyServiceBlockingStub waitlist() {
        return NotifyServiceGrpc.newBlockingStub(interceptedChannel);
    }

    public OperationServiceGrpc.OperationServiceBlockingStub operations() {
        return OperationServiceGrpc.newBlockingStub(interceptedChannel);
    }

    public OperatorServiceGrpc.OperatorServiceBlockingStub operator() {
        return OperatorServiceGrpc.newBlockingStub(interceptedChannel);
    }
}
