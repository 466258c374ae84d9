package dlsms.feature.messages.push;

import com.google.gson.JsonObject;
import dlsms.core.model.LoanUpdate;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.ReadingDeadlines;
import dlsms.feature.messages.delivery.MessageFactory;
import dlsms.feature.messages.text.MessageContent;
import dlsms.feature.messages.text.MessageFormatter;
import dlsms.feature.messages.text.MessageText;
import dlsms.feature.messages.text.OfferTerms;
import dlsms.integration.language.Language;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A push notification, as the service worker (worker.js) displays it.
 *
 * @param id stays the same when the message is resent
 * @param topic a newer notification with the same topic replaces this one, both in transit and on the screen; up to 24
 *     ASCII characters
 * @param pagePath the path that opens when the user taps the notification
 */
public record PushNotification(
        String id, Text text, String topic, String pagePath, Instant expiresAt, boolean isUrgent) {

    /** @param body the notification's body; may be empty */
    record Text(Language language, String title, String body) {}

    /**
     * The maximum length of the title and, separately, of the body. Two texts of this length fit in one push message,
     * even with multi-byte characters.
     */
    private static final int CHARS_MAX = 400;

    /** A notification wakes a phone that is saving power if it must be read within this time. */
    private static final Duration URGENT_WITHIN = Duration.ofHours(1);

    private static final Duration TEST_LIFETIME = Duration.ofMinutes(5);
    private static final String DEFAULT_PAGE = "/#mine";

    public static PushNotification of(MessageContent content) {
        MessageText text = MessageText.of(content);
        PersonalNotice notice = content.notice();
        String body = Stream.concat(Stream.of(text.body()), MessageText.partyLine(content).stream())
                .filter(line -> !line.isEmpty())
                .collect(Collectors.joining("\n"));
        return new PushNotification(
                content.id(),
                new Text(text.language(), text.subject(), body),
                topic(notice),
                content.links().stream()
                        .findFirst()
                        .map(link -> path(link.url()))
                        .orElse(DEFAULT_PAGE),
                content.offer()
                        .filter(OfferTerms::keepsPosition)
                        .map(OfferTerms::end)
                        .orElseGet(() -> MessageFactory.expiresAt(notice)),
                ReadingDeadlines.of(notice)
                        .filter(notice.time().plus(URGENT_WITHIN)::isAfter)
                        .isPresent());
    }

    /** Returns a URL's path and fragment. The host is omitted, because the browser may use another host name. */
    private static String path(URI address) {
        return address.getRawPath() + (address.getRawFragment() == null ? "" : "#" + address.getRawFragment());
    }

    private static String topic(PersonalNotice notice) {
        return notice.reservation()
                .map(reservation -> "reservation-" + reservation.id())
                .or(() -> notice.seat().map(seat -> "seat-" + seat))
                .or(() -> notice.loan().map(PushNotification::topic))
                .orElse("account");
    }

    private static String topic(LoanUpdate update) {
        return update.allocation() == 0
                ? "loan-" + update.loan().orElseThrow().number()
                : "allocation-" + update.allocation();
    }

    static PushNotification createTestNotification(MessageFormatter formatter, Instant now) {
        MessageText text = MessageText.of(formatter, "notification", Map.of());
        return new PushNotification(
                "test-" + now,
                new Text(text.language(), text.subject(), text.advice()),
                "test",
                "/#me",
                now.plus(TEST_LIFETIME),
                true);
    }

    /** Returns the {@code Topic} header (RFC 8030, section 5.4). Apple refuses one that is not valid base64url. */
    String encodedTopic() {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(topic.getBytes(StandardCharsets.US_ASCII));
    }

    public String toJson() {
        var json = new JsonObject();
        json.addProperty("id", id);
        json.addProperty("lang", text.language().tag());
        json.addProperty("dir", text.language().direction());
        json.addProperty("title", truncate(text.title()));
        json.addProperty("body", truncate(text.body()));
        json.addProperty("tag", topic);
        json.addProperty("page", pagePath);
        return json.toString();
    }

    private static String truncate(String text) {
        return text.length() <= CHARS_MAX ? text : text.substring(0, CHARS_MAX) + "…";
    }
}
