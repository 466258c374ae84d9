package dlsms.feature.seats;

import com.google.api.HttpBody;
import com.google.protobuf.ByteString;
import dlsms.core.seat.Scope;
import dlsms.core.seat.value.SeatId;
import dlsms.service.Failure;
import dlsms.service.Result;
import dlsms.service.grpc.DirectCalls;
import dlsms.service.grpc.Replies;
import dlsms.wire.v1.GetPictureFileRequest;
import dlsms.wire.v1.Picture;
import dlsms.wire.v1.PictureServiceGrpc;
import dlsms.wire.v1.SetAreaPictureRequest;
import dlsms.wire.v1.SetSeatPictureRequest;
import io.grpc.Context;
import io.grpc.stub.StreamObserver;
import java.lang.ref.WeakReference;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;

/** Implements the gRPC service dlsms.v1.PictureService. */
public final class PictureApi extends PictureServiceGrpc.PictureServiceImplBase {

    /** gRPC keeps a copy of the file for each call until the caller has read it, unlike HTTP. */
    private static final int GRPC_DOWNLOADS_MAX = 16;

    private final Pictures pictures;
    private final Semaphore grpcDownloads = new Semaphore(GRPC_DOWNLOADS_MAX);

    /** The files that are being sent, by hash, so that a crowd of callers shares one copy. */
    private final Map<String, WeakReference<HttpBody>> inTransit = new HashMap<>();

    public PictureApi(Pictures pictures) {
        this.pictures = pictures;
    }

    @Override
    public void setAreaPicture(SetAreaPictureRequest request, StreamObserver<Picture> to) {
        Replies.send(
                to,
                incoming -> pictures.set(
                        incoming.call(""),
                        new Scope(request.getBranch(), request.getArea()),
                        content(request.hasContent(), request.getContent()),
                        request.getDescriptionsMap()),
                PictureApi::message);
    }

    @Override
    public void setSeatPicture(SetSeatPictureRequest request, StreamObserver<Picture> to) {
        Replies.send(
                to,
                incoming -> pictures.set(
                        incoming.call(""),
                        new SeatId(request.getSeatId()),
                        content(request.hasContent(), request.getContent()),
                        request.getDescriptionsMap()),
                PictureApi::message);
    }

    private static Optional<byte[]> content(boolean isSet, ByteString content) {
        return isSet ? Optional.of(content.toByteArray()) : Optional.empty();
    }

    @Override
    public void getPictureFile(GetPictureFileRequest request, StreamObserver<HttpBody> to) {
        boolean holdsPermit = !DirectCalls.isCurrent() && grpcDownloads.tryAcquire();
        Replies.send(
                to,
                incoming -> holdsPermit || DirectCalls.isCurrent()
                        ? pictures.content(incoming.read(), request.getHash())
                        : CompletableFuture.completedFuture(Result.failed(new Failure.Busy("pictureDownloadsMax"))),
                content -> shared(request.getHash(), content));
        if (holdsPermit) {
            // The context ends when the response has been written, or when the caller has gone.
            Context.current().addListener(ended -> grpcDownloads.release(), Runnable::run);
        }
    }

    private synchronized HttpBody shared(String hash, dlsms.core.seat.Picture.Content content) {
        inTransit.values().removeIf(file -> file.refersTo(null));
        HttpBody file = Optional.ofNullable(inTransit.get(hash))
                .map(WeakReference::get)
                .orElseGet(() -> HttpBody.newBuilder()
                        .setContentType(content.mediaType())
                        .setData(ByteString.copyFrom(content.bytes()))
                        .build());
        inTransit.put(hash, new WeakReference<>(file));
        return file;
    }

    static Picture message(dlsms.core.seat.Picture picture) {
        return Picture.newBuilder()
                .setHash(picture.file().hash())
                .setWidth(picture.file().width())
                .setHeight(picture.file().height())
                .putAllDescriptions(picture.descriptions())
                .build();
    }
}
