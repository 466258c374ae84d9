package dlsms.chaos;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.rpc.ErrorInfo;
import dlsms.chaos.Booking.Status;
import dlsms.wire.library.ReservationDetail;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.StatusProto;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Optional;

/** Converts between the values of the public API and those of the model. */
final class ApiConversions {
    static final Metadata.Key<String> INDEX_TRAILER =
            Metadata.Key.of("x-dlsms-index", Metadata.ASCII_STRING_MARSHALLER);
    private static final DateTimeFormatter TIME_FORMAT = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss");

    private ApiConversions() {}

    /** The meaning of an error status. */
    sealed interface Refusal {
        /** A booking rule refused the request. */
        record Answer(OperationResult result) implements Refusal {}

        /** The request was definitely not applied. */
        record NotApplied() implements Refusal {}

        /** The request may have been applied, or may still be. */
        record Indeterminate() implements Refusal {}

        /** An error that must not occur for this request. */
        record Unexpected() implements Refusal {}
    }

    static Refusal classify(StatusRuntimeException error) {
        var info = info(error);
        return switch (info.getReason()) {
            case "SEAT_TAKEN" ->
                answer(new OperationResult.Taken(
                        span(info.getMetadataOrThrow("start_time"), info.getMetadataOrThrow("end_time"))));
            case "CANNOT_CANCEL", "CANNOT_CHECK_IN", "CANNOT_EXTEND" ->
                answer(new OperationResult.WrongStatus(Status.valueOf(info.getMetadataOrThrow("status"))));
            case "TOO_EARLY_TO_CHECK_IN" -> answer(new OperationResult.TooEarly());
            case "RESERVATION_UNKNOWN" -> answer(new OperationResult.NotFound());
            case "NO_LEADER", "NO_MAJORITY", "NOT_READY", "NOT_CONFIRMED", "BUSY", "UPGRADE_UNDER_WAY" ->
                new Refusal.NotApplied();
            case "OUTCOME_UNKNOWN" -> new Refusal.Indeterminate();
            case "" -> classifyTransportError(error);
            default -> new Refusal.Unexpected();
        };
    }

    /** Returns the reason that the node gave, or an empty string for a transport error. */
    static String reason(StatusRuntimeException error) {
        return info(error).getReason();
    }

    private static Refusal answer(OperationResult told) {
        return new Refusal.Answer(told);
    }

    // Classifies a transport error, after which the request may or may not have arrived.
    private static Refusal classifyTransportError(StatusRuntimeException error) {
        return switch (error.getStatus().getCode()) {
            case UNAVAILABLE, DEADLINE_EXCEEDED, CANCELLED, UNKNOWN, RESOURCE_EXHAUSTED -> new Refusal.Indeterminate();
            default -> new Refusal.Unexpected();
        };
    }

    private static ErrorInfo info(StatusRuntimeException error) {
        return Optional.ofNullable(StatusProto.fromThrowable(error)).stream()
                .flatMap(status -> status.getDetailsList().stream())
                .filter(any -> any.is(ErrorInfo.class))
                .findFirst()
                .map(any -> {
                    try {
                        return any.unpack(ErrorInfo.class);
                    } catch (InvalidProtocolBufferException e) {
                        throw new IllegalStateException(e);
                    }
                })
                .orElseGet(ErrorInfo::getDefaultInstance);
    }

    static Booking booking(ReservationDetail detail) {
        return new Booking(
                detail.getId(), span(detail.getStartTime(), detail.getEndTime()), Status.valueOf(detail.getStatus()));
    }

    static Span span(String start, String end) {
        return new Span(seconds(start), seconds(end));
    }

    /** Parses a time into epoch seconds, ignoring fractions of a second. */
    static long seconds(String text) {
        return LocalDateTime.parse(text.substring(0, 19), TIME_FORMAT).toEpochSecond(ZoneOffset.UTC);
    }

    static String text(long seconds) {
        return TIME_FORMAT.format(LocalDateTime.ofEpochSecond(seconds, 0, ZoneOffset.UTC));
    }
}
