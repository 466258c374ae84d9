package dlsms.core.codec;

import dlsms.core.model.PushSubscription;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Micros;
import dlsms.core.model.value.UserId;
import dlsms.wire.command.Subscribe;
import java.util.Optional;

/** Encodes and decodes browser push subscriptions. */
final class SubscriptionCodec {

    private SubscriptionCodec() {}

    static dlsms.wire.command.PushSubscription encode(PushSubscription subscription) {
        return encode(subscription.endpoint(), Optional.of(subscription.keys()))
                .setCreated(Micros.of(subscription.created()))
                .build();
    }

    private static dlsms.wire.command.PushSubscription.Builder encode(
            String endpoint, Optional<PushSubscription.Keys> keys) {
        var encoded = dlsms.wire.command.PushSubscription.newBuilder().setEndpoint(endpoint);
        keys.ifPresent(each -> encoded.setPublicKey(each.publicKey()).setAuthSecret(each.authSecret()));
        return encoded;
    }

    static PushSubscription decode(dlsms.wire.command.PushSubscription subscription) {
        return new PushSubscription(
                subscription.getEndpoint(), decodeKeys(subscription), Micros.toInstant(subscription.getCreated()));
    }

    private static PushSubscription.Keys decodeKeys(dlsms.wire.command.PushSubscription subscription) {
        return new PushSubscription.Keys(subscription.getPublicKey(), subscription.getAuthSecret());
    }

    static Subscribe encode(LibraryCommand.Subscribe command) {
        return Subscribe.newBuilder()
                .setUserId(command.user().value())
                .setSubscription(encode(command.endpoint(), command.keys()))
                .build();
    }

    static LibraryCommand decode(Subscribe command) {
        return new LibraryCommand.Subscribe(
                new UserId(command.getUserId()),
                command.getSubscription().getEndpoint(),
                Optional.of(decodeKeys(command.getSubscription()))
                        .filter(keys -> !keys.publicKey().isEmpty()));
    }
}
