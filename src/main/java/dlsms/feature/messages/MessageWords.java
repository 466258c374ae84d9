package dlsms.feature.messages;

import com.ibm.icu.text.DateFormat;
import dlsms.integration.language.Language;
import dlsms.integration.language.Translations;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.FormatStyle;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The message texts and date formats of one language. */
final class MessageWords {

    private static final DateTimeFormatter CLOCK = DateTimeFormatter.ofPattern("HH:mm", Locale.ROOT);
    private static final DateTimeFormatter DATE = DateTimeFormatter.ofLocalizedDate(FormatStyle.LONG);

    private final Language language;

    private MessageWords(Language language) {
        this.language = language;
    }

    /** @param tag a language tag such as {@code de-AT}; unsupported languages fall back to English */
    static MessageWords in(String tag) {
        return new MessageWords(Translations.bundled().choose(tag));
    }

    String language() {
        return language.tag();
    }

    /** Returns a text with its placeholders filled in, or empty if the key is unknown or a value is missing. */
    Optional<String> say(String key, Map<String, String> values) {
        return language.say("email", key, values);
    }

    String day(Instant moment, ZoneId zone) {
        // The JDK's locale data lacks a pattern for a weekday and month without a year.
        return DateFormat.getInstanceForSkeleton(DateFormat.MONTH_WEEKDAY_DAY, language.formats())
                .format(moment.atZone(zone).toLocalDate());
    }

    /** Formats a date with its year, because loans last for months. */
    String date(LocalDate named) {
        return DATE.withLocale(language.formats()).format(named);
    }

    String clock(Instant moment, ZoneId zone) {
        return CLOCK.format(moment.atZone(zone));
    }
}
