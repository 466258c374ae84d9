package dlsms.original;

import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.SeatId;
import dlsms.feature.reservations.ReservationList;
import dlsms.feature.reservations.Reservations;
import dlsms.service.grpc.Replies;
import dlsms.wire.library.CancelReservationRequest;
import dlsms.wire.library.CancelReservationResponse;
import dlsms.wire.library.CheckInRequest;
import dlsms.wire.library.CheckInResponse;
import dlsms.wire.library.CreateReservationRequest;
import dlsms.wire.library.CreateReservationResponse;
import dlsms.wire.library.ExtendReservationRequest;
import dlsms.wire.library.ExtendReservationResponse;
import dlsms.wire.library.GetReservationRequest;
import dlsms.wire.library.GetReservationResponse;
import dlsms.wire.library.GetUserReservationsRequest;
import dlsms.wire.library.GetUserReservationsResponse;
import dlsms.wire.library.ListReservationsRequest;
import dlsms.wire.library.ListReservationsResponse;
import dlsms.wire.library.ReservationServiceGrpc;
import io.grpc.stub.StreamObserver;

/** Implements the original system's {@code library.ReservationService}. */
final class ReservationEndpoint extends ReservationServiceGrpc.ReservationServiceImplBase {

    private final Reservations reservations;
    private final ReservationList reservationList;

    ReservationEndpoint(Reservations reservations, ReservationList reservationList) {
        this.reservations = reservations;
        this.reservationList = reservationList;
    }

    @Override
    public void createReservation(CreateReservationRequest request, StreamObserver<CreateReservationResponse> to) {
        Replies.send(
                to,
                incoming -> reservations.reserve(
                        incoming.call(request.getRequestId()),
                        incoming.user(request.getUserId()),
                        new SeatId(request.getSeatId()),
                        request.getStartTime(),
                        request.getEndTime()),
                reserved -> CreateReservationResponse.newBuilder()
                        .setReservation(OriginalMessages.reservation(reserved))
                        .build());
    }

    @Override
    public void getReservation(GetReservationRequest request, StreamObserver<GetReservationResponse> to) {
        Replies.send(
                to,
                incoming -> reservations.get(incoming.read(), new ReservationId(request.getReservationId())),
                found -> GetReservationResponse.newBuilder()
                        .setReservation(OriginalMessages.detail(found))
                        .build());
    }

    @Override
    public void checkIn(CheckInRequest request, StreamObserver<CheckInResponse> to) {
        Replies.send(
                to,
                incoming -> reservations.checkIn(
                        incoming.call(request.getRequestId()), new ReservationId(request.getReservationId())),
                checkedIn -> CheckInResponse.newBuilder()
                        .setReservation(OriginalMessages.reservation(checkedIn))
                        .build());
    }

    @Override
    public void extendReservation(ExtendReservationRequest request, StreamObserver<ExtendReservationResponse> to) {
        Replies.send(
                to,
                incoming -> reservations.changeEnd(
                        incoming.call(request.getRequestId()),
                        new ReservationId(request.getReservationId()),
                        request.getEndTime()),
                extended -> ExtendReservationResponse.newBuilder()
                        .setReservation(OriginalMessages.reservation(extended))
                        .build());
    }

    @Override
    public void cancelReservation(CancelReservationRequest request, StreamObserver<CancelReservationResponse> to) {
        Replies.send(
                to,
                incoming -> reservations.cancel(
                        incoming.call(request.getRequestId()), new ReservationId(request.getReservationId())),
                cancelled -> CancelReservationResponse.newBuilder()
                        .setReservation(OriginalMessages.reservation(cancelled))
                        .build());
    }

    @Override
    public void getUserReservations(
            GetUserReservationsRequest request, StreamObserver<GetUserReservationsResponse> to) {
        Replies.sendList(
                to,
                incoming -> reservations.ofUser(
                        incoming.read(),
                        incoming.user(request.getUserId()),
                        request.getStatus(),
                        request.getUpcomingOnly()),
                found -> {
                    var response = GetUserReservationsResponse.newBuilder().setCount(found.size());
                    found.forEach(each -> response.addReservations(OriginalMessages.detail(each)));
                    return response.build();
                });
    }

    @Override
    public void listReservations(ListReservationsRequest request, StreamObserver<ListReservationsResponse> to) {
        int limit = request.getLimit() == 0 ? ReservationList.LIMIT_USUAL : request.getLimit();
        Replies.sendList(
                to,
                incoming -> reservationList.newest(incoming.read(), request.getStatus(), limit, request.getOffset()),
                found -> ListReservationsResponse.newBuilder()
                        .addAllReservations(
                                found.stream().map(OriginalMessages::detail).toList())
                        .setCount(found.size())
                        .setLimit(limit)
                        .setOffset(request.getOffset())
                        .build());
    }
}
