package dlsms.feature.messages.delivery;

import dlsms.core.model.MessagePreferences;
import dlsms.core.model.ProfileField;
import dlsms.core.model.PushSubscription;
import dlsms.core.model.QueuedMessage;
import dlsms.core.model.User;
import dlsms.core.model.value.MessageChannel;
import java.util.List;

/** Looks up a user's address in each channel. */
public final class RecipientAddresses {

    private RecipientAddresses() {}

    /**
     * Returns the targets of a user's messages in a channel. Each subscribed browser is one target. The target of an
     * email is an empty string, because the address may change before the email is sent.
     */
    static List<String> targets(User user, MessageChannel channel) {
        return switch (channel) {
            case MAIL -> MessagePreferences.canReceive(user, channel) ? List.of("") : List.of();
            case PHONE ->
                user.details().subscriptions().stream()
                        .map(PushSubscription::id)
                        .toList();
            case WEBHOOK -> List.of();
        };
    }

    /** Returns the user's email address for an email, or the message's target for any other channel. */
    static String addressFor(User user, QueuedMessage message) {
        return message.channel() == MessageChannel.MAIL ? email(user) : message.target();
    }

    public static String email(User user) {
        return user.details().profile().get(ProfileField.EMAIL);
    }
}
