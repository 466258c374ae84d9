package dlsms.feature.messages;

import com.google.gson.JsonObject;
import dlsms.core.seat.LoanNews;
import dlsms.core.seat.PersonalNotice;
import dlsms.core.seat.ProfileField;
import dlsms.core.seat.User;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/**
 * A notification as the pages' service worker (worker.js) shows it.
 *
 * @param id stays the same when the message is sent again
 * @param topic what it is about: a newer one about the same replaces it, on its way and on the screen. Up to 32 letters
 *     and digits (RFC 8030, section 5.4)
 * @param page path that opens when somebody taps it
 */
record Notification(String id, Text text, String topic, String page, Instant usefulUntil, boolean isUrgent) {

    /** @param detail may be empty */
    record Text(String language, String title, String detail) {}

    /** With the keys and the largest characters this still fits into a push message. */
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

    /** Without the host, because browsers may know the pages by another name. */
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

    static Notification test(User reader, Instant now) {
        MessageWords words = MessageWords.in(reader.standing().profile().get(ProfileField.LANGUAGE));
        MessageText text = MessageText.of(words, "notification", Map.of());
        return new Notification(
                "test-" + now,
                new Text(text.language(), text.subject(), text.advice()),
                "test",
                "/#me",
                now.plus(TEST_USEFUL),
                true);
    }

    String json() {
        var json = new JsonObject();
        json.addProperty("id", id);
        json.addProperty("lang", text.language());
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
