package dlsms.core.codec;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.Message;
import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent.Changed;
import dlsms.core.model.Reservation;
import dlsms.core.model.Reservation.Status;
import dlsms.core.model.StateRecord;
import dlsms.wire.command.AnyRecord;
import dlsms.wire.command.Event;
import dlsms.wire.command.RecordChange;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Encodes record changes for the outbox. Thread-safe.
 *
 * <p>Each {@link Cause} that existed at level 0 has its own protobuf field, which holds only the new record. This
 * encoding must not change, because the events hash covers the bytes. All causes that were added later share one field,
 * which holds both the old and the new record.
 */
public final class ChangeCodec {

    private static final Map<Cause, FieldDescriptor> LEVEL_ZERO_FIELDS = new EnumMap<>(Cause.class);
    private static final Map<FieldDescriptor, Cause> CAUSES_BY_FIELD = new HashMap<>();
    private static final OneofDescriptor KIND_ONEOF =
            Event.getDescriptor().getOneofs().getFirst();

    static {
        for (Cause cause : Cause.values()) {
            Optional.ofNullable(
                            Event.getDescriptor().findFieldByName(cause.name().toLowerCase(Locale.ROOT)))
                    .ifPresent(field -> {
                        LEVEL_ZERO_FIELDS.put(cause, field);
                        CAUSES_BY_FIELD.put(field, cause);
                    });
        }
    }

    private ChangeCodec() {}

    static void put(Event.Builder event, Changed changed) {
        FieldDescriptor field = LEVEL_ZERO_FIELDS.get(changed.cause());
        if (field != null) {
            event.setField(field, encode(changed.record()));
            return;
        }
        var change = RecordChange.newBuilder().setCause(changed.cause().name());
        changed.before().map(ChangeCodec::encodeAny).ifPresent(change::setBefore);
        changed.after().map(ChangeCodec::encodeAny).ifPresent(change::setAfter);
        event.setChanged(change);
    }

    // Encodes a record without any password hash.
    private static Message encode(StateRecord record) {
        return RecordCodec.encode(record.withoutSecrets());
    }

    private static AnyRecord encodeAny(StateRecord record) {
        return RecordCodec.encodeAny(record.withoutSecrets());
    }

    /** Returns the updated record from an event encoded by {@link #put}. */
    public static Message recordAfter(Event event) {
        return switch (event.getKindCase()) {
            case WAITER_NOTIFIED -> event.getWaiterNotified().getEntry();
            case CHANGED -> unwrapRecord(event.getChanged().getAfter());
            default -> (Message) event.getField(event.getOneofFieldDescriptor(KIND_ONEOF));
        };
    }

    private static Message unwrapRecord(Message message) {
        return (Message) message.getAllFields().values().stream()
                .findFirst()
                .orElseThrow(() -> new CorruptDataException("an event in the outbox is about no known record"));
    }

    static Changed decode(Event event) {
        if (!event.hasChanged()) {
            FieldDescriptor field = event.getOneofFieldDescriptor(KIND_ONEOF);
            return only(CAUSES_BY_FIELD.get(field), RecordCodec.decode((Message) event.getField(field)));
        }
        RecordChange change = event.getChanged();
        return new Changed(
                parseCause(change.getCause()),
                change.hasBefore() ? Optional.of(RecordCodec.decode(change.getBefore())) : Optional.empty(),
                change.hasAfter() ? Optional.of(RecordCodec.decode(change.getAfter())) : Optional.empty());
    }

    private static Cause parseCause(String name) {
        try {
            return Cause.valueOf(name);
        } catch (IllegalArgumentException e) {
            throw new CorruptDataException("an event in the outbox has the unknown cause " + name, e);
        }
    }

    /**
     * Reconstructs a change from its cause and the single record that the level 0 format stores. The record's previous
     * state is inferred from the cause: for example, {@code CHECKED_IN} implies that the reservation was confirmed
     * before. This works only for causes that existed at level 0.
     */
    public static Changed only(Cause cause, StateRecord record) {
        return switch (cause) {
            case USER_REGISTERED, SEAT_ADDED, RESERVED, WAITLIST_JOINED -> Changed.added(cause, record);
            case WAITLIST_LEFT -> Changed.removed(cause, record);
            case CHECKED_IN, CANCELLED, NO_SHOW, COMPLETED ->
                Changed.updated(cause, previousState(cause, (Reservation) record), record);
            default -> throw new IllegalArgumentException(cause + " does not say what there was before");
        };
    }

    private static Reservation previousState(Cause cause, Reservation after) {
        return switch (cause) {
            case CHECKED_IN -> after.asConfirmed();
            case COMPLETED -> after.with(Status.CHECKED_IN);
            default -> after.with(after.checkedIn().isPresent() ? Status.CHECKED_IN : Status.CONFIRMED);
        };
    }
}
