package dlsms.original;

import dlsms.core.model.Reservation;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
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
    public void createReservation(
            CreateReservationRequest request, StreamObserver<CreateReservationResponse> observer) {
        Replies.sendAsync(
                observer,
                context -> reservations.reserve(
                        context.call(request.getRequestId()),
                        context.user(request.getUserId()),
                        new SeatId(request.getSeatId()),
                        request.getStartTime(),
                        request.getEndTime()),
                reservation -> CreateReservationResponse.newBuilder()
                        .setReservation(OriginalProtos.reservation(reservation))
                        .build());
    }

    @Override
    public void getReservation(GetReservationRequest request, StreamObserver<GetReservationResponse> observer) {
        Replies.send(observer, context -> {
            Reservations.Detail details =
                    reservations.get(context.read(), new ReservationId(request.getReservationId()));
            return GetReservationResponse.newBuilder()
                    .setReservation(OriginalProtos.reservationDetail(details))
                    .build();
        });
    }

    @Override
    public void checkIn(CheckInRequest request, StreamObserver<CheckInResponse> observer) {
        Replies.send(observer, context -> {
            Reservation checkedIn = reservations.checkIn(
                    context.call(request.getRequestId()), new ReservationId(request.getReservationId()));
            return CheckInResponse.newBuilder()
                    .setReservation(OriginalProtos.reservation(checkedIn))
                    .build();
        });
    }

    @Override
    public void extendReservation(
            ExtendReservationRequest request, StreamObserver<ExtendReservationResponse> observer) {
        Replies.send(observer, context -> {
            Reservation extended = reservations.changeEnd(
                    context.call(request.getRequestId()),
                    new ReservationId(request.getReservationId()),
                    request.getEndTime());
            return ExtendReservationResponse.newBuilder()
                    .setReservation(OriginalProtos.reservation(extended))
                    .build();
        });
    }

    @Override
    public void cancelReservation(
            CancelReservationRequest request, StreamObserver<CancelReservationResponse> observer) {
        Replies.send(observer, context -> {
            Reservation cancelled = reservations.cancel(
                    context.call(request.getRequestId()), new ReservationId(request.getReservationId()));
            return CancelReservationResponse.newBuilder()
                    .setReservation(OriginalProtos.reservation(cancelled))
                    .build();
        });
    }

    @Override
    public void getUserReservations(
            GetUserReservationsRequest request, StreamObserver<GetUserReservationsResponse> observer) {
        Replies.sendList(
                observer,
                context -> reservations.listForUser(
                        context.read(),
                        context.user(request.getUserId()),
                        request.getStatus(),
                        request.getUpcomingOnly()),
                details -> {
                    var response = GetUserReservationsResponse.newBuilder().setCount(details.size());
                    details.forEach(each -> response.addReservations(OriginalProtos.reservationDetail(each)));
                    return response.build();
                });
    }

    @Override
    public void listReservations(ListReservationsRequest request, StreamObserver<ListReservationsResponse> observer) {
        int limit = request.getLimit() == 0 ? ReservationList.LIMIT_DEFAULT : request.getLimit();
        Replies.sendList(
                observer,
                context -> reservationList.newest(context.read(), request.getStatus(), limit, request.getOffset()),
                details -> ListReservationsResponse.newBuilder()
                        .addAllReservations(details.stream()
                                .map(OriginalProtos::reservationDetail)
                                .toList())
                        .setCount(details.size())
                        .setLimit(limit)
                        .setOffset(request.getOffset())
                        .build());
    }
}
