package dlsms.feature.messages.push;

import static java.nio.charset.StandardCharsets.UTF_8;

import dlsms.core.model.Cluster;
import dlsms.core.model.PushSubscription;
import dlsms.core.model.User;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.UserId;
import dlsms.feature.messages.delivery.DeliveryResult;
import dlsms.feature.messages.delivery.MessageSender;
import dlsms.feature.messages.delivery.RetryAfter;
import dlsms.feature.messages.text.MessageContent;
import dlsms.feature.messages.text.MessageFormatter;
import dlsms.feature.messages.text.SingleLine;
import dlsms.net.proxy.OutgoingProxy;
import dlsms.service.Blocking;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.FailureException;
import dlsms.service.Gateway;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends push notifications through the browsers' push services (RFC 8030). Thread-safe. */
public final class PushSender implements MessageSender, NotificationSender, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(PushSender.class);

    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    /**
     * The minimum delay before a retry. {@link dlsms.feature.messages.delivery.MessageDispatcher} adds its own backoff.
     */
    private static final Duration RETRY_DELAY = Duration.ofMinutes(1);

    private static final int HTTP_NOT_FOUND = 404;
    private static final int HTTP_GONE = 410;
    private static final int HTTP_SERVER_ERROR = 500;

    /**
     * The 4xx statuses that are retried: 406 (throttling by Windows), 407 (proxy authentication), 408 (timeout) and 429
     * (throttling).
     */
    private static final Set<Integer> RETRYABLE_STATUSES = Set.of(406, 407, 408, 429);

    private static final int RESPONSE_BYTES_MAX = 16_384;
    private static final int REASON_CHARS_MAX = 200;

    private final Gateway gateway;
    private final PushServices services;
    private final Optional<URI> contactUrl;
    private final HttpClient client;

    private volatile Optional<PushIdentity> identity = Optional.empty();

    /**
     * @param site the base URL of the web pages, which is sent to push services as the contact URL. Apple's service
     *     accepts messages only if it can resolve the URL's host name
     */
    public PushSender(Gateway gateway, PushServices services, URI site) {
        this.gateway = gateway;
        this.services = services;
        this.contactUrl =
                Optional.of(site).filter(address -> address.getScheme().equals("https")); // RFC 8292, 2.1
        // Never follow redirects, because they could lead to any host.
        this.client = HttpClient.newBuilder()
                .followRedirects(HttpClient.Redirect.NEVER)
                .connectTimeout(TIMEOUT)
                .build();
    }

    private PushIdentity identity() {
        if (identity.isEmpty()) {
            identity = gateway.machine().cluster().map(Cluster::firstSecret).map(PushIdentity::of);
        }
        return identity.orElseThrow();
    }

    @Override
    public String publicKey() {
        return identity().publicKey();
    }

    @Override
    public Optional<Failure> validate(String endpoint, PushSubscription.Keys keys) {
        if (parseEndpoint(endpoint).isEmpty()) {
            return invalidField("endpoint", "endpoint is at no push service that the library knows");
        }
        try {
            PushCipher.encrypt(new byte[0], keys);
            return Optional.empty();
        } catch (GeneralSecurityException e) {
            return invalidField("p256dh", "p256dh and auth are no keys of a browser");
        }
    }

    private static Optional<Failure> invalidField(String field, String text) {
        return Optional.of(Failure.Invalid.of(Failure.InvalidReason.BAD_VALUE, field, text));
    }

    /** Parses an endpoint. Returns empty if it is malformed or not at an allowed push service. */
    private Optional<URI> parseEndpoint(String endpoint) {
        try {
            return Optional.of(new URI(endpoint)).filter(services::allows);
        } catch (URISyntaxException e) {
            return Optional.empty();
        }
    }

    @Override
    public DeliveryResult send(MessageContent content, String target) {
        return content.recipient().details().subscriptions().stream()
                .filter(each -> each.id().equals(target))
                .findFirst()
                .map(subscription -> send(content.recipient(), subscription, PushNotification.of(content)))
                .orElseGet(() -> new DeliveryResult.PermanentFailure("the person has signed out in this browser"));
    }

    @Override
    public void sendTest(User recipient) {
        PushNotification notification = Blocking.compute(() -> PushNotification.createTestNotification(
                MessageFormatter.of(gateway.translations(), recipient), gateway.now()));
        List<DeliveryResult> deliveries = sendToAllBrowsers(recipient, notification);
        if (deliveries.stream().noneMatch(DeliveryResult.Sent.class::isInstance)) {
            String problem = deliveries.isEmpty()
                    ? "this account has no browser that shows notifications"
                    : deliveries.getFirst().failure().orElseThrow();
            throw new FailureException(new Failure.NotNow(problem));
        }
    }

    /** Sends in parallel, because each push service may take until {@link #TIMEOUT}. */
    private List<DeliveryResult> sendToAllBrowsers(User recipient, PushNotification notification) {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<DeliveryResult>> attempts = recipient.details().subscriptions().stream()
                    .map(subscription -> threads.submit(() -> send(recipient, subscription, notification)))
                    .toList();
            return attempts.stream().map(Blocking::await).toList();
        }
    }

    private DeliveryResult send(User recipient, PushSubscription subscription, PushNotification notification) {
        Optional<URI> address = parseEndpoint(subscription.endpoint());
        if (address.isEmpty()) {
            return new DeliveryResult.PermanentFailure("--push-services doesn't name the push service of this browser");
        }
        try {
            HttpRequest request = buildRequest(address.get(), subscription, notification);
            var response =
                    client.sendAsync(request, BodyHandlers.limiting(BodyHandlers.ofString(), RESPONSE_BYTES_MAX));
            try {
                return classifyResponse(
                        response.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS), recipient.id(), subscription);
            } finally {
                response.cancel(true);
            }
        } catch (GeneralSecurityException e) {
            return new DeliveryResult.PermanentFailure("the browser's keys are invalid: " + e.getMessage());
        } catch (TimeoutException e) {
            return temporaryFailure(address.get(), "has not answered within " + TIMEOUT.toSeconds() + " s");
        } catch (ExecutionException e) {
            return temporaryFailure(address.get(), "can't be reached: " + e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return temporaryFailure(address.get(), "was not waited for, because the node stops");
        }
    }

    private static DeliveryResult temporaryFailure(URI address, String problem) {
        return new DeliveryResult.TemporaryFailure(describeService(address) + " " + problem, RETRY_DELAY);
    }

    private static String describeService(URI address) {
        return "push service " + address.getHost() + OutgoingProxy.describeRoute(address);
    }

    private HttpRequest buildRequest(URI address, PushSubscription subscription, PushNotification notification)
            throws GeneralSecurityException {
        Instant now = gateway.now();
        long ttlSeconds =
                Math.max(0, Duration.between(now, notification.expiresAt()).toSeconds());
        return OutgoingProxy.newRequestBuilder(address)
                .timeout(TIMEOUT)
                .header("TTL", Long.toString(ttlSeconds))
                .header("Urgency", notification.isUrgent() ? "high" : "normal")
                .header("Topic", notification.encodedTopic())
                .header("Content-Encoding", "aes128gcm")
                .header("Content-Type", "application/octet-stream")
                .header("Authorization", identity().authorization(address, contactUrl, now))
                .POST(HttpRequest.BodyPublishers.ofByteArray(
                        PushCipher.encrypt(notification.toJson().getBytes(UTF_8), subscription.keys())))
                .build();
    }

    private DeliveryResult classifyResponse(HttpResponse<String> response, UserId user, PushSubscription subscription) {
        int status = response.statusCode();
        String problem = describeService(response.uri()) + " answered " + status + " " + reason(response.body());
        if (status / 100 == 2) {
            return new DeliveryResult.Sent();
        }
        if (status == HTTP_NOT_FOUND || status == HTTP_GONE) {
            unsubscribe(user, subscription);
            return new DeliveryResult.PermanentFailure(problem + ": the browser wants no notifications any more");
        }
        return RETRYABLE_STATUSES.contains(status) || status >= HTTP_SERVER_ERROR
                ? new DeliveryResult.TemporaryFailure(problem, RetryAfter.of(response, gateway.now(), RETRY_DELAY))
                : new DeliveryResult.PermanentFailure(problem);
    }

    private static String reason(String body) {
        String line = SingleLine.of(Objects.toString(body, "")); // a refused CONNECT has no body
        return line.substring(0, Math.min(line.length(), REASON_CHARS_MAX));
    }

    private void unsubscribe(UserId user, PushSubscription subscription) {
        LOG.info("event=browser-removed user={} subscription={}", user, subscription.id());
        var command = new LibraryCommand.Subscribe(user, subscription.endpoint(), Optional.empty());
        Blocking.start(() -> {
            try {
                gateway.propose(Call.bySystem("", TIMEOUT), command);
            } catch (FailureException _) {
                // The next notification to this browser triggers the removal again.
            }
        });
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}
