package dlsms.feature.messages.delivery;

import dlsms.core.model.QueuedMessage;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/** Reads the {@code Retry-After} header, which holds seconds or a date (RFC 9110, section 10.2.3). */
public final class RetryAfter {

    private RetryAfter() {}

    /**
     * Returns the delay that a response asks for, between {@code minDelay} and {@link QueuedMessage#RETRY_DELAY_MAX}.
     * The cap is needed because the queue treats a longer delay as a clock error and retries immediately.
     */
    public static Duration of(HttpResponse<?> response, Instant now, Duration minDelay) {
        return response.headers()
                .firstValue("Retry-After")
                .flatMap(text -> parse(text, now))
                .filter(delay -> delay.compareTo(minDelay) > 0)
                .map(delay ->
                        delay.compareTo(QueuedMessage.RETRY_DELAY_MAX) > 0 ? QueuedMessage.RETRY_DELAY_MAX : delay)
                .orElse(minDelay);
    }

    private static Optional<Duration> parse(String text, Instant now) {
        if (text.matches("[0-9]{1,9}")) {
            return Optional.of(Duration.ofSeconds(Long.parseLong(text)));
        }
        try {
            return Optional.of(Duration.between(now, ZonedDateTime.parse(text, DateTimeFormatter.RFC_1123_DATE_TIME)));
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }
}
