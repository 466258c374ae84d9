package dlsms.feature.messages.push;

import dlsms.core.model.PushSubscription;
import dlsms.core.model.Refusal;
import dlsms.core.model.User;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.TextRule;
import dlsms.core.model.value.UserId;
import dlsms.integration.auth.RateLimiter;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.FailureException;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import java.time.Duration;
import java.util.Optional;

/** Manages the browsers that receive a user's push notifications. Thread-safe. */
public final class PushSubscriptions {

    private static final String TEST_LIMIT_NAME = "testNotificationsMax";
    private static final int BURST_TESTS_MAX = 5;
    private static final Duration TEST_REFILL_INTERVAL = Duration.ofMinutes(1);
    private static final int TRACKED_ACCOUNTS_MAX = 50_000;

    private final Gateway gateway;
    private final Optional<NotificationSender> sender;
    private final RateLimiter<UserId> testMessageLimiter =
            new RateLimiter<>(System::nanoTime, BURST_TESTS_MAX, TEST_REFILL_INTERVAL, TRACKED_ACCOUNTS_MAX);

    /** @param sender empty if the library sends no push notifications */
    public PushSubscriptions(Gateway gateway, Optional<NotificationSender> sender) {
        this.gateway = gateway;
        this.sender = sender;
    }

    public boolean isEnabled() {
        return sender.isPresent();
    }

    /** Returns the key with which browsers subscribe, or an empty string if push notifications are disabled. */
    public String publicKey() {
        return sender.map(NotificationSender::publicKey).orElse("");
    }

    /** Subscribes a browser. Nothing is written if the subscription exists. */
    public void add(Call call, UserId user, String endpoint, PushSubscription.Keys keys) {
        Inputs.check(
                requireOwnAccount(call, user),
                requireEnabled(),
                Inputs.required(TextRule.ENDPOINT, endpoint),
                sender.flatMap(each -> each.validate(endpoint, keys)));
        if (!isSubscribed(readUser(call, user), endpoint, keys)) {
            gateway.propose(call, new LibraryCommand.Subscribe(user, endpoint, Optional.of(keys)));
        }
    }

    private static boolean isSubscribed(User user, String endpoint, PushSubscription.Keys keys) {
        return user.details().subscriptions().stream()
                .anyMatch(
                        each -> each.endpoint().equals(endpoint) && each.keys().equals(keys));
    }

    public void remove(Call call, UserId user, String endpoint) {
        Inputs.check(requireOwnAccount(call, user), Inputs.required(TextRule.ENDPOINT, endpoint));
        gateway.propose(call, new LibraryCommand.Subscribe(user, endpoint, Optional.empty()));
    }

    /** Sends a test notification to the caller's browsers. */
    public void sendTest(Call call, UserId user) {
        Inputs.check(requireOwnAccount(call, user), requireEnabled());
        User recipient = readUser(call, user);
        countTest(user);
        sender.orElseThrow().sendTest(recipient);
    }

    private User readUser(Call call, UserId user) {
        return gateway.read(call, state -> state.user(user))
                .orElseThrow(() -> new FailureException(Refusal.ACCOUNT_UNKNOWN));
    }

    private Optional<Failure> requireEnabled() {
        return sender.isPresent()
                ? Optional.empty()
                : Optional.of(new Failure.FeatureDisabled(Failure.Feature.NOTIFICATIONS));
    }

    /** Synchronized, so that concurrent requests can't all pass the limit before the first is counted. */
    private synchronized void countTest(UserId user) {
        long millis = testMessageLimiter.waitMillis(user);
        if (millis > 0) {
            throw new FailureException(new Failure.Busy(TEST_LIMIT_NAME, millis));
        }
        testMessageLimiter.consume(user);
    }

    /** Checks that the account is the caller's own: only a user's own browsers may receive their notifications. */
    private static Optional<Failure> requireOwnAccount(Call call, UserId user) {
        return call.actor().user().equals(user)
                ? Optional.empty()
                : Optional.of(new Failure.Rejected(Refusal.NOT_ALLOWED.rejected()));
    }
}
