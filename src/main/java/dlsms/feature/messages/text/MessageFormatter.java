package dlsms.feature.messages.text;

import dlsms.core.model.User;
import dlsms.integration.language.Language;
import dlsms.integration.language.Translations;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The message texts of one language.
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
        return language.formatForSeat("email", key, isAboutRoom, values)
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
}
