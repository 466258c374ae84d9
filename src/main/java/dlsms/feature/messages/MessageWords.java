package dlsms.feature.messages;

import com.ibm.icu.text.DateFormat;
import dlsms.core.seat.User;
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
record MessageWords(Language language, boolean isAboutRoom) {

    static MessageWords of(Translations translations, User reader) {
        return new MessageWords(translations.choose(reader.standing().profile().messageLanguage()), false);
    }

    MessageWords aboutRoom(boolean isRoom) {
        return new MessageWords(language, isRoom);
    }

    /** Returns a text with its placeholders filled in, or empty if the key is unknown or a value is missing. */
    Optional<String> say(String key, Map<String, String> values) {
        boolean hasVariant = isAboutRoom && language.section("email").containsKey(key + "_room");
        return language.say("email", hasVariant ? key + "_room" : key, values)
                .map(text -> values.containsKey("seat") ? withoutRepeatedNoun(text, values.get("seat")) : text);
    }

    /** Drops the noun before a label that has one itself, to avoid "Room Study Room 2". */
    private String withoutRepeatedNoun(String text, String label) {
        String noun = Stream.of("seat", "seat_room")
                .map(key -> Pattern.quote(language.section("email").get(key).replace(" {{seat}}", "")))
                .collect(Collectors.joining("|", "(?iu:", ")"));
        return Pattern.compile(noun).matcher(label).find()
                ? text.replaceAll("(?<!\\S)" + noun + " (?=" + Pattern.quote(label) + ")", "")
                : text;
    }

    String day(Instant moment, ZoneId zone) {
        return DateFormat.getInstanceForSkeleton(DateFormat.MONTH_WEEKDAY_DAY, language.formats())
                .format(moment.atZone(zone).toLocalDate());
    }

    /** Formats a date with its year, because loans last for months. */
    String date(LocalDate named) {
        return DateFormat.getDateInstance(DateFormat.LONG, language.formats()).format(named);
    }

    String clock(Instant moment, ZoneId zone) {
        // Pass the local time as UTC, because ICU's time zone data may differ from the JDK's.
        return DateFormat.getTimeInstance(DateFormat.SHORT, language.formats())
                .format(moment.atZone(zone).toLocalDateTime().atZone(ZoneId.of("UTC")));
    }
}
