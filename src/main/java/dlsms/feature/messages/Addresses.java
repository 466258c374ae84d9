package dlsms.feature.messages;

import dlsms.core.seat.ProfileField;
import dlsms.core.seat.PushSubscription;
import dlsms.core.seat.QueuedMessage;
import dlsms.core.seat.User;
import dlsms.core.seat.value.MessageChannel;
import java.util.List;

/** Looks up a user's address in each channel. */
final class Addresses {

    private Addresses() {}

    /**
     * Returns the targets of a user's messages in a channel. Each subscribed browser is one target. The target of an
     * email is an empty string, because the address may change before the email is sent.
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

    /** Returns the user's email address for an email, or the message's target for any other channel. */
    static String of(User user, QueuedMessage message) {
        return message.channel() == MessageChannel.MAIL ? email(user) : message.target();
    }

    static String email(User user) {
        return user.standing().profile().get(ProfileField.EMAIL);
    }
}
