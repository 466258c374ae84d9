package dlsms.integration.sheet.calendar;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import net.fortuna.ical4j.model.Property;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CalendarFileTest {

    private static final Instant NOW = Instant.parse("2026-12-08T10:00:00Z");

    @Test
    void feedWithoutEventsIsValid() {
        byte[] file = CalendarFile.write("Room 1", NOW, List.of());

        ValidCalendar.of(file);
        assertThat(new String(file, UTF_8))
                .contains("REFRESH-INTERVAL;VALUE=DURATION:PT60M")
                .doesNotContain("VEVENT");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "ü", "图书馆", "📚", "a, b; \\c\n"})
    void longTextsSurviveInEveryKindOfFile(String part) {
        String text = part.repeat(80) + ".";
        var event = new CalendarFile.Event(
                "id",
                1,
                NOW,
                NOW.plusSeconds(60),
                text,
                text,
                true,
                "https://a.example/#mine/1",
                "ar",
                "",
                Optional.empty());

        assertThat(List.of(
                        CalendarFile.write(text, NOW, List.of(event)),
                        CalendarFile.invitation(event, NOW, "seats@uni.example", "ann@uni.example"),
                        CalendarFile.cancellation(event, NOW, "seats@uni.example", "ann@uni.example")))
                .map(file -> ValidCalendar.of(file)
                        .getComponents()
                        .getFirst()
                        .getRequiredProperty(Property.SUMMARY)
                        .getValue())
                .containsOnly(text);
    }
}
