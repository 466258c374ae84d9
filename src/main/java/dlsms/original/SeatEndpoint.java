package dlsms.original;

import dlsms.core.model.Reservation;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.Times;
import dlsms.feature.seats.SeatTimes;
import dlsms.feature.seats.Seats;
import dlsms.service.grpc.IdentityCache;
import dlsms.service.grpc.Replies;
import dlsms.wire.library.CheckAvailabilityRequest;
import dlsms.wire.library.CheckAvailabilityResponse;
import dlsms.wire.library.GetBranchesRequest;
import dlsms.wire.library.GetBranchesResponse;
import dlsms.wire.library.GetSeatRequest;
import dlsms.wire.library.GetSeatResponse;
import dlsms.wire.library.GetSeatsRequest;
import dlsms.wire.library.GetSeatsResponse;
import dlsms.wire.library.SeatServiceGrpc;
import dlsms.wire.library.TakenTime;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Optional;

/** Implements the original system's {@code library.SeatService}. */
final class SeatEndpoint extends SeatServiceGrpc.SeatServiceImplBase {

    private static final int UPCOMING_RESERVATIONS_MAX = 5;

    /** The number of seat lists to cache. */
    private static final int CACHE_SIZE = 16;

    private final Seats seats;
    private final IdentityCache<List<Seats.SeatView>, GetSeatsResponse> responseCache =
            new IdentityCache<>(CACHE_SIZE, SeatEndpoint::toResponse);

    SeatEndpoint(Seats seats) {
        this.seats = seats;
    }

    @Override
    public void getSeats(GetSeatsRequest request, StreamObserver<GetSeatsResponse> observer) {
        Replies.sendListAsync(
                observer,
                context -> seats.find(context.read(), toFilter(request), request.getStartTime(), request.getEndTime()),
                responseCache::get);
    }

    private static GetSeatsResponse toResponse(List<Seats.SeatView> result) {
        var response = GetSeatsResponse.newBuilder().setCount(result.size());
        result.forEach(view -> response.addSeats(OriginalProtos.seat(view)));
        return response.build();
    }

    @Override
    public void getSeat(GetSeatRequest request, StreamObserver<GetSeatResponse> observer) {
        Replies.send(observer, context -> {
            Seats.SeatView view = seats.get(context.read(), new SeatId(request.getSeatId()));
            return GetSeatResponse.newBuilder()
                    .setSeat(OriginalProtos.seat(view))
                    .addAllUpcomingReservations(upcomingReservations(view))
                    .build();
        });
    }

    @Override
    public void checkAvailability(
            CheckAvailabilityRequest request, StreamObserver<CheckAvailabilityResponse> observer) {
        var seat = new SeatId(request.getSeatId());
        Replies.sendAsync(
                observer,
                context -> seats.availability(context.read(), seat, request.getStartTime(), request.getEndTime()),
                SeatEndpoint::toAvailabilityResponse);
    }

    @Override
    public void getBranches(GetBranchesRequest request, StreamObserver<GetBranchesResponse> observer) {
        Replies.sendList(observer, context -> seats.branches(context.read()), branches -> {
            var response = GetBranchesResponse.newBuilder();
            branches.forEach(branch -> response.addBranches(OriginalProtos.branch(branch)));
            return response.build();
        });
    }

    private static Seats.Filter toFilter(GetSeatsRequest request) {
        return new Seats.Filter(
                request.getBranch(),
                request.getArea(),
                request.hasHasPower() ? Optional.of(request.getHasPower()) : Optional.empty(),
                request.hasHasMonitor() ? Optional.of(request.getHasMonitor()) : Optional.empty(),
                request.getAvailableOnly(),
                List.of(),
                false);
    }

    private static CheckAvailabilityResponse toAvailabilityResponse(Seats.Availability result) {
        return CheckAvailabilityResponse.newBuilder()
                .setSeatId(result.seat().value())
                .setAvailable(result.available())
                .setStartTime(
                        result.window().map(Slot::start).map(Times::format).orElse(""))
                .setEndTime(result.window().map(Slot::end).map(Times::format).orElse(""))
                .addAllConflicts(result.conflicts().stream()
                        .map(each -> OriginalProtos.takenTime(each.slot(), each.status()))
                        .toList())
                .build();
    }

    private static List<TakenTime> upcomingReservations(Seats.SeatView view) {
        return view.times().orElseThrow().taken().stream()
                .filter(taken -> taken.reason().isReservation())
                .limit(UPCOMING_RESERVATIONS_MAX)
                .map(taken -> OriginalProtos.takenTime(
                        taken.slot(),
                        taken.reason() == SeatTimes.Reason.PRESENT
                                ? Reservation.Status.CHECKED_IN
                                : Reservation.Status.CONFIRMED))
                .toList();
    }
}
