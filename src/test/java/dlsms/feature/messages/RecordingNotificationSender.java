package dlsms.feature.messages;

import dlsms.core.model.PushSubscription;
import dlsms.core.model.User;
import dlsms.feature.messages.push.NotificationSender;
import dlsms.service.Failure;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/** A fake sender that records the endpoints of test notifications. */
public final class RecordingNotificationSender implements NotificationSender {

    public static final String PUSH_SERVICE = "https://push.example/";

    public final List<String> endpoints = new CopyOnWriteArrayList<>();

    @Override
    public String publicKey() {
        // from RFC 8291
        return "BP4z9KsN6nGRTbVYI_c7VJSPQTBtkgcy27mlmlMoZIIgDll6e3vCYLocInmYWAmS6TlzAC8wEqKK6PBru3jl7A8";
    }

    @Override
    public Optional<Failure> validate(String endpoint, PushSubscription.Keys keys) {
        return endpoint.startsWith(PUSH_SERVICE)
                ? Optional.empty()
                : Optional.of(Failure.Invalid.of(Failure.InvalidReason.BAD_VALUE, "endpoint", "unknown push service"));
    }

    @Override
    public void sendTest(User reader) {
        reader.details().subscriptions().forEach(each -> endpoints.add(each.endpoint()));
    }
}
