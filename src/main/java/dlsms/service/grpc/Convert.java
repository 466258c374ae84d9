package dlsms.service.grpc;

import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Timestamps;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.Times;
import dlsms.service.Inputs;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/** Converts and validates times and other fields of protobuf messages. */
public final class Convert {

    private Convert() {}

    public static Timestamp timestamp(Instant unclamped) {
        Instant moment = Times.clamp(unclamped);
        return Timestamp.newBuilder()
                .setSeconds(moment.getEpochSecond())
                .setNanos(moment.getNano())
                .build();
    }

    /** Converts a required timestamp, truncating it to microseconds. */
    public static Instant instant(String field, Timestamp time) {
        if (time.equals(Timestamp.getDefaultInstance())) {
            throw Inputs.badTime(field, field + " is missing");
        }
        if (!Timestamps.isValid(time)) {
            throw Inputs.badTime(field, field + " is not a time of the years 1 to 9999");
        }
        return Instant.ofEpochSecond(time.getSeconds(), time.getNanos()).truncatedTo(ChronoUnit.MICROS);
    }

    /**
     * Converts the required fields {@code start_time} and {@code end_time}. The rules decide whether the slot is
     * acceptable.
     */
    public static Slot slot(Timestamp start, Timestamp end) {
        return new Slot(instant("start_time", start), instant("end_time", end));
    }

    /**
     * Converts an optional time window. Either both ends or neither must be set, and the start must precede the end.
     */
    public static Optional<Slot> window(Timestamp start, Timestamp end) {
        boolean isAbsent = start.equals(Timestamp.getDefaultInstance()) && end.equals(Timestamp.getDefaultInstance());
        return isAbsent ? Optional.empty() : Optional.of(toOrderedSlot(start, end));
    }

    public static Slot toOrderedSlot(Timestamp start, Timestamp end) {
        return Inputs.ordered(slot(start, end));
    }

    /** Checks that a boolean field is set, so that an omitted field is not taken as false. */
    public static void requireSet(boolean isSet, String field) {
        Inputs.check(Inputs.require(isSet, field, field + " must be true or false"));
    }
}
