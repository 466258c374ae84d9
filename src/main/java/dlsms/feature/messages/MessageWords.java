package dlsms.feature.messages;

import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The message texts and date formats of one language, loaded from a properties file in this package's resources. */
final class MessageWords {

    private static final Map<String, MessageWords> ALL =
            Stream.of("en", "de", "zh").collect(Collectors.toUnmodifiableMap(each -> each, MessageWords::new));

    private static final Pattern VALUE = Pattern.compile("\\{([a-z]+)}");
    private static final DateTimeFormatter CLOCK = DateTimeFormatter.ofPattern("HH:mm", Locale.ROOT);

    private final String language;
    private final Properties texts = new Properties();
    private final DateTimeFormatter day;
    private final DateTimeFormatter date;

    private MessageWords(String language) {
        this.language = language;
        String file = language + ".properties";
        try (Reader reader =
                new InputStreamReader(MessageWords.class.getResourceAsStream(file), StandardCharsets.UTF_8)) {
            texts.load(reader);
        } catch (IOException e) {
            throw new UncheckedIOException(file + " can't be read", e);
        }
        day = DateTimeFormatter.ofPattern(texts.getProperty("day"), Locale.forLanguageTag(language));
        date = DateTimeFormatter.ofPattern(texts.getProperty("date"), Locale.forLanguageTag(language));
    }

    /** @param language a language tag such as {@code de-AT}; unsupported languages fall back to English */
    static MessageWords in(String language) {
        return ALL.getOrDefault(language.split("-")[0], ALL.get("en"));
    }

    String language() {
        return language;
    }

    Properties texts() {
        return texts;
    }

    /** Returns a text with its placeholders filled in, or empty if the key is unknown or a value is missing. */
    Optional<String> say(String key, Map<String, String> values) {
        String text = texts.getProperty(key);
        if (text == null || !VALUE.matcher(text).results().allMatch(each -> values.containsKey(each.group(1)))) {
            return Optional.empty();
        }
        return Optional.of(VALUE.matcher(text).replaceAll(each -> Matcher.quoteReplacement(values.get(each.group(1)))));
    }

    String day(Instant moment, ZoneId zone) {
        return day.format(moment.atZone(zone));
    }

    /** Formats a date with its year, because loans last for months. */
    String date(LocalDate named) {
        return date.format(named);
    }

    String clock(Instant moment, ZoneId zone) {
        return CLOCK.format(moment.atZone(zone));
    }
}
