package dlsms.feature.messages.text;

import com.ibm.icu.text.DateFormat;
import dlsms.core.model.User;
import dlsms.integration.language.Language;
import dlsms.integration.language.Translations;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The message texts and date formats of one language. Formats come from ICU, because the packaged JDK has only English.
 *
 * @param isAboutRoom whether the {@code _room} variants of texts apply
 */
public record MessageFormatter(Language language, boolean isAboutRoom) {

    public static MessageFormatter of(Translations translations, User recipient) {
        return new MessageFormatter(
                translations.choose(recipient.details().profile().messageLanguage()), false);
    }

    MessageFormatter forRoom(boolean isRoom) {
        return new MessageFormatter(language, isRoom);
    }

    /** Returns a text with its placeholders filled in, or empty if the key is unknown or a value is missing. */
    public Optional<String> format(String key, Map<String, String> values) {
        boolean hasVariant = isAboutRoom && language.section("email").containsKey(key + "_room");
        return language.format("email", hasVariant ? key + "_room" : key, values)
                .map(text -> values.containsKey("seat") ? withoutRepeatedNoun(text, values.get("seat")) : text);
    }

    /** Omits the word for seat or room before a label that already contains it, to avoid "Room Study Room 2". */
    private String withoutRepeatedNoun(String text, String label) {
        String noun = Stream.of("seat", "seat_room")
                .map(key -> Pattern.quote(language.section("email").get(key).replace(" {{seat}}", "")))
                .collect(Collectors.joining("|", "(?iu:", ")"));
        return Pattern.compile(noun).matcher(label).find()
                ? text.replaceAll("(?<!\\S)" + noun + " (?=" + Pattern.quote(label) + ")", "")
                : text;
    }

    String formatDay(Instant moment, ZoneId zone) {
        return DateFormat.getInstanceForSkeleton(DateFormat.MONTH_WEEKDAY_DAY, language.formatLocale())
                .format(moment.atZone(zone).toLocalDate());
    }

    /** Formats a date with its year, because loans last for months. */
    String formatDate(LocalDate date) {
        return DateFormat.getDateInstance(DateFormat.LONG, language.formatLocale())
                .format(date);
    }

    String formatTime(Instant moment, ZoneId zone) {
        // Pass ICU the already converted local time, labelled as UTC, so that ICU does no time zone conversion. Its
        // time zone data may differ from the JDK's.
        return DateFormat.getTimeInstance(DateFormat.SHORT, language.formatLocale())
                .format(moment.atZone(zone).toLocalDateTime().atZone(ZoneId.of("UTC")));
    }
}
