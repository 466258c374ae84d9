package dlsms.feature.messages;

import dlsms.core.seat.ProfileField;
import dlsms.core.seat.PushSubscription;
import dlsms.core.seat.QueuedMessage;
import dlsms.core.seat.User;
import dlsms.core.seat.value.MessageChannel;
import java.util.List;

/** Where the channels reach people. */
final class Addresses {

    private Addresses() {}

    /**
     * The targets of messages to a person. Each browser gets its own message. The target of a mail is empty, because
     * the address may change until it is sent.
     */
    static List<String> targets(User user, MessageChannel channel) {
        return switch (channel) {
            case MAIL ->
                email(user).isEmpty() || user.standing().profile().bounced().isPresent() ? List.of() : List.of("");
            case PHONE ->
                user.standing().subscriptions().stream()
                        .map(PushSubscription::id)
                        .toList();
            case WEBHOOK -> List.of();
        };
    }

    /** The mail address, or the target in another channel. */
    static String of(User user, QueuedMessage message) {
        return message.channel() == MessageChannel.MAIL ? email(user) : message.target();
    }

    static String email(User user) {
        return user.standing().profile().get(ProfileField.EMAIL);
    }
}
