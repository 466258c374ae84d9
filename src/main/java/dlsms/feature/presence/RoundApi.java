package dlsms.feature.presence;

import dlsms.core.model.Policy;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.command.PresenceCommand;
import dlsms.core.model.state.AbandonedSeat;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.service.Gateway;
import dlsms.service.grpc.Convert;
import dlsms.service.grpc.Replies;
import dlsms.wire.v1.ClearSeatRequest;
import dlsms.wire.v1.ClearSeatResponse;
import dlsms.wire.v1.FinishRoundRequest;
import dlsms.wire.v1.FinishRoundResponse;
import dlsms.wire.v1.ListSeatsToClearRequest;
import dlsms.wire.v1.ListSeatsToClearResponse;
import dlsms.wire.v1.RoundServiceGrpc;
import dlsms.wire.v1.SeatToClear;
import io.grpc.stub.StreamObserver;

/** Implements the gRPC service dlsms.v1.RoundService. */
public final class RoundApi extends RoundServiceGrpc.RoundServiceImplBase {

    private final Rounds rounds;

    public RoundApi(Gateway gateway) {
        this.rounds = new Rounds(gateway);
    }

    @Override
    public void finishRound(FinishRoundRequest request, StreamObserver<FinishRoundResponse> to) {
        Replies.send(
                to,
                incoming -> FinishRoundResponse.newBuilder()
                        .addAllReportedSeats(rounds.finish(incoming.call(""), parse(request)).stream()
                                .map(RoundApi::toProto)
                                .toList())
                        .build());
    }

    private static PresenceCommand.FinishRound parse(FinishRoundRequest request) {
        return new PresenceCommand.FinishRound(
                new Scope(request.getBranch(), request.getArea()),
                Convert.instant("start_time", request.getStartTime()),
                request.getSeatCount(),
                request.getCheckedInCount(),
                request.getEmptySeatsList().stream().map(RoundApi::parse).toList(),
                request.getUnreservedCount());
    }

    private static PresenceCommand.EmptySeat parse(FinishRoundRequest.EmptySeat seat) {
        Convert.requireSet(seat.getReservationId() != 0, "reservation_id");
        return new PresenceCommand.EmptySeat(
                new ReservationId(seat.getReservationId()), Convert.instant("seen_time", seat.getSeenTime()));
    }

    private static FinishRoundResponse.ReportedSeat toProto(Reservation reported) {
        return FinishRoundResponse.ReportedSeat.newBuilder()
                .setSeatId(reported.seat().value())
                .setReleaseTime(Convert.timestamp(
                        Policy.DEFAULT.seatReleaseTime(reported).orElseThrow()))
                .build();
    }

    @Override
    public void listSeatsToClear(ListSeatsToClearRequest request, StreamObserver<ListSeatsToClearResponse> to) {
        Replies.send(
                to,
                incoming -> ListSeatsToClearResponse.newBuilder()
                        .addAllSeats(rounds.seatsToClear(incoming.read(), request.getBranch()).stream()
                                .map(RoundApi::toProto)
                                .toList())
                        .build());
    }

    private static SeatToClear toProto(AbandonedSeat abandoned) {
        var message = SeatToClear.newBuilder()
                .setSeatId(abandoned.seat().number())
                .setArea(abandoned.seat().area())
                .setReportTime(Convert.timestamp(abandoned.reportTime()));
        abandoned.releaseTime().map(Convert::timestamp).ifPresent(message::setReleaseTime);
        abandoned.takenSince().map(Convert::timestamp).ifPresent(message::setTakenTime);
        abandoned.nextStart().map(Convert::timestamp).ifPresent(message::setNextStartTime);
        return message.build();
    }

    @Override
    public void clearSeat(ClearSeatRequest request, StreamObserver<ClearSeatResponse> to) {
        Replies.send(to, incoming -> {
            rounds.clear(incoming.call(""), new SeatId(request.getSeatId()));
            return ClearSeatResponse.getDefaultInstance();
        });
    }
}
