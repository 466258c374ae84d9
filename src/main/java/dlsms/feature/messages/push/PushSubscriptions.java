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
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import dlsms.service.Result;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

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
    public CompletableFuture<Result<Inputs.Success>> add(
            Call call, UserId user, String endpoint, PushSubscription.Keys keys) {
        var command = new LibraryCommand.Subscribe(user, endpoint, Optional.of(keys));
        return Inputs.check(
                        requireOwnAccount(call, user),
                        requireEnabled(),
                        Inputs.required(TextRule.ENDPOINT, endpoint),
                        sender.flatMap(each -> each.validate(endpoint, keys)))
                .then(valid -> readUser(call, user))
                .thenCompose(result -> result.then(account -> isSubscribed(account, endpoint, keys)
                        ? CompletableFuture.completedFuture(Result.ok(new Inputs.Success()))
                        : change(call, command)));
    }

    private static boolean isSubscribed(User user, String endpoint, PushSubscription.Keys keys) {
        return user.details().subscriptions().stream()
                .anyMatch(
                        each -> each.endpoint().equals(endpoint) && each.keys().equals(keys));
    }

    public CompletableFuture<Result<Inputs.Success>> remove(Call call, UserId user, String endpoint) {
        return Inputs.check(requireOwnAccount(call, user), Inputs.required(TextRule.ENDPOINT, endpoint))
                .then(valid -> change(call, new LibraryCommand.Subscribe(user, endpoint, Optional.empty())));
    }

    private CompletableFuture<Result<Inputs.Success>> change(Call call, LibraryCommand.Subscribe command) {
        return gateway.change(call, command, User.class)
                .thenApply(result -> result.flatMap(user -> Result.ok(new Inputs.Success())));
    }

    /** Sends a test notification to the caller's browsers. */
    public CompletableFuture<Result<Inputs.Success>> sendTest(Call call, UserId user) {
        return Inputs.check(requireOwnAccount(call, user), requireEnabled(), checkTestRate(user))
                .then(valid -> readUser(call, user))
                .thenCompose(result -> result.then(recipient -> {
                    testMessageLimiter.consume(user);
                    return sender.orElseThrow().sendTest(recipient);
                }));
    }

    private CompletableFuture<Result<User>> readUser(Call call, UserId user) {
        return gateway.read(call, state -> state.user(user))
                .thenApply(result -> result.flatMap(found -> Result.of(found, Refusal.ACCOUNT_UNKNOWN)));
    }

    private Optional<Failure> requireEnabled() {
        return sender.isPresent()
                ? Optional.empty()
                : Optional.of(new Failure.FeatureDisabled(Failure.Feature.NOTIFICATIONS));
    }

    private Optional<Failure> checkTestRate(UserId user) {
        long millis = testMessageLimiter.waitMillis(user);
        return millis == 0 ? Optional.empty() : Optional.of(new Failure.Busy(TEST_LIMIT_NAME, millis));
    }

    /** Checks that the account is the caller's own: only a user's own browsers may receive their notifications. */
    private static Optional<Failure> requireOwnAccount(Call call, UserId user) {
        return call.actor().user().equals(user)
                ? Optional.empty()
                : Optional.of(new Failure.Rejected(Refusal.NOT_ALLOWED.rejected()));
    }
}
