package dlsms.chaos;

import dlsms.process.NodeClient;
import dlsms.wire.library.CancelReservationRequest;
import dlsms.wire.library.CheckAvailabilityRequest;
import dlsms.wire.library.CheckInRequest;
import dlsms.wire.library.CreateReservationRequest;
import dlsms.wire.library.GetReservationRequest;
import dlsms.wire.library.GetUserReservationsRequest;
import dlsms.wire.v1.UpdateReservationRequest;
import io.grpc.ClientInterceptor;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Sends one request to one node. Each seat has its own user, so the user's reservations are the seat's. Thread-safe.
 */
final class RequestSender {
    private RequestSender() {}

    /**
     * @param seat the id of the seat and of its user
     * @param requestId the request id for a write
     */
    record SeatCall(int seat, SeatOperation operation, String requestId) {}

    /**
     * @param index the log index of the write or of the state that was read; 0 if there is none
     * @param stamp the entry's timestamp; empty if there is none
     */
    record Answer(OperationResult result, long index, String stamp) {}

    /** @throws StatusRuntimeException if the call fails */
    static Answer send(NodeClient node, SeatCall question) {
        var trailers = new AtomicReference<Metadata>();
        var watch = MetadataUtils.newCaptureMetadataInterceptor(new AtomicReference<>(), trailers);
        var answer = send(node, question, watch);
        long index = Optional.ofNullable(trailers.get())
                .flatMap(metadata -> Optional.ofNullable(metadata.get(ApiConversions.INDEX_TRAILER)))
                .map(Long::parseLong)
                .orElse(0L);
        return new Answer(answer.result(), index, answer.stamp());
    }

    private record StampedResult(OperationResult result, String stamp) {}

    private static StampedResult send(NodeClient node, SeatCall question, ClientInterceptor watch) {
        return switch (question.operation()) {
            case SeatOperation.Reserve(Span span) -> reserve(node, question, span, watch);
            case SeatOperation.Cancel(int id) -> {
                var request = CancelReservationRequest.newBuilder()
                        .setReservationId(id)
                        .setRequestId(question.requestId())
                        .build();
                node.reservations().withInterceptors(watch).cancelReservation(request);
                yield new StampedResult(new OperationResult.Done(), "");
            }
            case SeatOperation.CheckIn(int id) -> {
                var request = CheckInRequest.newBuilder()
                        .setReservationId(id)
                        .setRequestId(question.requestId())
                        .build();
                node.reservations().withInterceptors(watch).checkIn(request);
                yield new StampedResult(new OperationResult.Done(), "");
            }
            case SeatOperation.ChangeEnd change -> changeEnd(node, question.requestId(), change, watch);
            case SeatOperation.Get(int id) -> {
                var request =
                        GetReservationRequest.newBuilder().setReservationId(id).build();
                var answer = node.reservations().withInterceptors(watch).getReservation(request);
                yield new StampedResult(new OperationResult.Found(ApiConversions.booking(answer.getReservation())), "");
            }
            case SeatOperation.CheckAvailability(Span span) -> {
                var request = CheckAvailabilityRequest.newBuilder()
                        .setSeatId(question.seat())
                        .setStartTime(ApiConversions.text(span.start()))
                        .setEndTime(ApiConversions.text(span.end()))
                        .build();
                var answer = node.seats().withInterceptors(watch).checkAvailability(request);
                yield new StampedResult(new OperationResult.Available(answer.getAvailable()), "");
            }
            case SeatOperation.ListActive() ->
                new StampedResult(new OperationResult.ActiveBookings(listActive(node, question.seat(), watch)), "");
        };
    }

    private static StampedResult changeEnd(
            NodeClient node, String requestId, SeatOperation.ChangeEnd change, ClientInterceptor watch) {
        var request = UpdateReservationRequest.newBuilder().setReservationId(change.id());
        request.getReservationBuilder().getEndTimeBuilder().setSeconds(change.end());
        node.reservationsV1(requestId).withInterceptors(watch).updateReservation(request.build());
        return new StampedResult(new OperationResult.Done(), "");
    }

    private static StampedResult reserve(NodeClient node, SeatCall question, Span span, ClientInterceptor watch) {
        var request = CreateReservationRequest.newBuilder()
                .setUserId(question.seat())
                .setSeatId(question.seat())
                .setStartTime(ApiConversions.text(span.start()))
                .setEndTime(ApiConversions.text(span.end()))
                .setRequestId(question.requestId())
                .build();
        var made = node.reservations()
                .withInterceptors(watch)
                .createReservation(request)
                .getReservation();
        return new StampedResult(new OperationResult.Reserved(made.getId()), made.getCreatedAt());
    }

    private static List<Booking> listActive(NodeClient node, int seat, ClientInterceptor watch) {
        return listAll(node, seat, watch).stream()
                .filter(booking -> booking.status().occupiesSeat())
                .sorted(Comparator.comparing(Booking::span))
                .toList();
    }

    private static List<Booking> listAll(NodeClient node, int seat, ClientInterceptor watch) {
        var request = GetUserReservationsRequest.newBuilder().setUserId(seat).build();
        return node.reservations().withInterceptors(watch).getUserReservations(request).getReservationsList().stream()
                .map(ApiConversions::booking)
                .toList();
    }

    /** Returns all reservations of the seat, whatever their status. */
    static List<Booking> listAll(NodeClient node, int seat) {
        return listAll(
                node,
                seat,
                MetadataUtils.newCaptureMetadataInterceptor(new AtomicReference<>(), new AtomicReference<>()));
    }
}
