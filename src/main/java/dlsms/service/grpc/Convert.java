package dlsms.service.grpc;

import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Timestamps;
import dlsms.core.model.Refusal;
import dlsms.core.model.value.Slot;
import dlsms.service.Failure;
import dlsms.service.Inputs;
import dlsms.service.Result;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/** Converts and validates times and other fields of protobuf messages. */
public final class Convert {

    private Convert() {}

    public static Timestamp timestamp(Instant moment) {
        return Timestamp.newBuilder()
                .setSeconds(moment.getEpochSecond())
                .setNanos(moment.getNano())
                .build();
    }

    /** Converts a required timestamp, truncating it to microseconds. */
    public static Result<Instant> instant(String field, Timestamp time) {
        if (time.equals(Timestamp.getDefaultInstance())) {
            return badTime(field, field + " is missing");
        }
        return Timestamps.isValid(time)
                ? Result.ok(Instant.ofEpochSecond(time.getSeconds(), time.getNanos())
                        .truncatedTo(ChronoUnit.MICROS))
                : badTime(field, field + " is not a time of the years 1 to 9999");
    }

    private static Result<Instant> badTime(String field, String text) {
        return Result.failed(Failure.Invalid.of(Failure.InvalidReason.BAD_TIME, field, text));
    }

    /**
     * Converts the required fields {@code start_time} and {@code end_time}. The rules decide whether the slot is
     * acceptable.
     */
    public static Result<Slot> slot(Timestamp start, Timestamp end) {
        return instant("start_time", start)
                .flatMap(from -> instant("end_time", end).map(to -> new Slot(from, to)));
    }

    /**
     * Converts an optional time window. Either both ends or neither must be set, and the start must precede the end.
     */
    public static Result<Optional<Slot>> window(Timestamp start, Timestamp end) {
        boolean isAbsent = start.equals(Timestamp.getDefaultInstance()) && end.equals(Timestamp.getDefaultInstance());
        return isAbsent
                ? Result.ok(Optional.empty())
                : toOrderedSlot(start, end).map(Optional::of);
    }

    public static Result<Slot> toOrderedSlot(Timestamp start, Timestamp end) {
        return slot(start, end)
                .flatMap(slot -> slot.start().isBefore(slot.end())
                        ? Result.ok(slot)
                        : Result.failed(new Failure.Rejected(Refusal.END_NOT_AFTER_START.rejected())));
    }

    /** Checks that a boolean field is set, so that an omitted field is not taken as false. */
    public static Result<Inputs.Success> requireSet(boolean isSet, String field) {
        return isSet ? Inputs.check() : badValue(field, field + " must be true or false");
    }

    public static <T> Result<T> badValue(String field, String text) {
        return Result.failed(Failure.Invalid.of(Failure.InvalidReason.BAD_VALUE, field, text));
    }
}
