package dlsms.feature.messages;

import com.google.gson.JsonObject;
import dlsms.core.seat.LoanNews;
import dlsms.core.seat.PersonalNotice;
import dlsms.integration.language.Language;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;

/**
 * A push notification, as the service worker (worker.js) displays it.
 *
 * @param id stays the same when the message is resent
 * @param topic a newer notification with the same topic replaces this one, both in transit and on the screen; up to 24
 *     ASCII characters
 * @param page the path that opens when the user taps the notification
 */
record Notification(String id, Text text, String topic, String page, Instant usefulUntil, boolean isUrgent) {

    /** @param detail the notification's body; may be empty */
    record Text(Language language, String title, String detail) {}

    /**
     * The length limit for both title and body. Together they fit in a push message even with multi-byte characters.
     */
    private static final int CHARS_MAX = 300;

    private static final Duration TEST_USEFUL = Duration.ofMinutes(5);
    private static final String OWN_SEATS = "/#mine";

    static Notification of(Letter letter) {
        MessageText text = MessageText.of(letter);
        PersonalNotice notice = letter.notice();

        return new Notification(
                letter.id(),
                new Text(text.language(), text.subject(), text.advice()),
                topic(notice),
                letter.links().stream()
                        .findFirst()
                        .map(link -> path(link.address()))
                        .orElse(OWN_SEATS),
                MessageMaker.usefulUntil(notice),
                notice.kind().isUrgent());
    }

    /** Returns a URL's path and fragment. The host is omitted, because the browser may use another host name. */
    private static String path(URI address) {
        return address.getRawPath() + (address.getRawFragment() == null ? "" : "#" + address.getRawFragment());
    }

    private static String topic(PersonalNotice notice) {
        return notice.reservation()
                .map(reservation -> "reservation-" + reservation.id())
                .or(() -> notice.seat().map(seat -> "seat-" + seat))
                .or(() -> notice.loan().map(Notification::topic))
                .orElse("account");
    }

    private static String topic(LoanNews news) {
        return news.allocation() == 0
                ? "loan-" + news.loan().orElseThrow().number()
                : "allocation-" + news.allocation();
    }

    static Notification test(MessageWords words, Instant now) {
        MessageText text = MessageText.of(words, "notification", Map.of());
        return new Notification(
                "test-" + now,
                new Text(text.language(), text.subject(), text.advice()),
                "test",
                "/#me",
                now.plus(TEST_USEFUL),
                true);
    }

    /** Returns the {@code Topic} header (RFC 8030, section 5.4). Apple refuses one that is not valid base64url. */
    String encodedTopic() {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(topic.getBytes(StandardCharsets.US_ASCII));
    }

    String json() {
        var json = new JsonObject();
        json.addProperty("id", id);
        json.addProperty("lang", text.language().tag());
        json.addProperty("dir", text.language().direction());
        json.addProperty("title", shortened(text.title()));
        json.addProperty("body", shortened(text.detail()));
        json.addProperty("tag", topic);
        json.addProperty("page", page);
        return json.toString();
    }

    private static String shortened(String text) {
        return text.length() <= CHARS_MAX ? text : text.substring(0, CHARS_MAX) + "…";
    }
}
