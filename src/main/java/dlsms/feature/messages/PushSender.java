package dlsms.feature.messages;

import static java.nio.charset.StandardCharsets.UTF_8;

import dlsms.core.seat.Cluster;
import dlsms.core.seat.PushSubscription;
import dlsms.core.seat.User;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.UserId;
import dlsms.net.proxy.OutgoingProxy;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import dlsms.service.Result;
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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends push notifications through the browsers' push services (RFC 8030). Thread-safe. */
public final class PushSender implements Sender, NotificationSender, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(PushSender.class);

    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    /** The minimum delay before a retry. {@link Dispatch} adds its own backoff. */
    private static final Duration PAUSE = Duration.ofMinutes(1);

    private static final int NOT_FOUND = 404;
    private static final int GONE = 410;
    private static final int SERVER_ERROR = 500;

    /** Client errors that are retried: throttling by Windows, a proxy's sign-in, a timeout, and throttling. */
    private static final Set<Integer> TEMPORARY = Set.of(406, 407, 408, 429);

    private static final int ANSWER_BYTES_MAX = 16_384;
    private static final int REASON_CHARS_MAX = 200;

    private final Gateway gateway;
    private final PushServices services;
    private final Optional<URI> contact;
    private final HttpClient client;

    private volatile Optional<PushIdentity> identity = Optional.empty();

    /**
     * @param site the base URL of the web pages; Apple's push service accepts messages only if it can resolve this host
     */
    public PushSender(Gateway gateway, PushServices services, URI site) {
        this.gateway = gateway;
        this.services = services;
        this.contact = Optional.of(site).filter(address -> address.getScheme().equals("https")); // RFC 8292, 2.1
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
    public Optional<Failure> problem(String endpoint, PushSubscription.Keys keys) {
        if (address(endpoint).isEmpty()) {
            return bad("endpoint", "endpoint is at no push service that the library knows");
        }
        try {
            PushCipher.encrypt(new byte[0], keys);
            return Optional.empty();
        } catch (GeneralSecurityException e) {
            return bad("p256dh", "p256dh and auth are no keys of a browser");
        }
    }

    private static Optional<Failure> bad(String field, String text) {
        return Optional.of(Failure.Invalid.of(Failure.Flaw.BAD_VALUE, field, text));
    }

    /** Parses an endpoint. Returns empty if it is malformed or not at an allowed push service. */
    private Optional<URI> address(String endpoint) {
        try {
            return Optional.of(new URI(endpoint)).filter(services::has);
        } catch (URISyntaxException e) {
            return Optional.empty();
        }
    }

    @Override
    public Delivery send(Letter letter, String target) {
        return letter.reader().standing().subscriptions().stream()
                .filter(each -> each.id().equals(target))
                .findFirst()
                .map(browser -> send(letter.reader(), browser, Notification.of(letter)))
                .orElseGet(() -> new Delivery.Never("the person has signed out in this browser"));
    }

    @Override
    public CompletableFuture<Result<Inputs.Success>> test(User reader) {
        MessageWords words = MessageWords.of(gateway.translations(), reader);
        List<CompletableFuture<Delivery>> attempts = reader.standing().subscriptions().stream()
                .map(browser -> gateway.runAsync(() -> send(reader, browser, Notification.test(words, gateway.now()))))
                .toList();
        return CompletableFuture.allOf(attempts.toArray(CompletableFuture[]::new))
                .thenApply(done ->
                        result(attempts.stream().map(CompletableFuture::join).toList()));
    }

    private static Result<Inputs.Success> result(List<Delivery> deliveries) {
        if (deliveries.stream().anyMatch(Delivery.Sent.class::isInstance)) {
            return Result.ok(new Inputs.Success());
        }
        String problem = deliveries.isEmpty()
                ? "this account has no browser that shows notifications"
                : deliveries.getFirst().failure().orElseThrow();
        return Result.failed(new Failure.NotNow(problem));
    }

    private Delivery send(User reader, PushSubscription browser, Notification notification) {
        Optional<URI> address = address(browser.endpoint());
        if (address.isEmpty()) {
            return new Delivery.Never("--push-services doesn't name the push service of this browser");
        }
        try {
            HttpRequest request = request(address.get(), browser, notification);
            var answer = client.sendAsync(request, BodyHandlers.limiting(BodyHandlers.ofString(), ANSWER_BYTES_MAX));
            try {
                return delivery(answer.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS), reader.id(), browser);
            } finally {
                answer.cancel(true);
            }
        } catch (GeneralSecurityException e) {
            return new Delivery.Never("the browser's keys are invalid: " + e.getMessage());
        } catch (TimeoutException e) {
            return later(address.get(), "has not answered within " + TIMEOUT.toSeconds() + " s");
        } catch (ExecutionException e) {
            return later(address.get(), "can't be reached: " + e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return later(address.get(), "was not waited for, because the node stops");
        }
    }

    private static Delivery later(URI address, String problem) {
        return new Delivery.Later(name(address) + " " + problem, PAUSE);
    }

    private static String name(URI address) {
        return "push service " + address.getHost() + OutgoingProxy.route(address);
    }

    private HttpRequest request(URI address, PushSubscription browser, Notification notification)
            throws GeneralSecurityException {
        Instant now = gateway.now();
        long seconds =
                Math.max(0, Duration.between(now, notification.usefulUntil()).toSeconds());
        return OutgoingProxy.request(address)
                .timeout(TIMEOUT)
                .header("TTL", Long.toString(seconds))
                .header("Urgency", notification.isUrgent() ? "high" : "normal")
                .header("Topic", notification.encodedTopic())
                .header("Content-Encoding", "aes128gcm")
                .header("Content-Type", "application/octet-stream")
                .header("Authorization", identity().authorization(address, contact, now))
                .POST(HttpRequest.BodyPublishers.ofByteArray(
                        PushCipher.encrypt(notification.json().getBytes(UTF_8), browser.keys())))
                .build();
    }

    private Delivery delivery(HttpResponse<String> answer, UserId user, PushSubscription browser) {
        int status = answer.statusCode();
        String problem = name(answer.uri()) + " answered " + status + " " + reason(answer.body());
        if (status / 100 == 2) {
            return new Delivery.Sent();
        }
        if (status == NOT_FOUND || status == GONE) {
            remove(user, browser);
            return new Delivery.Never(problem + ": the browser wants no notifications any more");
        }
        return TEMPORARY.contains(status) || status >= SERVER_ERROR
                ? new Delivery.Later(problem, RetryAfter.of(answer, gateway.now(), PAUSE))
                : new Delivery.Never(problem);
    }

    private static String reason(String body) {
        String line = PlainLine.of(Objects.toString(body, "")); // a refused CONNECT has no body
        return line.substring(0, Math.min(line.length(), REASON_CHARS_MAX));
    }

    private void remove(UserId user, PushSubscription browser) {
        LOG.info("event=browser-removed user={} subscription={}", user, browser.id());
        var command = new SeatCommand.Subscribe(user, browser.endpoint(), Optional.empty());
        // If this proposal fails, the next notification to this browser triggers the removal again.
        gateway.propose(Call.bySystem("", TIMEOUT), command, answer -> true);
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}
