package dlsms.feature.reservations;

import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.UserId;
import dlsms.feature.account.Accounts;
import dlsms.service.Call;
import dlsms.service.grpc.Convert;
import dlsms.service.grpc.Replies;
import dlsms.wire.v1.AnswerInvitationRequest;
import dlsms.wire.v1.DecideApprovalRequest;
import dlsms.wire.v1.ListApprovalsRequest;
import dlsms.wire.v1.ListApprovalsResponse;
import dlsms.wire.v1.ListInvitationsRequest;
import dlsms.wire.v1.ListInvitationsResponse;
import dlsms.wire.v1.Reservation;
import dlsms.wire.v1.RoomServiceGrpc;
import dlsms.wire.v1.SetPartyRequest;
import io.grpc.stub.StreamObserver;

/** Implements the gRPC service dlsms.v1.RoomService. */
public final class RoomApi extends RoomServiceGrpc.RoomServiceImplBase {

    private final Rooms rooms;
    private final Reservations reservations;
    private final Accounts accounts;

    public RoomApi(Rooms rooms, Reservations reservations, Accounts accounts) {
        this.rooms = rooms;
        this.reservations = reservations;
        this.accounts = accounts;
    }

    @Override
    public void setParty(SetPartyRequest request, StreamObserver<Reservation> to) {
        var id = new ReservationId(request.getReservationId());
        Replies.send(to, incoming -> {
            Call call = incoming.callWithInputHash(request);
            var changed = rooms.changeParty(call, id, request.getPeople(), request.getGuestsList());
            return ReservationProtos.of(reservations.withDetails(incoming.read(), changed));
        });
    }

    @Override
    public void listInvitations(ListInvitationsRequest request, StreamObserver<ListInvitationsResponse> to) {
        Replies.send(to, incoming -> {
            UserId guest = accounts.resolve(incoming.read(), request.getUser());
            var response = ListInvitationsResponse.newBuilder();
            for (Reservations.Detail invitation : rooms.invitations(incoming.read(), guest)) {
                response.addReservations(ReservationProtos.forGuest(invitation, guest));
            }
            return response.build();
        });
    }

    @Override
    public void answerInvitation(AnswerInvitationRequest request, StreamObserver<Reservation> to) {
        var id = new ReservationId(request.getReservationId());
        Replies.send(to, incoming -> {
            Convert.requireSet(request.hasAccept(), "accept");
            UserId guest = accounts.resolve(incoming.read(), request.getUser());
            var answered =
                    rooms.answerInvitation(incoming.call(""), id, guest, request.getAccept(), request.getWholeSeries());
            return ReservationProtos.forGuest(reservations.withDetails(incoming.read(), answered), guest);
        });
    }

    @Override
    public void listApprovals(ListApprovalsRequest request, StreamObserver<ListApprovalsResponse> to) {
        Replies.sendList(
                to,
                incoming -> rooms.approvals(incoming.read(), request.getBranch()),
                all -> ListApprovalsResponse.newBuilder()
                        .addAllReservations(
                                all.stream().map(ReservationProtos::of).toList())
                        .build());
    }

    @Override
    public void decideApproval(DecideApprovalRequest request, StreamObserver<Reservation> to) {
        var id = new ReservationId(request.getReservationId());
        Replies.send(to, incoming -> {
            Convert.requireSet(request.hasApprove(), "approve");
            Call call = incoming.call("").withReason(request.getReason());
            var decided = rooms.decideApproval(call, id, request.getApprove(), request.getWholeSeries());
            return ReservationProtos.of(reservations.withDetails(incoming.read(), decided));
        });
    }
}
