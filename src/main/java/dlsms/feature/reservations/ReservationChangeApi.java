package dlsms.feature.reservations;

import dlsms.core.model.command.ChangeReservations;
import dlsms.core.model.value.MessageChannel;
import dlsms.service.Blocking;
import dlsms.service.Call;
import dlsms.service.grpc.Replies;
import dlsms.wire.v1.ChangeReservationsRequest;
import dlsms.wire.v1.ChangeReservationsResponse;
import dlsms.wire.v1.ReservationChangeServiceGrpc;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Set;

/** Implements the gRPC service dlsms.v1.ReservationChangeService. */
public final class ReservationChangeApi extends ReservationChangeServiceGrpc.ReservationChangeServiceImplBase {

    private final ChangeLists changeLists;
    private final Set<MessageChannel> channels;

    /** @param channels the channels that this node sends through */
    public ReservationChangeApi(ChangeLists changeLists, Set<MessageChannel> channels) {
        this.changeLists = changeLists;
        this.channels = channels;
    }

    @Override
    public void changeReservations(ChangeReservationsRequest request, StreamObserver<ChangeReservationsResponse> to) {
        Replies.send(to, incoming -> {
            ChangeReservations command = ChangeLists.command(
                    request.getChangesList().stream()
                            .map(ChangeListProtos::parse)
                            .toList(),
                    request.getPreviewToken());
            if (request.getValidateOnly()) {
                Call call = incoming.read().withReason(request.getReason());
                ChangeLists.Preview preview =
                        changeLists.preview(call, changeLists.withProofs(call, command, request.getCode()));
                return Blocking.compute(() -> ChangeListProtos.of(preview, call.actor(), channels));
            }
            Call call = incoming.callWithInputHash(request).withReason(request.getReason());
            List<Reservations.Detail> results =
                    changeLists.apply(call, changeLists.withProofs(call, command, request.getCode()));
            return Blocking.compute(() -> ChangeReservationsResponse.newBuilder()
                    .addAllReservations(results.stream()
                            .map(each -> ReservationProtos.forCaller(each, call.actor()))
                            .toList())
                    .build());
        });
    }
}
