package dlsms.feature.messages.webhook;

import com.google.gson.JsonObject;
import dlsms.core.model.LoanUpdate;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.ProfileField;
import dlsms.core.model.Reservation;
import dlsms.core.model.User;
import dlsms.core.model.Webhook;
import dlsms.feature.messages.delivery.DeliveryResult;
import dlsms.feature.messages.delivery.MessageSender;
import dlsms.feature.messages.delivery.RetryAfter;
import dlsms.feature.messages.text.LoanMessageData;
import dlsms.feature.messages.text.MessageContent;
import dlsms.integration.auth.Hmac;
import dlsms.net.proxy.OutgoingProxy;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Sends notices to the university's systems in the format of standardwebhooks.com: signed, with a timestamp, and with
 * an id by which the receiver can deduplicate them. Thread-safe.
 */
public final class WebhookSender implements MessageSender, AutoCloseable {

    /** The prefix of every webhook secret. The rest of a secret is Base64. */
    public static final String SECRET_PREFIX = "whsec_";

    private static final Duration TIMEOUT = Duration.ofSeconds(15);
    private static final Duration RETRY_DELAY = Duration.ofMinutes(1);
    private static final int FIRST_SUCCESS_STATUS = 200;
    private static final int FIRST_REDIRECT_STATUS = 300;
    private static final int HTTP_GONE = 410;

    private final Set<String> allowedHosts;
    private final Function<String, Optional<Webhook>> webhookLookup;
    private final InstantSource clock;
    private final HttpClient client;

    /** @param webhookLookup finds a webhook by its name */
    public WebhookSender(
            WebhookSettings settings, Function<String, Optional<Webhook>> webhookLookup, InstantSource clock) {
        this.allowedHosts = settings.hosts();
        this.webhookLookup = webhookLookup;
        this.clock = clock;
        // Never follow redirects, because they could lead to a host that is not allowed. Use HTTP/1.1, because with
        // HTTP/2 the client adds the header "Upgrade: h2c" to unencrypted requests, and some servers refuse such
        // requests.
        var builder = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .followRedirects(HttpClient.Redirect.NEVER)
                .connectTimeout(TIMEOUT);
        settings.sslContext().ifPresent(builder::sslContext);
        this.client = builder.build();
    }

    /** Returns why the URL is invalid or not allowed, or empty if messages can be sent to it. */
    Optional<String> validateUrl(String url) {
        URI address;
        try {
            address = URI.create(url);
        } catch (IllegalArgumentException e) {
            return Optional.of("'" + url + "' is no address, such as https://sms.uni.example/seats");
        }
        String scheme = String.valueOf(address.getScheme()).toLowerCase(Locale.ROOT);
        if (address.getHost() == null || !Set.of("http", "https").contains(scheme) || address.getUserInfo() != null) {
            return Optional.of("'" + url + "' is no address, such as https://sms.uni.example/seats");
        }
        return allowedHosts.contains(address.getHost().toLowerCase(Locale.ROOT))
                ? Optional.empty()
                : Optional.of("the nodes' option --webhook-hosts doesn't name " + address.getHost());
    }

    @Override
    public DeliveryResult send(MessageContent letter, String target) {
        Optional<Webhook> webhook = webhookLookup.apply(target).filter(Webhook::isEnabled);
        return webhook.isEmpty()
                ? new DeliveryResult.PermanentFailure("webhook " + target + " was removed or switched off")
                : send(webhook.get(), letter.id(), toJson(letter));
    }

    /** Sends a test message that contains no personal data. */
    public DeliveryResult sendTest(Webhook webhook, String id) {
        var body = new JsonObject();
        body.addProperty("type", "test");
        body.addProperty("timestamp", clock.instant().toString());
        body.add("data", new JsonObject());
        return send(webhook, id, body.toString());
    }

    private DeliveryResult send(Webhook webhook, String id, String body) {
        Optional<String> problem = validateUrl(webhook.url());
        if (problem.isPresent()) {
            return new DeliveryResult.TemporaryFailure(problem.get(), RETRY_DELAY);
        }
        long seconds = clock.instant().getEpochSecond();
        URI address = URI.create(webhook.url());
        String receiver = "the receiver" + OutgoingProxy.describeRoute(address);
        HttpRequest.Builder request = OutgoingProxy.newRequestBuilder(address)
                .timeout(TIMEOUT)
                .header("Content-Type", "application/json")
                .header("webhook-id", id)
                .header("webhook-timestamp", Long.toString(seconds))
                .header("webhook-signature", "v1," + signature(webhook.secret(), id + "." + seconds + "." + body))
                .POST(HttpRequest.BodyPublishers.ofString(body));
        if (!webhook.token().isEmpty()) {
            request.header("Authorization", "Bearer " + webhook.token());
        }
        try {
            HttpResponse<Void> response = client.send(request.build(), HttpResponse.BodyHandlers.discarding());
            int status = response.statusCode();
            if (status >= FIRST_SUCCESS_STATUS && status < FIRST_REDIRECT_STATUS) {
                return new DeliveryResult.Sent();
            }
            return status == HTTP_GONE
                    ? new DeliveryResult.PermanentFailure("the receiver answered 410: it wants no messages any more")
                    : new DeliveryResult.TemporaryFailure(
                            receiver + " answered " + status, RetryAfter.of(response, clock.instant(), RETRY_DELAY));
        } catch (IOException e) {
            return new DeliveryResult.TemporaryFailure(receiver + " can't be reached: " + e, RETRY_DELAY);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new DeliveryResult.TemporaryFailure("the node was stopped", RETRY_DELAY);
        }
    }

    static String signature(String secret, String content) {
        byte[] key = Base64.getDecoder().decode(secret.substring(SECRET_PREFIX.length()));
        return Base64.getEncoder().encodeToString(Hmac.of(key, content));
    }

    private static String toJson(MessageContent letter) {
        PersonalNotice notice = letter.notice();
        var data = new JsonObject();
        data.add("user", userJson(letter.recipient()));
        notice.seat().ifPresent(seat -> data.addProperty("seat_id", seat.value()));
        letter.location().ifPresent(place -> {
            data.addProperty("seat", place.seat());
            data.addProperty("area", place.area());
            data.addProperty("branch", place.branch());
        });
        notice.reservation().ifPresent(reservation -> data.add("reservation", reservationJson(reservation)));
        notice.replaces().ifPresent(old -> data.addProperty("replaces_reservation_id", old.value()));
        notice.loan().ifPresent(update -> addLoan(data, update, letter.loan().orElseThrow()));
        notice.until().ifPresent(until -> data.addProperty("until", until.toString()));
        if (notice.reservation().isEmpty()) {
            notice.period().ifPresent(period -> {
                data.addProperty("wanted_from", period.start().toString());
                data.addProperty("wanted_until", period.end().toString());
            });
        }
        if (!notice.reason().isEmpty()) {
            data.addProperty("reason", notice.reason());
        }
        var body = new JsonObject();
        body.addProperty("type", "notice." + notice.name().toLowerCase(Locale.ROOT));
        body.addProperty("timestamp", notice.time().toString());
        body.add("data", data);
        return body.toString();
    }

    /** Adds the loan's fields to the JSON. Tickets, preferences and ranks are never sent to webhooks. */
    private static void addLoan(JsonObject data, LoanUpdate update, LoanMessageData loanData) {
        data.addProperty("branch", loanData.branch());
        loanData.allocation().ifPresent(allocation -> data.addProperty("allocation_id", allocation.number()));
        loanData.place().ifPresent(place -> {
            data.addProperty("place_id", place.number());
            data.addProperty("place", place.label());
            data.addProperty("area", place.area());
        });
        update.loan().ifPresent(loan -> {
            var json = new JsonObject();
            json.addProperty("id", loan.number());
            json.addProperty("first_day", loan.term().days().first().toString());
            json.addProperty("last_day", loan.term().days().last().toString());
            loan.term().ended().ifPresent(ended -> json.addProperty("ended_time", ended.toString()));
            data.add("loan", json);
        });
    }

    private static JsonObject userJson(User user) {
        var json = new JsonObject();
        json.addProperty("id", user.number());
        json.addProperty("student_id", user.studentId());
        json.addProperty("name", user.name());
        for (ProfileField field : List.of(ProfileField.EMAIL, ProfileField.LANGUAGE)) {
            json.addProperty(field.fieldName(), user.details().profile().get(field));
        }
        return json;
    }

    private static JsonObject reservationJson(Reservation reservation) {
        var json = new JsonObject();
        json.addProperty("id", reservation.number());
        json.addProperty("first_id", reservation.stayId().value());
        json.addProperty("status", reservation.status().name());
        json.addProperty("start_time", reservation.slot().start().toString());
        json.addProperty("end_time", reservation.slot().end().toString());
        return json;
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}
