package dlsms.feature.reservations;

import dlsms.core.model.value.ReservationId;
import dlsms.feature.account.Accounts;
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
        Replies.send(
                to,
                incoming -> rooms.changeParty(
                                incoming.callWithInputHash(request), id, request.getPeople(), request.getGuestsList())
                        .thenCompose(written -> reservations.withDetails(incoming.read(), written)),
                ReservationProtos::of);
    }

    @Override
    public void listInvitations(ListInvitationsRequest request, StreamObserver<ListInvitationsResponse> to) {
        Replies.send(
                to,
                incoming -> accounts.withUser(
                        incoming.read(),
                        request.getUser(),
                        guest -> rooms.invitations(incoming.read(), guest)
                                .thenApply(found -> found.map(all -> all.stream()
                                        .map(each -> ReservationProtos.forGuest(each, guest))
                                        .toList()))),
                all -> ListInvitationsResponse.newBuilder()
                        .addAllReservations(all)
                        .build());
    }

    @Override
    public void answerInvitation(AnswerInvitationRequest request, StreamObserver<Reservation> to) {
        var id = new ReservationId(request.getReservationId());
        Replies.send(
                to,
                incoming -> Convert.requireSet(request.hasAccept(), "accept")
                        .then(valid -> accounts.resolve(incoming.read(), request.getUser()))
                        .thenCompose(result -> result.then(guest -> rooms.answerInvitation(
                                        incoming.call(""), id, guest, request.getAccept(), request.getWholeSeries())
                                .thenCompose(written -> reservations.withDetails(incoming.read(), written))
                                .thenApply(found -> found.map(detail -> ReservationProtos.forGuest(detail, guest))))),
                answer -> answer);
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
        Replies.send(
                to,
                incoming -> Convert.requireSet(request.hasApprove(), "approve")
                        .then(valid -> rooms.decideApproval(
                                incoming.call("").withReason(request.getReason()),
                                id,
                                request.getApprove(),
                                request.getWholeSeries()))
                        .thenCompose(written -> reservations.withDetails(incoming.read(), written)),
                ReservationProtos::of);
    }
}
