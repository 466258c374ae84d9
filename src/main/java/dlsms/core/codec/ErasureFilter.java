package dlsms.core.codec;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import dlsms.core.model.Cause;
import dlsms.core.model.User;
import dlsms.wire.command.Answer;
import dlsms.wire.command.AnyRecord;
import dlsms.wire.command.Event;
import dlsms.wire.command.EventsRecord;
import dlsms.wire.command.RecordChange;
import dlsms.wire.command.RequestRecord;
import dlsms.wire.command.ReservationRecord;
import dlsms.wire.command.Reservations;
import dlsms.wire.command.UserRecord;
import dlsms.wire.command.WaiterNotified;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;

/**
 * Removes erased users' personal data from stored events and answers. Everything else stays, so the events can still be
 * copied and shown. Each method returns its argument itself if there is nothing to remove.
 */
public final class ErasureFilter {

    private final IntPredicate isErased;

    /** @param isErased tests a user's number */
    public ErasureFilter(IntPredicate isErased) {
        this.isErased = isErased;
    }

    /** Returns whether the entry erases an account. */
    public static boolean hasErasure(EventsRecord entry) {
        return entry.getEventsList().stream()
                .anyMatch(event -> event.getChanged().getCause().equals(Cause.USER_ERASED.name()));
    }

    public EventsRecord apply(EventsRecord entry) {
        var filtered = (EventsRecord) filterFields(entry);
        var actor = entry.getActor().toBuilder();
        if (!actor.getName().isEmpty() && isErased.test(actor.getUserId())) {
            actor.clearName();
        }
        // All events of an entry share the reason, which may identify any of their users.
        if (!actor.getReason().isEmpty() && entry.getEventsList().stream().anyMatch(this::isAboutErasedUser)) {
            actor.clearReason();
        }
        return actor.build().equals(entry.getActor())
                ? filtered
                : filtered.toBuilder().setActor(actor).build();
    }

    /** @throws CorruptDataException if the answer can't be decoded */
    public RequestRecord apply(RequestRecord request) {
        try {
            Answer answer = Answer.parseFrom(request.getAnswer());
            Message filtered = filterFields(answer);
            return filtered == answer
                    ? request
                    : request.toBuilder().setAnswer(filtered.toByteString()).build();
        } catch (InvalidProtocolBufferException e) {
            throw new CorruptDataException("the answer of entry " + request.getIndex() + " can't be decoded", e);
        }
    }

    private Object filter(Object value) {
        return switch (value) {
            case UserRecord user when isErased.test(user.getId()) -> unlessEqual(user, withoutPersonalData(user));
            case ReservationRecord room
            when ReservationCodec.hasPersonalInput(room) && isErased.test(room.getUserId()) ->
                room.toBuilder()
                        .clearRoomAnswer()
                        .clearRequestedFeatures()
                        .clearPurpose()
                        .build();
            case WaiterNotified notified
            when isErased.test(notified.getEntry().getUserId()) ->
                unlessEqual(
                        notified,
                        notified.toBuilder().clearMessage().clearStudentId().build());
            case Event _, RecordChange _, AnyRecord _, Reservations _ -> filterFields((Message) value);
            case List<?> list ->
                unlessEqual(list, list.stream().map(this::filter).toList());
            default -> value;
        };
    }

    private Message filterFields(Message message) {
        Message result = message;
        for (Map.Entry<FieldDescriptor, Object> field : message.getAllFields().entrySet()) {
            Object filtered = filter(field.getValue());
            if (filtered != field.getValue()) {
                result = result.toBuilder().setField(field.getKey(), filtered).build();
            }
        }
        return result;
    }

    private static Object unlessEqual(Object original, Object filtered) {
        return filtered.equals(original) ? original : filtered;
    }

    private static UserRecord withoutPersonalData(UserRecord user) {
        var record = user.toBuilder()
                .setStudentId(User.ERASED_ID_PREFIX + user.getId())
                .clearName()
                .clearPasswordHash();
        if (user.hasStanding()) {
            record.getStandingBuilder()
                    .clearGroup()
                    .clearFormerGroups()
                    .clearBlockReason()
                    .clearCard()
                    .clearEmail()
                    .clearLanguage()
                    .clearPageLanguage()
                    .clearTermsLanguage()
                    .clearMessages()
                    .clearIdentities()
                    .clearSubscriptions()
                    .clearCode();
        }
        return record.build();
    }

    private boolean isAboutErasedUser(Object value) {
        if (value instanceof UserRecord user) {
            return isErased.test(user.getId());
        }
        if (value instanceof List<?> list) {
            return list.stream().anyMatch(this::isAboutErasedUser);
        }
        return value instanceof Message message
                && message.getAllFields().entrySet().stream()
                        .anyMatch(field -> field.getKey().getName().equals("user_id")
                                ? isErased.test((Integer) field.getValue())
                                : isAboutErasedUser(field.getValue()));
    }
}
