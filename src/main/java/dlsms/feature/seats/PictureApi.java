package dlsms.feature.seats;

import com.google.api.HttpBody;
import com.google.protobuf.ByteString;
import dlsms.core.model.Scope;
import dlsms.core.model.value.SeatId;
import dlsms.net.gate.Limit;
import dlsms.net.gate.Permit;
import dlsms.net.gate.Permits;
import dlsms.service.Failure;
import dlsms.service.FailureException;
import dlsms.service.grpc.DirectCalls;
import dlsms.service.grpc.Replies;
import dlsms.wire.v1.GetPictureFileRequest;
import dlsms.wire.v1.Picture;
import dlsms.wire.v1.PictureServiceGrpc;
import dlsms.wire.v1.SetAreaPictureRequest;
import dlsms.wire.v1.SetSeatPictureRequest;
import io.grpc.Context;
import io.grpc.stub.StreamObserver;
import java.util.Optional;

/** Implements the gRPC service dlsms.v1.PictureService. */
public final class PictureApi extends PictureServiceGrpc.PictureServiceImplBase {

    private final Pictures pictures;
    private final Permits permits;

    public PictureApi(Pictures pictures, Permits permits) {
        this.pictures = pictures;
        this.permits = permits;
    }

    @Override
    public void setAreaPicture(SetAreaPictureRequest request, StreamObserver<Picture> to) {
        Replies.send(
                to,
                incoming -> toProto(pictures.set(
                        incoming.call(""),
                        new Scope(request.getBranch(), request.getArea()),
                        content(request.hasContent(), request.getContent()),
                        request.getDescriptionsMap())));
    }

    @Override
    public void setSeatPicture(SetSeatPictureRequest request, StreamObserver<Picture> to) {
        Replies.send(
                to,
                incoming -> toProto(pictures.set(
                        incoming.call(""),
                        new SeatId(request.getSeatId()),
                        content(request.hasContent(), request.getContent()),
                        request.getDescriptionsMap())));
    }

    private static Optional<byte[]> content(boolean isSet, ByteString content) {
        return isSet ? Optional.of(content.toByteArray()) : Optional.empty();
    }

    @Override
    public void getPictureFile(GetPictureFileRequest request, StreamObserver<HttpBody> to) {
        Optional<Limit> reachedLimit = DirectCalls.isInDirectCall() ? Optional.empty() : acquirePermit();
        Replies.send(to, incoming -> {
            if (reachedLimit.isPresent()) {
                throw new FailureException(Failure.Busy.of(reachedLimit.get()));
            }
            return pictures.readFile(incoming.read(), request.getHash());
        });
    }

    /** Acquires a download permit for the current call. Returns the exceeded limit, or empty on success. */
    private Optional<Limit> acquirePermit() {
        Permit permit = permits.acquirePictureDownload();
        // The context ends when the response has been written, or when the caller has gone.
        Context.current().addListener(ended -> permit.release(), Runnable::run);
        return permit.refusingLimit();
    }

    static Picture toProto(dlsms.core.model.Picture picture) {
        return Picture.newBuilder()
                .setHash(picture.file().hash())
                .setWidth(picture.file().width())
                .setHeight(picture.file().height())
                .putAllDescriptions(picture.descriptions())
                .build();
    }
}
